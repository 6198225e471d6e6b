//! The values of a policy, such as `s3:Get*` or `${Bucket.Arn}/*`, and how they relate.

use std::cmp::Ordering;
use std::net::IpAddr;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Token {
    Char(char),
    /// `*`
    AnyText,
    /// `*` in one of the first five parts of an ARN, where an `Arn…` operator matches no colon.
    AnyTextInPart,
    /// `?`
    AnyChar,
    /// Text that is not known, such as a reference. It equals only itself.
    Opaque(usize),
    /// Text that no pattern spells out.
    Fresh,
}

const COLON: Token = Token::Char(':');

/// The colons that separate the parts of an ARN. The last part may have more.
const ARN_SEPARATORS: usize = 5;

impl Token {
    fn is_any_text(self) -> bool {
        self.is_star() || matches!(self, Token::Opaque(_))
    }

    fn is_star(self) -> bool {
        matches!(self, Token::AnyText | Token::AnyTextInPart)
    }

    /// Whether this `*` can stand for a token of another pattern.
    fn absorbs(self, token: Token) -> bool {
        self == Token::AnyText || !matches!(token, COLON | Token::AnyText)
    }
}

/// Patterns are equal if their tokens are.
#[derive(Clone, Debug, Eq)]
pub struct Pattern {
    pub tokens: Vec<Token>,
    /// As in the policy. Empty if the pattern is implied.
    pub written: String,
}

impl PartialEq for Pattern {
    fn eq(&self, other: &Pattern) -> bool {
        self.tokens == other.tokens
    }
}

impl PartialOrd for Pattern {
    fn partial_cmp(&self, other: &Pattern) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Pattern {
    fn cmp(&self, other: &Pattern) -> Ordering {
        self.tokens.cmp(&other.tokens)
    }
}

impl Pattern {
    pub fn anything() -> Pattern {
        Pattern { tokens: vec![Token::AnyText], written: String::new() }
    }

    pub fn literal(text: &str) -> Pattern {
        Pattern { tokens: text.chars().map(Token::Char).collect(), written: String::new() }
    }

    /// An address range as its family and the bits of its prefix, followed by `*`.
    pub fn of_range(written: &str) -> Option<Pattern> {
        let (address, length) =
            written.split_once('/').map_or((written, None), |(start, end)| (start, Some(end)));
        let (family, bits) = match address.parse().ok()? {
            IpAddr::V4(address) => ('4', format!("{:032b}", address.to_bits())),
            IpAddr::V6(address) => ('6', format!("{:0128b}", address.to_bits())),
        };
        let prefix = bits.get(..length.map_or(Some(bits.len()), |length| length.parse().ok())?)?;

        let tokens = [family].into_iter().chain(prefix.chars()).map(Token::Char).chain([Token::AnyText]);
        Some(Pattern { tokens: tokens.collect(), written: written.to_owned() })
    }

    /// For an address range, the other half of the next larger one, and that range.
    pub fn sibling_and_parent(&self) -> Option<[Pattern; 2]> {
        let [prefix @ .., Token::Char(bit @ ('0' | '1')), Token::AnyText] = &self.tokens[..] else {
            return None;
        };
        let other_bit = Token::Char(if *bit == '0' { '1' } else { '0' });
        let with = |end: &[Token]| Pattern { tokens: [prefix, end].concat(), written: String::new() };
        Some([with(&[other_bit, Token::AnyText]), with(&[Token::AnyText])])
    }

    /// The pattern as an `Arn…` operator reads it, which matches each part separately.
    pub fn by_arn_parts(&self) -> Pattern {
        let separators = (0..self.tokens.len()).filter(|index| self.tokens[*index] == COLON);
        let last_part = separators.take(ARN_SEPARATORS).last().unwrap_or(0);

        let mut pattern = self.clone();
        for token in &mut pattern.tokens[..last_part] {
            if *token == Token::AnyText {
                *token = Token::AnyTextInPart;
            }
        }
        pattern
    }

    /// Whether it has fewer than the six parts of an ARN. A reference may supply any number of them.
    pub fn lacks_arn_parts(&self) -> bool {
        !self.has_opaque() && self.tokens.iter().filter(|token| **token == COLON).count() < ARN_SEPARATORS
    }

    pub fn is_anything(&self) -> bool {
        self.tokens == [Token::AnyText]
    }

    /// Whether a principal is `"*"` or `{"AWS": "*"}`.
    pub fn is_everyone(&self) -> bool {
        self.written == "*"
            && (self.is_anything() || self.tokens.starts_with(&Pattern::literal("AWS:").tokens))
    }

    pub fn has_opaque(&self) -> bool {
        self.tokens.iter().any(|token| matches!(token, Token::Opaque(_)))
    }

    /// Whether it surely matches every value of `inner`, and the number of steps that this took.
    pub fn contains(&self, inner: &Pattern) -> (bool, usize) {
        let (outer, inner) = (&self.tokens[..], &inner.tokens[..]);
        let (mut at, mut index, mut steps) = (0, 0, 0);
        // For backtracking: the position of the last `*` in `outer`, and where its match in `inner` ends.
        let mut star: Option<(usize, usize)> = None;

        while index < inner.len() {
            let matches_one = match outer.get(at) {
                Some(Token::AnyChar) => !inner[index].is_any_text(),
                token => token == Some(&inner[index]),
            };
            if outer.get(at).is_some_and(|token| token.is_star()) {
                star = Some((at, index));
                at += 1;
            } else if matches_one {
                (at, index) = (at + 1, index + 1);
            } else if let Some((position, taken)) = star
                && outer[position].absorbs(inner[taken])
            {
                star = Some((position, taken + 1));
                steps += index - taken + 1;
                (at, index) = (position + 1, taken + 1);
            } else {
                return (false, steps);
            }
        }
        (outer[at..].iter().all(|token| *token == Token::AnyText), steps)
    }

    /// The same pattern as one value, in which each `*` stands for text that no other pattern spells out.
    pub fn as_value(&self) -> Vec<Token> {
        self.tokens.iter().map(|token| if token.is_star() { Token::Fresh } else { *token }).collect()
    }

    /// An account includes its roles in some policies, and `{"AWS": "*"}` is everyone in some.
    pub fn may_include_principal(&self, other: &Pattern) -> bool {
        let account = self.written.strip_suffix(":root").and_then(|arn| arn.split_once(":iam::"));
        match account {
            Some((_, account)) => other.written.contains(&format!(":{account}:")),
            None => other.is_anything() && self.is_everyone(),
        }
    }
}

/// Whether two patterns may share a value. It errs toward yes, because it compares only their fixed starts and ends.
pub fn may_overlap(mut one: &[Token], mut other: &[Token]) -> bool {
    let fit = |a: Token, b: Token| {
        let has_any_char = [a, b].contains(&Token::AnyChar) && !a.is_any_text() && !b.is_any_text();
        (a == b && !a.is_star()) || has_any_char
    };

    while let ([rest @ .., a], [other_rest @ .., b]) = (one, other)
        && fit(*a, *b)
    {
        (one, other) = (rest, other_rest);
    }
    while let ([a, rest @ ..], [b, other_rest @ ..]) = (one, other)
        && fit(*a, *b)
    {
        (one, other) = (rest, other_rest);
    }
    if one.is_empty() || other.is_empty() {
        return one.iter().chain(other).all(|token| token.is_any_text());
    }

    let is_open = |ends: [Option<&Token>; 2]| ends.into_iter().flatten().any(|token| token.is_any_text());
    let may_be_fresh = one.iter().any(|token| token.is_star() || *token == Token::AnyChar);
    is_open([one.first(), other.first()])
        && is_open([one.last(), other.last()])
        && (may_be_fresh || !other.contains(&Token::Fresh))
}

/// `*`, or all actions of a service.
pub fn is_broad_action(text: &str) -> bool {
    text == "*" || text.strip_suffix(":*").is_some_and(|service| !service.contains([':', '/', '$']))
}

//! Parses a rule keyword and its arguments.

use super::catalogue::{self, Arguments};
use super::word::{EqualityWord, Word};
use crate::name_list::listed;
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{self, Limits, NodeKind, read};
use json_diff::path::Literal;
use std::borrow::Cow;
use std::fmt;

/// A keyword and its arguments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Term {
    pub word: Word,
    /// The arguments, in order: JSON scalars and bare words.
    pub arguments: Vec<Literal>,
    written: String,
}

impl Term {
    /// Builds a term from the text between its parentheses; empty if there are none.
    pub fn new(word: Word, inner: &str) -> Term {
        let name = word.entry().name;
        let written = if inner.is_empty() { name.to_owned() } else { format!("{name}({inner})") };
        Term { word, arguments: arguments(inner).unwrap_or_default(), written }
    }

    /// Parses a keyword and its arguments.
    ///
    /// # Errors
    /// The keyword is unknown, or its arguments are invalid.
    pub fn parse(written: &str) -> Result<Term, Problem> {
        let written = written.trim();
        let (name, inner) = match written.split_once('(') {
            Some((name, rest)) => (name.trim_end(), Some(rest)),
            None => (written, None),
        };
        let Some(entry) = catalogue::find(name) else {
            let nearest = catalogue::nearest(name);
            let hint = if nearest.is_empty() {
                "see the rule reference for all keywords".to_owned()
            } else {
                format!("did you mean {}?", listed(nearest.into_iter(), " or "))
            };
            let message = format!("unknown rule keyword `{name}`; {hint}");
            return Err(Problem::new(Code::UnknownWord, message, None));
        };

        let refused = |message| Err(Problem::new(Code::WordArgument, message, None));
        let arguments = if let Some(inner) = inner {
            let Some(inner) = inner.strip_suffix(')') else {
                return refused(format!("missing closing parenthesis after `{name}`"));
            };
            let Some(arguments) = arguments(inner) else {
                return refused(format!(
                    "invalid arguments for `{name}`: expected comma-separated values, with strings in \
                     double quotes"
                ));
            };
            arguments
        } else {
            Vec::new()
        };
        if entry.takes.accepts(&arguments) {
            return Ok(Term { word: entry.word, arguments, written: written.to_owned() });
        }

        let is_empty =
            |argument: &Literal| matches!(argument, Literal::Bare(bare) if bare == "[]" || bare == "{}");
        refused(match entry.takes {
            Arguments::Nothing => format!("`{name}` takes no arguments"),
            Arguments::Value if arguments.iter().any(is_empty) => {
                "use `empty-is-missing` to treat an empty list or object as unset, and add `optional` to detect its drift".to_owned()
            }
            takes => format!("`{name}` takes {}", takes.described()),
        })
    }

    /// Whether it controls how containers' children are matched.
    pub fn is_of_containers(&self) -> bool {
        self.word.equality().is_some_and(EqualityWord::is_of_containers)
    }

    /// Whether it says that the value is a list. No keyword for scalars may share its rule.
    pub fn is_of_lists(&self) -> bool {
        matches!(
            self.word.equality(),
            Some(EqualityWord::Set | EqualityWord::Keyed | EqualityWord::OneOrMany)
        )
    }

    /// Whether it applies only to scalars.
    pub fn is_of_scalars(&self) -> bool {
        self.word.equality().is_some_and(EqualityWord::is_of_scalars)
    }

    /// Whether it converts a scalar to another type.
    pub(crate) fn converts_type(&self) -> bool {
        matches!(
            self.word.equality(),
            Some(EqualityWord::String | EqualityWord::Number | EqualityWord::Boolean)
        )
    }

    /// Whether it descends into values.
    pub fn opens(&self) -> bool {
        self.word.equality().is_some_and(EqualityWord::opens)
    }

    /// Whether the rules for paths inside a string apply if the string has this keyword.
    pub fn exposes_paths(&self) -> bool {
        self.word.equality().is_some_and(|word| word.opens() || word.is_of_documents())
    }

    /// Whether a bare word is among the arguments.
    pub fn has(&self, choice: &str) -> bool {
        self.arguments.iter().any(|argument| matches!(argument, Literal::Bare(bare) if bare == choice))
    }

    /// The reason among the arguments.
    pub fn reason(&self) -> Option<&str> {
        self.arguments.iter().find_map(|argument| match argument {
            Literal::Text(text) => Some(text.as_str()),
            Literal::Bare(_) => None,
        })
    }

    /// For `ref`, the key that holds an object's ID.
    pub fn reference_key(&self) -> Option<&str> {
        (self.word == Word::Equality(EqualityWord::Ref)).then(|| match self.arguments.first() {
            Some(Literal::Bare(key) | Literal::Text(key)) => key.as_str(),
            None => "id",
        })
    }

    /// Returns the value of the `key=` argument.
    pub(crate) fn named(&self, key: &str) -> Option<&str> {
        self.arguments.iter().find_map(|argument| match argument {
            Literal::Bare(bare) => bare.strip_prefix(key)?.strip_prefix('='),
            Literal::Text(_) => None,
        })
    }
}

/// Whether `terms` includes a normalizer.
pub fn has_equality(terms: &[Term], word: EqualityWord) -> bool {
    terms.iter().any(|term| term.word == Word::Equality(word))
}

/// Keeps only the normalizers.
pub fn equalities(terms: &[Term]) -> Cow<'_, [Term]> {
    let is_equality = |term: &Term| term.word.equality().is_some();
    if terms.iter().all(is_equality) {
        return Cow::Borrowed(terms);
    }
    terms.iter().filter(|term| is_equality(term)).cloned().collect()
}

/// Formats the keyword's source text.
impl fmt::Display for Term {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.written)
    }
}

impl Arguments {
    fn accepts(self, arguments: &[Literal]) -> bool {
        let is_value = |argument: &Literal| match argument {
            Literal::Text(_) => true,
            Literal::Bare(bare) => {
                matches!(bare.as_str(), "true" | "false" | "null") || json::is_number(bare)
            }
        };
        let is_text = |argument: &Literal| matches!(argument, Literal::Text(_));
        let is_one_of =
            |choices: &[&str]| matches!(arguments, [Literal::Bare(bare)] if choices.contains(&bare.as_str()));

        match self {
            Arguments::Nothing => arguments.is_empty(),
            Arguments::Reason(choices) => {
                let is_choice = |argument: &Literal| match argument {
                    Literal::Bare(bare) => choices.contains(&bare.as_str()),
                    Literal::Text(_) => false,
                };
                let reasons = arguments.iter().filter(|argument| !is_choice(argument));
                reasons.clone().count() <= 1 && reasons.clone().all(is_text)
            }
            Arguments::Value => arguments.len() == 1 && arguments.iter().all(is_value),
            Arguments::AnyValues => arguments.iter().all(is_value),
            Arguments::UnsetValues => arguments.iter().all(is_value) || is_one_of(&["{}"]),
            Arguments::Values => arguments.len() > 1 && arguments.iter().all(is_value),
            Arguments::Texts => !arguments.is_empty() && arguments.iter().all(is_text),
            Arguments::Names => !arguments.is_empty(),
            Arguments::OptionalName => arguments.len() <= 1,
            Arguments::OneOf(choices) => is_one_of(choices),
            Arguments::AtMostOneOf(choices) => arguments.is_empty() || is_one_of(choices),
        }
    }
}

/// Parses comma-separated JSON scalars and bare words (no quotes, commas or brackets).
fn arguments(text: &str) -> Option<Vec<Literal>> {
    let mut arguments = Vec::new();
    let mut rest = text.trim();
    while !rest.is_empty() {
        let length =
            if rest.starts_with('"') { quoted_length(rest)? } else { rest.find(',').unwrap_or(rest.len()) };
        let (argument, after) = (rest.get(..length)?.trim_end(), rest.get(length..)?.trim_start());
        arguments.push(if argument.starts_with('"') {
            Literal::Text(content(argument)?)
        } else {
            bare(argument)?
        });
        rest = match after.strip_prefix(',') {
            // Something must follow a comma.
            Some(more) if !more.trim().is_empty() => more.trim_start(),
            None if after.is_empty() => after,
            _ => return None,
        };
    }
    Some(arguments)
}

fn bare(text: &str) -> Option<Literal> {
    let is_bare = !text.is_empty() && !text.contains(['"', '(', ')']);
    is_bare.then(|| Literal::Bare(text.replace(' ', "")))
}

/// The length of the leading quoted string.
fn quoted_length(text: &str) -> Option<usize> {
    let mut is_escaped = false;
    for (index, byte) in text.bytes().enumerate().skip(1) {
        match byte {
            _ if is_escaped => is_escaped = false,
            b'\\' => is_escaped = true,
            b'"' => return Some(index + 1),
            _ => {}
        }
    }
    None
}

/// Unescapes a quoted string.
fn content(quoted: &str) -> Option<String> {
    let document = read(quoted.as_bytes().to_vec(), Limits::default()).ok()?;
    (document.kind(document.root()) == NodeKind::String).then(|| document.text(document.root()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_arguments() {
        let text = |text: &str| Literal::Text(text.to_owned());
        let bare = |bare: &str| Literal::Bare(bare.to_owned());
        let table = [
            ("integer", vec![]),
            ("default(30)", vec![bare("30")]),
            ("default( \"a, (b)\" )", vec![text("a, (b)")]),
            ("default(\"\\u0041\\\"\")", vec![text("A\"")]),
            ("default(null)", vec![bare("null")]),
            ("keyed(namespace, name)", vec![bare("namespace"), bare("name")]),
            ("keyed (\"a key\")", vec![text("a key")]),
            ("alias(\"*/1\", \"*\", 3)", vec![text("*/1"), text("*"), bare("3")]),
            ("boolean(01)", vec![bare("01")]),
            ("boolean()", vec![]),
            ("ignore(\"output_only\")", vec![text("output_only")]),
            ("backend-default", vec![]),
        ];
        for (written, expected) in table {
            let term =
                Term::parse(written).unwrap_or_else(|problem| panic!("{written}: {}", problem.message));
            assert_eq!(term.arguments, expected, "{written}");
            assert_eq!(term.to_string(), written);
        }
    }

    #[test]
    fn finds_named_arguments() {
        for (written, expected) in [
            ("duration(unit=s)", Some("s")),
            ("duration( unit = ms )", Some("ms")),
            ("duration(days)", None),
            ("duration", None),
            ("default(\"unit=s\")", None),
        ] {
            assert_eq!(Term::parse(written).unwrap().named("unit"), expected, "{written}");
        }
    }

    #[test]
    fn says_what_a_word_takes() {
        let table = [
            ("integer(3)", "`integer` takes no arguments"),
            ("default", "`default` takes a string in double quotes, a number, true, false or null"),
            ("default(a)", "`default` takes a string in double quotes, a number, true, false or null"),
            ("default(1, 2)", "`default` takes a string in double quotes, a number, true, false or null"),
            (
                "default([])",
                "use `empty-is-missing` to treat an empty list or object as unset, and add `optional` to detect its drift",
            ),
            ("default(1", "missing closing parenthesis after `default`"),
            (
                "default(\"1)",
                "invalid arguments for `default`: expected comma-separated values, with strings in double quotes",
            ),
            ("keyed", "`keyed` takes one or more key names"),
            (
                "keyed(a,)",
                "invalid arguments for `keyed`: expected comma-separated values, with strings in double quotes",
            ),
            (
                "keyed(a b\"c)",
                "invalid arguments for `keyed`: expected comma-separated values, with strings in double quotes",
            ),
            ("boolean(10)", "`boolean` takes `01` (optional)"),
            ("alias(\"a\")", "`alias` takes two or more values"),
        ];
        for (written, expected) in table {
            assert_eq!(
                Term::parse(written),
                Err(Problem::new(Code::WordArgument, expected, None)),
                "{written}"
            );
        }
    }
}

//! Diffs two strings by word or by line, with Myers' O(ND) algorithm and Git's heuristics for dissimilar inputs.

use crate::schema::{TextOp, TextPart};
use similar::DiffTag;
use similar::algorithms::{Capture, Replace, myers};

/// Bounds the running time; a deadline would make the output depend on the machine. Strings with more words are diffed by line. If more
/// lines lie between the first and the last difference, they are all reported as replaced.
const MAX_TOKENS: usize = 2_000;

/// Returns the unchanged, deleted and inserted parts in order.
pub fn difference(old: &str, new: &str) -> Vec<TextPart> {
    let mut tokens = [old, new].map(words);
    if tokens.iter().any(|words| words.len() > MAX_TOKENS) {
        tokens = [old, new].map(|text| text.split_inclusive('\n').collect());
    }

    let [old, new] = &tokens;
    let prefix = old.iter().zip(new).take_while(|(a, b)| a == b).count();
    let suffix =
        old[prefix..].iter().rev().zip(new[prefix..].iter().rev()).take_while(|(a, b)| a == b).count();
    let (a, b) = (&old[prefix..old.len() - suffix], &new[prefix..new.len() - suffix]);

    let mut runs = vec![(TextOp::Same, &old[..prefix])];
    if a.len().max(b.len()) > MAX_TOKENS {
        runs.extend([(TextOp::Delete, a), (TextOp::Insert, b)]);
    } else {
        let mut hook = Replace::new(Capture::new());
        let Ok(()) = myers::diff(&mut hook, a, 0..a.len(), b, 0..b.len());
        for op in hook.into_inner().ops() {
            match op.as_tag_tuple() {
                (DiffTag::Equal, same, _) => runs.push((TextOp::Same, &a[same])),
                (_, deleted, inserted) => {
                    runs.extend([(TextOp::Delete, &a[deleted]), (TextOp::Insert, &b[inserted])]);
                }
            }
        }
    }
    runs.push((TextOp::Same, &old[old.len() - suffix..]));

    runs.into_iter()
        .filter(|(_, run)| !run.is_empty())
        .map(|(op, run)| TextPart { op, text: run.concat() })
        .collect()
}

/// Splits into words, runs of whitespace and single punctuation marks.
fn words(mut text: &str) -> Vec<&str> {
    let mut words = Vec::new();
    while let Some(first) = text.chars().next() {
        let class = [char::is_alphanumeric, char::is_whitespace].into_iter().find(|class| class(first));
        let length =
            class.map_or(first.len_utf8(), |class| text.len() - text.trim_start_matches(class).len());
        let (word, rest) = text.split_at(length);
        words.push(word);
        text = rest;
    }
    words
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn script_of(old: &str, new: &str) -> String {
        let character = |part: &TextPart| match part.op {
            TextOp::Same => part.text.clone(),
            TextOp::Delete => format!("[-{}]", part.text),
            TextOp::Insert => format!("[+{}]", part.text),
        };
        difference(old, new).iter().map(character).collect()
    }

    #[test]
    fn parts_in_order() {
        let table = [
            ("", "", ""),
            ("a", "", "[-a]"),
            ("", "a", "[+a]"),
            ("a b c", "a x c", "a [-b][+x] c"),
            ("run\nmake lint\n", "run\n  make lint\n", "run[-\n][+\n  ]make lint\n"),
            ("app:1.2", "app:1.3", "app:1.[-2][+3]"),
            ("a-b", "a_b", "a[--][+_]b"),
        ];
        for (old, new, expected) in table {
            assert_eq!(script_of(old, new), expected, "{old:?} {new:?}");
        }
    }

    #[test]
    fn only_the_changed_region_counts_toward_the_limit() {
        let lines = "line\n".repeat(MAX_TOKENS);
        let ops = |template: &str| -> Vec<TextOp> {
            difference(template, &template.replace('a', "b")).iter().map(|part| part.op).collect()
        };
        assert_eq!(ops(&format!("a\n{lines}a")), [TextOp::Delete, TextOp::Insert]);
        assert_eq!(
            ops(&format!("{lines}a\nline\na")),
            [TextOp::Same, TextOp::Delete, TextOp::Insert].repeat(2)
        );
    }

    proptest! {
        #[test]
        fn both_texts_are_in_it(old in "[ab \\n-]{0,40}", new in "[ab \\n-]{0,40}") {
            let parts = difference(&old, &new);
            let side = |other| -> String {
                parts.iter().filter(|part| part.op != other).map(|part| part.text.as_str()).collect()
            };
            prop_assert!(parts.windows(2).all(|pair| pair[0].op != pair[1].op));
            prop_assert_eq!(side(TextOp::Insert), old);
            prop_assert_eq!(side(TextOp::Delete), new);
        }
    }
}

//! Searches in names and other short texts. The standard library's searchers take longer to set up than these take to finish.

/// Like [`str::contains`]. Its time is the product of both lengths at worst, so `part` must be short.
pub fn contains(text: &str, part: &str) -> bool {
    let (mut rest, part) = (text.as_bytes(), part.as_bytes());
    let Some(first) = part.first() else { return true };
    while rest.len() >= part.len() {
        if rest[0] == *first && rest.starts_with(part) {
            return true;
        }
        rest = &rest[1..];
    }
    false
}

/// Whether a list that is separated by spaces has a word.
pub fn has_word(list: &str, word: &str) -> bool {
    list.as_bytes().split(|byte| *byte == b' ').any(|each| each == word.as_bytes())
}

/// Whether `dotted` is `left`, which has no dot, a dot and `right`.
pub fn is_dotted(dotted: &str, left: &str, right: &str) -> bool {
    dotted.len() == left.len() + 1 + right.len() && dotted.split_once('.') == Some((left, right))
}

/// Splits a name at separators and in camel case, into lowercase words.
pub fn words(name: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut follows_lowercase = false;
    for character in name.chars() {
        if follows_lowercase && character.is_ascii_uppercase() {
            spaced.push(' ');
        }
        follows_lowercase = character.is_ascii_lowercase();
        spaced.push(if character.is_ascii_alphanumeric() { character.to_ascii_lowercase() } else { ' ' });
    }
    spaced.split(' ').filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn each_search_agrees_with_the_standard_one(text in "[aé. ]{0,6}", part in "[aé. ]{0,2}", end in "[a.]?") {
            prop_assert_eq!(contains(&text, &part), text.contains(&part));
            prop_assert_eq!(has_word(&text, &part), text.split(' ').any(|word| word == part));

            for dotted in [text, format!("{part}.{end}")] {
                prop_assert_eq!(is_dotted(&dotted, &part, &end), dotted.split_once('.') == Some((&part, &end)));
            }
        }
    }
}

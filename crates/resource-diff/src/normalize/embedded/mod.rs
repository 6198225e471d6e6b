//! Normalizers for documents and bytes embedded in strings.
//!
//! - `json` and `yaml` parse the string. Both produce JSON for later stages.
//! - `base64` and `url-encoded` pass decoded bytes to the next normalizer or, if last, produce a canonical
//!   encoding.
//! - `xml`, `pem` and `ssh-key` produce a canonical string.
//!
//! Invalid input is left unchanged. Input that parsers interpret differently is left unchanged or reported as
//! undecidable.

mod base64;
mod format;
mod json;
mod pem;
mod url;
mod xml;
mod yaml;

pub use self::base64::{base64_decoded, base64_encoded};
pub use self::format::{StringSyntax, document_in};
pub use self::json::json;
pub use self::pem::{pem, ssh_key};
pub use self::xml::{declares_entities, xml};
pub use self::yaml::yaml;

use crate::normalize::normal_value::NormalValue;
use crate::rules::{EqualityWord, Word};
use json_diff::diagnostic::Code;
use json_diff::diff::repeated_keys;
use json_diff::json::{Limits, NodeKind};
use json_diff::pulumi_value::{self, Scalar};
use std::rc::Rc;

/// Parses a JSON array or object. Scalars return `None`, because `"1"` is not 1.
///
/// # Errors
/// The document has a duplicate key, which parsers interpret differently.
fn document(text: Vec<u8>) -> Result<Option<NormalValue<'static>>, Code> {
    if !matches!(text.trim_ascii_start().first(), Some(b'{' | b'[')) {
        return Ok(None);
    }
    let Ok(document) = pulumi_value::read(text, Limits::default()) else { return Ok(None) };
    if !repeated_keys(&document).is_empty() {
        return Err(Code::EmbeddedDuplicateKey);
    }
    let root = document.root();
    debug_assert!(matches!(document.kind(root), NodeKind::List | NodeKind::Map));
    Ok(Some(NormalValue::Container(Rc::new(document), root)))
}

/// Canonicalizes a string. Other values and invalid strings are unchanged.
pub fn respelled(value: Scalar, spelling: impl Fn(&str) -> Option<String>) -> Scalar {
    let spelled = value.as_text().and_then(spelling);
    spelled.map_or(value, |text| Scalar::Text(text.into_bytes().into()))
}

/// A binary-to-text encoding.
pub struct Coding {
    decoded: fn(&str) -> Option<Vec<u8>>,
    encoded: fn(&[u8]) -> String,
}

/// Returns a keyword's encoding.
pub fn coding(word: EqualityWord) -> Option<Coding> {
    match word {
        EqualityWord::Base64 => {
            Some(Coding { decoded: base64::base64_decoded, encoded: base64::base64_encoded })
        }
        EqualityWord::UrlEncoded => Some(Coding { decoded: url::decoded, encoded: url::encoded }),
        _ => None,
    }
}

impl Coding {
    /// Decodes for later normalizers, or else re-encodes canonically.
    pub fn applied<'d>(&self, value: Scalar<'d>, is_read_on: bool) -> Scalar<'d> {
        match value.as_text().and_then(self.decoded) {
            Some(bytes) if is_read_on => Scalar::Text(bytes.into()),
            Some(bytes) => Scalar::Text((self.encoded)(&bytes).into_bytes().into()),
            None => value,
        }
    }
}

/// Whether `text` is the Base64 of `content`.
pub fn is_base64_of(text: &str, content: &[u8]) -> bool {
    base64::base64_decoded(text).is_some_and(|bytes| bytes == content)
}

/// Whether a decoding keyword fails on a string.
pub fn is_undecodable(word: Word, value: &NormalValue) -> bool {
    let (Some(coding), NormalValue::Scalar(scalar @ Scalar::Text(_))) =
        (word.equality().and_then(coding), value)
    else {
        return false;
    };
    scalar.as_text().and_then(coding.decoded).is_none()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Tokens from every syntax, so that many inputs are nearly valid.
    const MARKS: &[&str] = &[
        "a",
        "b",
        "A",
        "=",
        "==",
        "QUJD",
        " ",
        "\n",
        "\r\n",
        "\t",
        "%",
        "%41",
        "%4",
        "<a>",
        "</a>",
        "<a",
        "/>",
        ">",
        "<!--",
        "-->",
        "<![CDATA[",
        "]]>",
        "<?a",
        "?>",
        "&lt;",
        "&#65;",
        "&",
        ";",
        " a='",
        "'",
        "\"",
        "é",
        "\u{feff}",
        "\0",
        "\u{2028}",
        "-----BEGIN A-----\n",
        "-----END A-----\n",
        "ssh-rsa ",
        "- ",
        "-",
        ": ",
        ":",
        "? ",
        "[",
        "]",
        "{",
        "}",
        ", ",
        "*a",
        "&a ",
        "!!str ",
        "!",
        "|\n",
        ">",
        "#",
        "---\n",
        "...",
        "0",
        "1",
        ".",
        "~",
        "\\",
        "xml",
    ];

    fn text() -> impl Strategy<Value = String> {
        proptest::collection::vec(proptest::sample::select(MARKS), 0..16).prop_map(|marks| marks.concat())
    }

    fn scalar(text: &str) -> Scalar<'static> {
        Scalar::Text(text.as_bytes().to_vec().into())
    }

    proptest! {
        #![proptest_config(ProptestConfig { cases: 5_000, failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn a_spelling_has_no_other_spelling(text in text()) {
            let spellings: [fn(&str) -> Option<String>; 4] =
                [xml, pem, |text| ssh_key(text, true), |text| ssh_key(text, false)];
            for spelling in spellings {
                if let Some(spelled) = spelling(&text) {
                    prop_assert_eq!(spelling(&spelled), Some(spelled));
                }
            }
            for word in [EqualityWord::Base64, EqualityWord::UrlEncoded] {
                let coding = coding(word).unwrap();
                let spelled = coding.applied(scalar(&text), false);
                prop_assert_eq!(coding.applied(spelled.clone(), false), spelled.clone());
                prop_assert_eq!(coding.applied(spelled, true), coding.applied(scalar(&text), true));
            }
        }

        #[test]
        fn a_document_is_one_or_none(text in text()) {
            // Parsing never panics, and any parsed result is one complete JSON document.
            if let Ok(NormalValue::Container(document, root)) = yaml(scalar(&text)) {
                prop_assert!(matches!(document.kind(root), NodeKind::List | NodeKind::Map));
                let json = Scalar::Text(document.raw(root).as_bytes().to_vec().into());
                prop_assert!(matches!(yaml(json), Ok(NormalValue::Container(..))));
            }
        }
    }
}

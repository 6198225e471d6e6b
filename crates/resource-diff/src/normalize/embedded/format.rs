//! Finds the document in a string that no rule parses, and the keywords that would parse it.

use super::{base64_decoded, url};
use crate::syntax::read_json_or_yaml;
use json_diff::json::Document;
use json_diff::kinds::Embedded;

/// How a string holds a document.
#[derive(Clone, Copy)]
pub struct StringSyntax {
    /// The keyword that decodes the string first, such as `base64`.
    pub encoding: Option<&'static str>,
    pub syntax: Embedded,
}

impl StringSyntax {
    /// The keywords that parse the string, separated by a space.
    pub fn keywords(self) -> String {
        match self.encoding {
            Some(encoding) => [encoding, " ", self.syntax.as_str()].concat(),
            None => self.syntax.as_str().to_owned(),
        }
    }
}

/// The map or list in a string, which may be encoded.
pub fn document_in(text: &str) -> Option<(Document, StringSyntax)> {
    if let Some((document, syntax)) = read_json_or_yaml(text) {
        return Some((document, StringSyntax { encoding: None, syntax }));
    }

    let (encoding, bytes) = match base64_decoded(text) {
        Some(bytes) => ("base64", bytes),
        None => ("url-encoded", url::decoded(text)?),
    };
    let (document, syntax) = read_json_or_yaml(str::from_utf8(&bytes).ok()?)?;
    Some((document, StringSyntax { encoding: Some(encoding), syntax }))
}

//! Recognizes Pulumi's secrets, unknown values and assets in JSON.
//!
//! They are encoded as objects with a signature key or as sentinel strings (upstream:
//! `sdk/go/common/resource/sig/sig.go`, `plugin/rpc.go`).

use crate::asset_hash::{self, Archive};
use crate::diagnostic::Span;
use crate::json::{self, Decimal, Document, Limits, NodeId, NodeKind, ParseFailure, Source};
use crate::kinds::ValueType;
use crate::path;
use crate::sort::Order;
use std::borrow::Cow;

/// Signatures of special values.
pub mod signature {
    /// The key that holds an object's signature.
    pub const KEY: &str = "4dabf18193072939515e22adb298388d";
    pub const SECRET: &str = "1b47061264138c4ac30d75fd1eb44270";
    /// A file.
    pub const ASSET: &str = "c44067f5952c0a294b673a41bacd8c17";
    /// Files.
    pub const ARCHIVE: &str = "0def7320c3a5731c473e5ecbe6d01bc7";
    /// A reference to a resource.
    pub const REFERENCE: &str = "5cf8f73096256a8f31e491e813e4eb8e";
    pub const OUTPUT: &str = "d0e6a833031e9bbcd3f4e8bde6ca49a4";
    /// A non-UTF-8 string.
    pub const BYTES: &str = "803fd3297a5875dc03ca845dda5d2a98";
    /// NaN or an infinity.
    pub const SPECIAL_NUMBER: &str = "8ad145fe-0d11-4827-bfd7-1abcbf086f5c";
    /// The sentinel of an unknown string, which `unknown()` returns too.
    pub const UNKNOWN_STRING: &str = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";
    /// Sentinels for values known after apply: boolean, number, string, list, asset, archive and object.
    pub const UNKNOWNS: [&str; 7] = [
        "1c4a061d-8072-4f0a-a4cb-0ff528b18fe7",
        "3eeb2bf0-c639-47a8-9e75-3b44932eb421",
        UNKNOWN_STRING,
        "6a19a0b0-7e62-4c92-b797-7f8e31da9cc2",
        "030794c1-ac77-496b-92df-f27374a8bd58",
        "e48ece36-62e2-4504-bad9-02848725956a",
        "dd056dcd-154b-4c76-9bd3-c8f88648b5ff",
    ];
}

/// The value type for each signature.
pub const SIGNATURES: [(&str, ValueType); 7] = [
    (signature::SECRET, ValueType::Secret),
    (signature::ASSET, ValueType::Asset),
    (signature::ARCHIVE, ValueType::Archive),
    (signature::REFERENCE, ValueType::Reference),
    (signature::OUTPUT, ValueType::Output),
    (signature::BYTES, ValueType::String),
    (signature::SPECIAL_NUMBER, ValueType::Number),
];

/// The text that tools print in place of a secret.
pub const MASK: &str = "[secret]";

/// Replaces a placeholder such as `[Object]`. It compares like an unknown value, and has the same length.
pub const OMITTED: &str = "(a value that the input has omitted)";

/// A scalar extracted from a document, for use by rules.
#[derive(Clone, Debug)]
pub enum Scalar<'d> {
    Null,
    Boolean(bool),
    Number(Cow<'d, str>),
    /// String content, as WTF-8.
    Text(Cow<'d, [u8]>),
}

/// How two values compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Equality {
    Same,
    Different,
    /// A side is known after apply.
    Unknown,
    /// A side is redacted.
    Masked,
}

impl<'d> Scalar<'d> {
    /// The scalar at a node; `None` for a list or object.
    pub fn at(document: &'d Document, node: NodeId) -> Option<Scalar<'d>> {
        match document.kind(node) {
            NodeKind::Null => Some(Scalar::Null),
            NodeKind::True => Some(Scalar::Boolean(true)),
            NodeKind::False => Some(Scalar::Boolean(false)),
            NodeKind::Number => Some(Scalar::Number(Cow::Borrowed(document.raw(node)))),
            NodeKind::String => Some(Scalar::Text(document.content(node))),
            NodeKind::List | NodeKind::Map => None,
        }
    }

    /// Converts a keyword argument or a key field in a path. An unrecognized bare word is a string.
    pub fn of(argument: &path::Literal) -> Scalar<'static> {
        match argument {
            path::Literal::Text(text) => Scalar::Text(text.clone().into_bytes().into()),
            path::Literal::Bare(bare) => match bare.as_str() {
                "null" => Scalar::Null,
                "true" => Scalar::Boolean(true),
                "false" => Scalar::Boolean(false),
                number if json::is_number(number) => Scalar::Number(bare.clone().into()),
                word => Scalar::Text(word.as_bytes().to_vec().into()),
            },
        }
    }

    /// Copies borrowed content.
    pub fn into_owned(self) -> Scalar<'static> {
        match self {
            Scalar::Null => Scalar::Null,
            Scalar::Boolean(value) => Scalar::Boolean(value),
            Scalar::Number(written) => Scalar::Number(Cow::Owned(written.into_owned())),
            Scalar::Text(content) => Scalar::Text(Cow::Owned(content.into_owned())),
        }
    }

    /// The string at a node, if it is valid UTF-8.
    pub fn text_at(document: &'d Document, node: NodeId) -> Option<Cow<'d, str>> {
        match Scalar::at(document, node)? {
            Scalar::Text(Cow::Borrowed(content)) => std::str::from_utf8(content).ok().map(Cow::Borrowed),
            Scalar::Text(Cow::Owned(content)) => String::from_utf8(content).ok().map(Cow::Owned),
            _ => None,
        }
    }

    /// The string, if it is valid UTF-8.
    pub fn as_text(&self) -> Option<&str> {
        match self {
            Scalar::Text(content) => std::str::from_utf8(content).ok(),
            _ => None,
        }
    }

    /// The exact decimal value of a number or numeric string.
    pub fn numeric(&self) -> Option<Decimal> {
        match self {
            Scalar::Number(written) => Decimal::parse(written),
            _ => Decimal::parse(self.as_text()?),
        }
    }
}

/// Equality without rules: exact decimals, and no type coercion.
impl PartialEq for Scalar<'_> {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Scalar::Null, Scalar::Null) => true,
            (Scalar::Boolean(a), Scalar::Boolean(b)) => a == b,
            (Scalar::Number(a), Scalar::Number(b)) => same_number(a, b),
            (Scalar::Text(a), Scalar::Text(b)) => a == b,
            _ => false,
        }
    }
}

/// Parses a document, recognizing special values.
///
/// # Errors
/// As [`json::read`].
pub fn read(bytes: Vec<u8>, limits: Limits) -> Result<Document, ParseFailure> {
    json::read_marked(bytes, limits, MARKS)
}

/// Like [`read`], for two documents; see [`json::read_both`].
///
/// # Errors
/// As [`json::read`].
pub fn read_both(texts: [Vec<u8>; 2], limits: Limits) -> [Result<Document, ParseFailure>; 2] {
    json::read_both(texts, limits, MARKS)
}

/// Like [`read_both`], for a caller's own values rather than a tool's output: `"[secret]"` is an ordinary string.
///
/// # Errors
/// As [`json::read`].
pub fn read_both_serialized(texts: [Vec<u8>; 2], limits: Limits) -> [Result<Document, ParseFailure>; 2] {
    json::read_both(texts, limits, WIRE_MARKS)
}

/// Like [`read_both_serialized`], for one document.
///
/// # Errors
/// As [`json::read`].
pub fn read_serialized(bytes: Vec<u8>, limits: Limits) -> Result<Document, ParseFailure> {
    json::read_marked(bytes, limits, WIRE_MARKS)
}

/// Like [`read`], for a span; see [`json::read_part`].
///
/// # Errors
/// As [`json::read`].
pub fn read_part(source: &Source, span: Span, limits: Limits) -> Result<Document, ParseFailure> {
    json::read_part(source, span, limits, MARKS)
}

/// Like [`read`], for two spans; see [`json::read_both`].
///
/// # Errors
/// As [`json::read`].
pub fn read_both_parts(
    source: &Source,
    spans: [Span; 2],
    limits: Limits,
) -> [Result<Document, ParseFailure>; 2] {
    json::read_both_parts(spans.map(|span| (source, span)), limits, MARKS)
}

/// Counts the members of an object without special values; see [`json::plain_members`].
pub fn plain_members(source: &Source, span: Span, limits: Limits) -> Option<u32> {
    json::plain_members(source, span, limits, MARKS)
}

/// Signature keys, sentinels and masks.
const MARKS: json::Marks = json::Marks { lengths: 1 << 8 | 1 << 32 | 1 << 36, is_mark };

/// Signature keys and sentinels.
const WIRE_MARKS: json::Marks = json::Marks { lengths: 1 << 32 | 1 << 36, is_mark: is_wire_mark };

/// Whether a string is a signature key, sentinel or mask.
fn is_mark(content: &[u8]) -> bool {
    content == MASK.as_bytes() || content == OMITTED.as_bytes() || is_wire_mark(content)
}

fn is_wire_mark(content: &[u8]) -> bool {
    match content.len() {
        32 => content == signature::KEY.as_bytes(),
        36 => signature::UNKNOWNS.iter().any(|unknown| content == unknown.as_bytes()),
        _ => false,
    }
}

/// Whether a caller's value has the string that tools print in place of a secret.
pub fn is_literal_mask(document: &Document, node: NodeId) -> bool {
    type_of(document, node) == ValueType::String && document.is(node, MASK)
}

/// The type of a value, recognizing special values. Secrets are not unwrapped.
#[inline]
pub fn type_of(document: &Document, node: NodeId) -> ValueType {
    match document.kind(node) {
        NodeKind::Null => ValueType::Null,
        NodeKind::True | NodeKind::False => ValueType::Boolean,
        NodeKind::Number => ValueType::Number,
        NodeKind::String if document.marks_within(node).is_empty() => ValueType::String,
        NodeKind::String if document.is(node, MASK) => ValueType::Secret,
        NodeKind::String if document.is(node, signature::KEY) => ValueType::String,
        NodeKind::String => ValueType::Unknown,
        NodeKind::List => ValueType::List,
        NodeKind::Map => match special_type(document, node) {
            Some(ValueType::Output) if document.member(node, "value").is_none() => ValueType::Unknown,
            special => special.unwrap_or(ValueType::Map),
        },
    }
}

/// Whether an object is a special value, which is compared whole.
#[inline]
pub fn is_special(document: &Document, node: NodeId) -> bool {
    document.kind(node) == NodeKind::Map && special_type(document, node).is_some()
}

/// Whether identical JSON may not imply equality: it contains a masked or unknown value, or a special
/// one that may be.
#[inline]
pub fn has_opaque(document: &Document, node: NodeId) -> bool {
    let mut has_reference = false;
    for mark in document.marks_within(node) {
        if !document.is(*mark, signature::KEY) {
            return true;
        }
        match document.next_within(node, *mark).and_then(|signature| signed(document, signature)) {
            // The key may also occur without a signature.
            None | Some(ValueType::Secret) => {}
            Some(ValueType::Reference) => has_reference = true,
            Some(_) => return true,
        }
    }

    has_reference && document.descendants(node).any(|inner| has_unknown_id(document, inner))
}

/// Whether a value is a resource reference whose ID is not known yet, which Pulumi encodes as an empty string.
pub fn has_unknown_id(document: &Document, node: NodeId) -> bool {
    type_of(document, node) == ValueType::Reference
        && document
            .member(node, "id")
            .is_some_and(|id| document.raw(id) == "\"\"" || type_of(document, id) == ValueType::Unknown)
}

/// Whether a value is known after apply, or is an asset or archive without a content hash.
pub fn is_unknown(document: &Document, node: NodeId) -> bool {
    match type_of(document, node) {
        ValueType::Unknown => true,
        ValueType::Asset | ValueType::Archive => content_hash(document, node).is_none(),
        _ => false,
    }
}

/// Whether a value is NaN, which is not even equal to itself.
pub fn is_not_a_number(document: &Document, node: NodeId) -> bool {
    if document.kind(node) != NodeKind::Map || special_type(document, node) != Some(ValueType::Number) {
        return false;
    }
    let digits = document.member(node, "value").map_or_default(|bits| document.text(bits));
    // NaN: the exponent is all ones and the fraction is nonzero.
    let bits = u64::from_str_radix(&digits, 16).unwrap_or_default() & !(1 << 63);
    bits > 0x7ff << 52
}

/// Whether the input marks a value as secret.
pub fn is_declared_secret(document: &Document, node: NodeId) -> bool {
    let is_marked =
        |map| document.member(map, "secret").is_some_and(|secret| document.kind(secret) != NodeKind::False);
    match type_of(document, node) {
        ValueType::Secret => true,
        _ => is_special(document, node) && is_marked(node),
    }
}

fn special_type(document: &Document, map: NodeId) -> Option<ValueType> {
    if document.marks_within(map).is_empty() {
        return None;
    }
    signed(document, document.member(map, signature::KEY)?)
}

/// The value type that a signature denotes.
fn signed(document: &Document, signature: NodeId) -> Option<ValueType> {
    let is = |(text, _): &&(&str, ValueType)| {
        document.kind(signature) == NodeKind::String && document.is(signature, text)
    };
    SIGNATURES.iter().find(is).map(|(_, what)| *what)
}

/// A secret's content.
pub enum Opened {
    /// A value of the same document.
    Here(NodeId),
    /// The document in the secret's plaintext.
    Text(Document),
}

/// Unwraps one level of a secret, which may be nested. `None` if it is masked.
pub fn open(document: &Document, secret: NodeId) -> Option<Opened> {
    let member =
        |name| if document.kind(secret) == NodeKind::Map { document.member(secret, name) } else { None };
    if let Some(value) = member("value") {
        return Some(Opened::Here(value));
    }
    let plaintext = member("plaintext").filter(|text| document.kind(*text) == NodeKind::String)?;
    read(document.content(plaintext).into_owned(), Limits::default()).ok().map(Opened::Text)
}

/// Reads a value, unwrapping a secret or a known output first. Returns `None` for a masked secret.
pub fn opened<T>(
    document: &Document,
    node: NodeId,
    read_value: impl FnOnce(&Document, NodeId) -> T,
) -> Option<T> {
    if !matches!(type_of(document, node), ValueType::Secret | ValueType::Output) {
        return Some(read_value(document, node));
    }
    Some(match open(document, node)? {
        Opened::Here(value) => read_value(document, value),
        Opened::Text(inner) => read_value(&inner, inner.root()),
    })
}

/// The content hash of an asset or archive: the recorded one, or else one computed from inline content.
pub fn content_hash(document: &Document, node: NodeId) -> Option<Cow<'_, [u8]>> {
    let hash = document.member(node, "hash").filter(|hash| document.kind(*hash) == NodeKind::String);
    if let Some(hash) = hash.map(|hash| document.content(hash)).filter(|hash| !hash.is_empty()) {
        return Some(hash);
    }
    let hash = match type_of(document, node) {
        ValueType::Asset => asset_hash::sha256(&text_of(document, node)?),
        ValueType::Archive => {
            let mut archive = Archive::default();
            pack(document, node, "", &mut archive, DEPTH)?;
            archive.sha256()
        }
        _ => return None,
    };
    Some(Cow::Owned(hash.into_bytes()))
}

/// The nesting limit for archives.
const DEPTH: u32 = 50;

/// An asset's content.
fn text_of(document: &Document, asset: NodeId) -> Option<Cow<'_, [u8]>> {
    let text = document.member(asset, "text").filter(|text| document.kind(*text) == NodeKind::String)?;
    // Reject the engine's placeholder.
    Some(document.content(text)).filter(|text| **text != *ELIDED.as_bytes())
}

/// The placeholder for asset content in events.
const ELIDED: &str = "<contents elided>";

/// Adds an archive's files in name order. Nested archives become directories.
fn pack(document: &Document, node: NodeId, parent: &str, archive: &mut Archive, depth: u32) -> Option<()> {
    let depth = depth.checked_sub(1)?;
    let assets = document.member(node, "assets").filter(|assets| document.kind(*assets) == NodeKind::Map)?;
    let mut files: Vec<_> =
        document.members(assets).map(|file| (document.content(file.key), file.value)).collect();
    files.order();
    for (name, file) in files {
        let name = format!("{parent}{}", std::str::from_utf8(&name).ok()?);
        match type_of(document, file) {
            ValueType::Asset => archive.add(name, &text_of(document, file)?)?,
            ValueType::Archive => pack(document, file, &format!("{name}/"), archive, depth)?,
            _ => return None,
        }
    }
    Some(())
}

/// Whether two literals are the same decimal.
pub fn same_number(a: &str, b: &str) -> bool {
    if a == b {
        return true;
    }

    // Two integers in canonical form need no parsing.
    let is_canonical = |number: &str| match number.as_bytes() {
        [b'1'..=b'9', rest @ ..] => rest.iter().all(u8::is_ascii_digit),
        _ => false,
    };
    if is_canonical(a) && is_canonical(b) {
        return false;
    }

    matches!((Decimal::parse(a), Decimal::parse(b)), (Some(a), Some(b)) if a == b)
}

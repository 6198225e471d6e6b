//! Reads and writes engine property values in both wire formats (upstream: `resource.PropertyValue`).

use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{self, Decimal, Document, Float, Limits, Member, NodeId, NodeKind};
use json_diff::pulumi_value::{self, signature};
use json_diff::sort::{Gather, Order};
use resource_diff::normalize;
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Property {
    /// `null`, which in a map means a missing key.
    Null,
    Boolean(bool),
    Number(String),
    /// A non-finite number.
    Special(Special),
    /// A string. Lone surrogates are replaced, as in the engine.
    Text(String),
    /// A non-UTF-8 string.
    Bytes(Vec<u8>),
    List(Vec<Property>),
    Map(PropertyMap),
    /// A file.
    Asset(AssetContent),
    /// Files.
    Archive(AssetContent),
    /// Known after apply, with its type if the wire format has one.
    Computed(UnknownKind),
    Output(Box<Output>),
    Secret(Box<Property>),
    /// An encrypted secret, which needs the stack's key.
    Sealed(String),
    /// A resource reference.
    Reference(Box<Reference>),
}

/// An object's members, sorted by unique key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PropertyMap(BTreeMap<String, Property>);

/// NaN and the infinities.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Special {
    /// NaN, which equals nothing.
    NotANumber,
    /// Positive infinity.
    Infinite,
    /// Negative infinity.
    NegativeInfinite,
}

/// The type of an unknown value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnknownKind {
    Boolean,
    Number,
    /// A string, or any unknown in state and in the CLI's JSON output.
    Text,
    List,
    /// A file.
    Asset,
    /// Files.
    Archive,
    Map,
}

/// An asset or archive.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AssetContent {
    /// The content's SHA-256 hash, in hexadecimal.
    pub hash: Option<String>,
    /// The content's source, if given.
    pub from: Option<ContentSource>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ContentSource {
    /// Inline.
    Text(String),
    /// A file or directory.
    Path(String),
    /// A remote URI.
    Uri(String),
    /// An archive's files, by name.
    Assets(PropertyMap),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Output {
    /// `None` if the value is unknown.
    pub value: Option<Property>,
    pub secret: bool,
    /// The URNs of its dependencies.
    pub dependencies: Vec<String>,
}

/// A resource reference.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reference {
    pub urn: String,
    /// Null for a component, and computed if unknown.
    pub id: Property,
    /// The package's version.
    pub package_version: String,
}

/// The sentinels used for unknown values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WireForm {
    /// One per type, as between the engine and providers.
    Wire,
    /// One for all types, as in state and CLI output. The others are plain strings.
    State,
}

/// The types of the sentinels in [`signature::UNKNOWNS`].
const ELEMENTS: [UnknownKind; 7] = [
    UnknownKind::Boolean,
    UnknownKind::Number,
    UnknownKind::Text,
    UnknownKind::List,
    UnknownKind::Asset,
    UnknownKind::Archive,
    UnknownKind::Map,
];

/// The bit patterns of non-finite numbers.
const SPECIALS: [(&str, Special); 3] = [
    ("7ff8000000000001", Special::NotANumber),
    ("7ff0000000000000", Special::Infinite),
    ("fff0000000000000", Special::NegativeInfinite),
];

/// The maximum nesting depth.
const DEPTH: u32 = 500;

impl PropertyMap {
    /// The value of a key.
    pub fn get(&self, key: &str) -> Option<&Property> {
        self.0.get(key)
    }

    /// A key's mutable value.
    pub fn get_mut(&mut self, key: &str) -> Option<&mut Property> {
        self.0.get_mut(key)
    }

    /// Sets the value of a key.
    pub fn insert(&mut self, key: String, value: Property) {
        self.0.insert(key, value);
    }

    pub fn remove(&mut self, key: &str) {
        self.0.remove(key);
    }

    /// All members, sorted by key.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &Property)> {
        self.0.iter().map(|(key, value)| (key.as_str(), value))
    }
}

impl FromIterator<(String, Property)> for PropertyMap {
    /// The last duplicate key wins.
    fn from_iter<I: IntoIterator<Item = (String, Property)>>(members: I) -> Self {
        PropertyMap(members.into_iter().gather())
    }
}

impl Property {
    /// Parses a node.
    ///
    /// # Errors
    /// A value does not match its signature, or is nested too deeply.
    pub fn read(document: &Document, node: NodeId, form: WireForm) -> Result<Property, Problem> {
        PropertyReader { document, form, depth: DEPTH }.value(node)
    }

    /// Whether it is non-null.
    pub fn has_value(&self) -> bool {
        *self != Property::Null
    }

    /// Recursively unwraps secrets and outputs. Encrypted secrets are unchanged.
    #[must_use]
    pub fn unwrapped(self) -> Property {
        match self {
            Property::Secret(inner) => inner.unwrapped(),
            Property::Output(output) => match output.value {
                Some(value) => value.unwrapped(),
                None => Property::Computed(UnknownKind::Text),
            },
            Property::List(items) => Property::List(items.into_iter().map(Property::unwrapped).collect()),
            Property::Map(members) => {
                let members = members.0.into_iter().map(|(key, value)| (key, value.unwrapped()));
                Property::Map(PropertyMap(members.gather()))
            }
            value => value,
        }
    }

    /// Whether it is known only after apply.
    pub fn is_computed(&self) -> bool {
        matches!(self, Property::Computed(_))
    }

    /// The engine's equality (upstream: `DeepEquals`).
    pub fn equals(&self, other: &Property) -> bool {
        match (self, other) {
            (Property::List(a), Property::List(b)) => {
                a.len() == b.len() && a.iter().zip(b).all(|(a, b)| a.equals(b))
            }
            (Property::Map(a), Property::Map(b)) => a.equals(b),
            (Property::Asset(a), Property::Asset(b)) | (Property::Archive(a), Property::Archive(b)) => {
                a.hash.is_some() && a.hash == b.hash
            }
            (Property::Secret(a), Property::Secret(b)) => a.equals(b),
            (Property::Reference(a), Property::Reference(b)) => {
                let are_ids_unknown = a.id.is_computed() && b.id.is_computed();
                a.urn == b.urn && (are_ids_unknown || a.id.equals(&b.id))
            }
            (Property::Output(a), Property::Output(b)) => {
                let are_values_equal = match (&a.value, &b.value) {
                    (Some(a), Some(b)) => a.equals(b),
                    (None, None) => true,
                    _ => false,
                };
                are_values_equal && a.secret == b.secret && sorted(&a.dependencies) == sorted(&b.dependencies)
            }
            (Property::Number(a), Property::Number(b)) => is_same_double(a, b),
            (Property::Special(Special::NotANumber), _) => false,
            _ => self == other,
        }
    }

    /// Serializes to wire-format JSON.
    pub fn to_json(&self) -> String {
        let mut out = String::new();
        self.write(&mut out);
        out
    }

    fn write(&self, out: &mut String) {
        match self {
            Property::Null => out.push_str("null"),
            Property::Boolean(value) => out.push_str(if *value { "true" } else { "false" }),
            Property::Number(written) => out.push_str(written),
            Property::Text(text) => json::push_quoted(out, text),
            Property::Computed(element) => {
                let mut sentinels = signature::UNKNOWNS.iter().zip(ELEMENTS);
                let sentinel = sentinels.find(|(_, other)| other == element);
                json::push_quoted(out, sentinel.map_or("", |(sentinel, _)| sentinel));
            }
            Property::List(items) => {
                out.push('[');
                for (index, item) in items.iter().enumerate() {
                    out.push_str(if index > 0 { "," } else { "" });
                    item.write(out);
                }
                out.push(']');
            }
            Property::Map(members) => members.write(out),
            special => special.signed().write(out),
        }
    }

    /// The signature-tagged wire object for a special value.
    fn signed(&self) -> PropertyMap {
        let text = |text: &str| Property::Text(text.to_owned());
        let optional = |name: &str, value: Option<Property>| Some((name.to_owned(), value?));
        let member = |name: &str, value: Property| optional(name, Some(value));

        let (signature, members) = match self {
            Property::Secret(inner) => (signature::SECRET, vec![member("value", (**inner).clone())]),
            Property::Sealed(ciphertext) => (signature::SECRET, vec![member("ciphertext", text(ciphertext))]),
            Property::Asset(content) => (signature::ASSET, content.members()),
            Property::Archive(content) => (signature::ARCHIVE, content.members()),
            Property::Output(output) => {
                let dependencies = output.dependencies.iter().map(|urn| text(urn)).collect();
                let members = vec![
                    optional("value", output.value.clone()),
                    member("secret", Property::Boolean(output.secret)),
                    member("dependencies", Property::List(dependencies)),
                ];
                (signature::OUTPUT, members)
            }
            Property::Reference(reference) => {
                let id = match &reference.id {
                    Property::Null => None,
                    Property::Computed(_) => Some(text("")),
                    id => Some(id.clone()),
                };
                let members = vec![
                    member("urn", text(&reference.urn)),
                    optional("id", id),
                    member("packageVersion", text(&reference.package_version)),
                ];
                (signature::REFERENCE, members)
            }
            Property::Bytes(bytes) => {
                (signature::BYTES, vec![member("value", text(&normalize::base64_encoded(bytes)))])
            }
            Property::Special(special) => {
                let bits = SPECIALS.iter().find(|(_, other)| other == special).map_or("", |(bits, _)| bits);
                (signature::SPECIAL_NUMBER, vec![member("value", text(bits))])
            }
            _ => ("", Vec::new()),
        };

        let signed = (signature::KEY.to_owned(), text(signature));
        [signed].into_iter().chain(members.into_iter().flatten()).collect()
    }
}

impl PropertyMap {
    fn equals(&self, other: &PropertyMap) -> bool {
        self.iter().all(|(key, old)| match other.get(key) {
            Some(new) => old.equals(new),
            None => !old.has_value(),
        }) && other.iter().all(|(key, new)| self.get(key).is_some() || !new.has_value())
    }

    fn write(&self, out: &mut String) {
        out.push('{');
        for (index, (key, value)) in self.iter().enumerate() {
            out.push_str(if index > 0 { "," } else { "" });
            json::push_quoted(out, key);
            out.push(':');
            value.write(out);
        }
        out.push('}');
    }
}

impl AssetContent {
    fn members(&self) -> Vec<Option<(String, Property)>> {
        let text = |text: &String| Property::Text(text.clone());
        let from = self.from.as_ref().map(|from| match from {
            ContentSource::Text(content) => ("text", text(content)),
            ContentSource::Path(path) => ("path", text(path)),
            ContentSource::Uri(uri) => ("uri", text(uri)),
            ContentSource::Assets(assets) => ("assets", Property::Map(assets.clone())),
        });
        let hash = self.hash.as_ref().map(|hash| ("hash", text(hash)));
        [hash, from].into_iter().map(|member| member.map(|(key, value)| (key.to_owned(), value))).collect()
    }
}

fn sorted(urns: &[String]) -> Vec<&String> {
    let mut sorted: Vec<&String> = urns.iter().collect();
    sorted.order();
    sorted
}

/// Compares numbers as doubles, like the engine.
fn is_same_double(a: &str, b: &str) -> bool {
    let double = |written: &str| Decimal::parse(written)?.rounded(Float::DOUBLE);
    a == b || double(a).is_some_and(|a| Some(a) == double(b))
}

/// A parser for one kind of special value.
type Read<'d> = fn(&PropertyReader<'d>, NodeId) -> Result<Property, Problem>;

struct PropertyReader<'d> {
    document: &'d Document,
    form: WireForm,
    depth: u32,
}

impl<'d> PropertyReader<'d> {
    /// Builds a malformed-value error.
    fn malformed(&self, message: &str, node: NodeId) -> Problem {
        Problem::new(Code::MalformedValue, message, self.document.span(node))
    }

    fn value(&self, node: NodeId) -> Result<Property, Problem> {
        let document = self.document;

        match document.kind(node) {
            NodeKind::Null => Ok(Property::Null),
            NodeKind::True => Ok(Property::Boolean(true)),
            NodeKind::False => Ok(Property::Boolean(false)),
            NodeKind::Number => Ok(Property::Number(document.raw(node).to_owned())),
            NodeKind::String => Ok(self.text(document.text(node))),
            NodeKind::List => {
                let inside = self.descend(node)?;
                document
                    .elements(node)
                    .map(|item| inside.value(item))
                    .collect::<Result<_, _>>()
                    .map(Property::List)
            }
            NodeKind::Map => {
                let inside = self.descend(node)?;
                match document.member(node, signature::KEY) {
                    Some(signature) => inside.special(node, signature),
                    None => inside.members(node).map(Property::Map),
                }
            }
        }
    }

    /// A reader for the contents of a list or object.
    fn descend(&self, container: NodeId) -> Result<Self, Problem> {
        match self.depth.checked_sub(1) {
            Some(depth) => Ok(PropertyReader { depth, ..*self }),
            None => Err(self.malformed("values are nested too deeply", container)),
        }
    }

    fn text(&self, text: String) -> Property {
        let is_read = |element| self.form == WireForm::Wire || element == UnknownKind::Text;
        let mut sentinels = signature::UNKNOWNS.iter().zip(ELEMENTS);
        match sentinels.find(|(sentinel, element)| **sentinel == text && is_read(*element)) {
            Some((_, element)) => Property::Computed(element),
            None => Property::Text(text),
        }
    }

    fn members(&self, map: NodeId) -> Result<PropertyMap, Problem> {
        let member = |member: Member| Ok((self.document.text(member.key), self.value(member.value)?));
        self.document.members(map).map(member).collect()
    }

    fn special(&self, map: NodeId, signature: NodeId) -> Result<Property, Problem> {
        let is = |known: &str| {
            self.document.kind(signature) == NodeKind::String && self.document.is(signature, known)
        };
        let kinds: [(&str, Read<'d>); 7] = [
            (signature::SECRET, Self::secret),
            (signature::ASSET, Self::asset),
            (signature::ARCHIVE, Self::archive),
            (signature::REFERENCE, Self::reference),
            (signature::OUTPUT, Self::output),
            (signature::BYTES, Self::bytes),
            (signature::SPECIAL_NUMBER, Self::special_number),
        ];
        match kinds.iter().find(|(known, _)| is(known)) {
            Some((_, read)) => read(self, map),
            None => Err(self.malformed("unrecognized signature in property map", signature)),
        }
    }

    /// Reads a string member. Other types are errors.
    fn member_text(&self, map: NodeId, name: &str, message: &'static str) -> Result<Option<String>, Problem> {
        match self.document.member(map, name) {
            Some(node) if self.document.kind(node) == NodeKind::String => Ok(Some(self.document.text(node))),
            Some(other) => Err(self.malformed(message, other)),
            None => Ok(None),
        }
    }

    fn secret(&self, map: NodeId) -> Result<Property, Problem> {
        const MESSAGE: &str = "malformed secret: expected exactly one of value, ciphertext and plaintext";
        let malformed = || self.malformed(MESSAGE, map);
        let value = self.document.member(map, "value");
        let ciphertext = self.member_text(map, "ciphertext", MESSAGE)?;
        let plaintext = self.member_text(map, "plaintext", MESSAGE)?;
        match (value, ciphertext, plaintext) {
            (Some(value), None, None) => Ok(Property::Secret(Box::new(self.value(value)?))),
            (None, Some(ciphertext), None) => Ok(Property::Sealed(ciphertext)),
            (None, None, Some(plaintext)) => {
                let inner =
                    pulumi_value::read(plaintext.into_bytes(), Limits::default()).map_err(|_| malformed())?;
                let inside = PropertyReader { document: &inner, ..*self };
                let inner =
                    inside.value(inner.root()).map_err(|inner| self.malformed(&inner.message, map))?;
                Ok(Property::Secret(Box::new(inner)))
            }
            _ => Err(malformed()),
        }
    }

    fn asset(&self, map: NodeId) -> Result<Property, Problem> {
        const MESSAGE: &str = "malformed asset: expected at most one of text, path and uri, as a string";
        let text = self.member_text(map, "text", MESSAGE)?.map(ContentSource::Text);
        self.content(map, text, MESSAGE).map(Property::Asset)
    }

    fn archive(&self, map: NodeId) -> Result<Property, Problem> {
        const MESSAGE: &str = "malformed archive: expected at most one of assets, path and uri";
        let assets = match self.document.member(map, "assets") {
            Some(assets) if self.document.kind(assets) == NodeKind::Map => {
                let assets = self.members(assets)?;
                let is_file =
                    |(_, file): (&str, &Property)| matches!(file, Property::Asset(_) | Property::Archive(_));
                if !assets.iter().all(is_file) {
                    return Err(self.malformed(MESSAGE, map));
                }
                Some(ContentSource::Assets(assets))
            }
            Some(other) if self.document.kind(other) != NodeKind::Null => {
                return Err(self.malformed(MESSAGE, other));
            }
            _ => None,
        };
        self.content(map, assets, MESSAGE).map(Property::Archive)
    }

    /// Reads the hash and the single source of an asset or archive.
    fn content(
        &self,
        map: NodeId,
        inline: Option<ContentSource>,
        message: &'static str,
    ) -> Result<AssetContent, Problem> {
        // The wire format writes an absent field as an empty string, so treat an empty one as absent.
        let filled = |text: Option<String>| text.filter(|text| !text.is_empty());
        let path = filled(self.member_text(map, "path", message)?).map(ContentSource::Path);
        let uri = filled(self.member_text(map, "uri", message)?).map(ContentSource::Uri);
        let mut sources = [inline, path, uri].into_iter().flatten();
        let from = sources.next();
        if sources.next().is_some() {
            return Err(self.malformed(message, map));
        }
        Ok(AssetContent { hash: filled(self.member_text(map, "hash", message)?), from })
    }

    fn reference(&self, map: NodeId) -> Result<Property, Problem> {
        const MESSAGE: &str = "malformed resource reference: urn is required, and id must be a string";
        let urn = self.member_text(map, "urn", MESSAGE)?.ok_or_else(|| self.malformed(MESSAGE, map))?;
        let written = self.document.member(map, "id");
        // An old Pulumi version wrote the ID in its Go wrapper, as `{"V": "id"}`. Unwrap it.
        let unwrapped = written
            .filter(|id| self.document.kind(*id) == NodeKind::Map)
            .and_then(|id| self.document.member(id, "V"));
        let id = match unwrapped.or(written) {
            None => Property::Null,
            Some(id) => match self.value(id)? {
                Property::Text(text) if text.is_empty() => Property::Computed(UnknownKind::Text),
                id @ (Property::Text(_) | Property::Computed(_) | Property::Null) => id,
                _ => return Err(self.malformed(MESSAGE, id)),
            },
        };
        let package_version = self.member_text(map, "packageVersion", MESSAGE)?.unwrap_or_default();
        Ok(Property::Reference(Box::new(Reference { urn, id, package_version })))
    }

    fn output(&self, map: NodeId) -> Result<Property, Problem> {
        const MESSAGE: &str =
            "malformed output value: secret must be a boolean, and dependencies must be URNs";
        let document = self.document;
        let value = document.member(map, "value").map(|value| self.value(value)).transpose()?;
        let secret = match document.member(map, "secret").map(|node| (node, document.kind(node))) {
            Some((_, NodeKind::True)) => true,
            None | Some((_, NodeKind::False)) => false,
            Some((other, _)) => return Err(self.malformed(MESSAGE, other)),
        };

        let mut dependencies = Vec::new();
        if let Some(list) = document.member(map, "dependencies") {
            let is_list = document.kind(list) == NodeKind::List;
            let are_texts = document.elements(list).all(|urn| document.kind(urn) == NodeKind::String);
            if !is_list || !are_texts {
                return Err(self.malformed(MESSAGE, list));
            }
            dependencies.extend(document.elements(list).map(|urn| document.text(urn)));
        }
        Ok(Property::Output(Box::new(Output { value, secret, dependencies })))
    }

    fn bytes(&self, map: NodeId) -> Result<Property, Problem> {
        const MESSAGE: &str = "malformed byte string: expected Base64";
        let text = self.member_text(map, "value", MESSAGE)?;
        let bytes = text.and_then(|text| normalize::base64_decoded(&text));
        bytes.map(Property::Bytes).ok_or_else(|| self.malformed(MESSAGE, map))
    }

    fn special_number(&self, map: NodeId) -> Result<Property, Problem> {
        const MESSAGE: &str = "malformed number: expected 16 hexadecimal digits";
        let malformed = || self.malformed(MESSAGE, map);
        let digits = self.member_text(map, "value", MESSAGE)?.ok_or_else(malformed)?.to_ascii_lowercase();
        if digits.len() != 16 {
            return Err(malformed());
        }
        let bits = u64::from_str_radix(&digits, 16).map_err(|_| malformed())?;

        let number = f64::from_bits(bits);
        if number.is_nan() {
            return Ok(Property::Special(Special::NotANumber));
        }
        match SPECIALS.iter().find(|(known, _)| *known == digits) {
            Some((_, special)) => Ok(Property::Special(*special)),
            None => Ok(Property::Number(finite(bits))),
        }
    }
}

/// Converts a finite double to an exact decimal.
fn finite(bits: u64) -> String {
    let (exponent, fraction) = ((bits >> 52 & 0x7ff) as i32, bits & ((1 << 52) - 1));
    let (mantissa, power) =
        if exponent == 0 { (fraction, -1074) } else { (fraction | 1 << 52, exponent - 1075) };
    let sign = if bits >> 63 == 1 { "-" } else { "" };
    let decimal = Decimal::of_digits(&mantissa.to_string()).map(|decimal| {
        // Multiply by 2 for each positive power, and by 0.5 (5, shifted one place) for each negative one.
        let (factor, places) = if power < 0 { (5, -1) } else { (2, 0) };
        (0..power.abs()).fold(decimal, |decimal, _| decimal.scaled(factor, places))
    });
    format!("{sign}{}", decimal.map_or_else(String::new, |decimal| decimal.normal()))
}

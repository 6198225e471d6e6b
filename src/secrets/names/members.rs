//! Derives the kind of a value from its parent's kind, its own name and the members beside it.

use super::classify::{RELATED_NAMES, may_mention_secret};
use super::kind::NameKind;
use super::shapes::is_environment_variable;
use crate::model::short_text::words;
use crate::secrets::lists;
use json_diff::diagnostic::Span;
use json_diff::json::{Document, NodeId, NodeKind};
use resource_diff::syntax::cursor::Cursor;

/// The type of an encrypted parameter in Systems Manager.
const SECURE_TYPE: &str = "SecureString";

/// The most members in a name-value object, such as a variable, header or tag.
const MAX_VARIABLE_MEMBERS: usize = 6;
const MAX_MANIFEST_MEMBERS: usize = 64;

impl NameKind {
    /// The kind of a member of a value of this kind.
    pub fn member(self, name: &str) -> NameKind {
        let kind = self.literal_member(name);
        let may_hide_path = kind.is_secret() && !kind.needs_random_value() && kind != NameKind::Data;
        if may_hide_path && name.ends_with(".$") { NameKind::Evaluated } else { kind }
    }

    /// The same, if its value is not evaluated. The first step that applies decides. Each comment is an example.
    fn literal_member(self, name: &str) -> NameKind {
        let own = NameKind::of(name);
        let says_little = matches!(own, NameKind::Plain | NameKind::QualifiedKey);
        let describes_parent = || lists::DESCRIBING_MEMBERS.contains(&words(name).concat().as_str());
        let inherits = self.is_secret() && says_little && !describes_parent();

        match self {
            NameKind::Data => self,                                            // stringData.user
            _ if is_branches_key(name) => self,                                // password.${If(IsProd)}
            NameKind::Reference if name == "secret" => NameKind::Setting,      // secretKeyRef.secret
            _ if self == NameKind::Header || self.needs_random_value() => own, // authorization.mode
            _ if own.is_mechanism() && self.suspects_any_value() => NameKind::Related, // secrets.secretInit
            _ if !inherits => own, // secrets.name, secrets.password
            _ if self.is_mechanism() && !may_name_content(name) => NameKind::MechanismSetting, // secretInit.user
            _ => NameKind::Related,                                                            // secrets.user
        }
    }

    /// Like `member`, within an object, whose other members may name the value or state that it is a Kubernetes Secret.
    pub fn member_in(self, document: &Document, map: NodeId, name: &str) -> NameKind {
        let of_siblings = match document.kind(map) {
            // A parameter has too many attributes for `variable_kind`.
            NodeKind::Map if is_insecure_value(name) => {
                let parameter = Cursor::at(document, map).text_of("name");
                parameter.map_or(NameKind::Plain, |parameter| NameKind::of_variable(&parameter))
            }
            NodeKind::Map if is_variable_value(name) => {
                if is_secure_parameter(document, map) {
                    NameKind::Data
                } else {
                    variable_kind(document, map)
                }
            }
            NodeKind::Map if is_secret_data(name) && is_kubernetes_secret(document, map) => NameKind::Data,
            _ => NameKind::Plain,
        };
        self.member(name).max(of_siblings)
    }

    /// Whether `member_in` can say more about a name than `member`.
    pub fn depends_on_siblings(name: &str) -> bool {
        is_variable_value(name) || is_secret_data(name)
    }

    /// The kind of a list element, which may be the argument of an option such as `"--token"`.
    pub fn element(self, document: &Document, element: NodeId) -> NameKind {
        let before = document.source().slice(Span { start: 0, end: document.span(element).start });
        let previous = before
            .trim_ascii_end()
            .strip_suffix(',')
            .and_then(|rest| rest.trim_ascii_end().strip_suffix('"'));
        let option = previous.and_then(|rest| rest.rsplit('"').next()).filter(|option| {
            option.starts_with("--")
                && !option.contains(['=', ' '])
                && !document.raw(element).starts_with("\"--")
        });
        let inherited = self.unnamed_part();
        let of_option = option.map(NameKind::of_variable).filter(|kind| kind.is_secret());
        of_option.map_or(inherited, |kind| kind.max(inherited))
    }
}

/// Recognizes the key of the branches of a template's call, such as `${If(HasApiKey)}`. The condition's name
/// says nothing about their values. A variable's name can be a whole call, whose branches then count.
fn is_branches_key(name: &str) -> bool {
    name.starts_with("${If(") && !name.contains(',')
}

/// Whether a member of a mechanism may hold a secret under a name that does not say so.
fn may_name_content(name: &str) -> bool {
    is_environment_variable(name)
        || words(name).last().is_none_or(|last| lists::CONTENT_WORDS.contains(&last.as_str()))
}

/// A document has one of these if a name or a sibling makes any of its values secret.
pub fn name_clues<'c>() -> impl Iterator<Item = &'c str> {
    lists::NAME_PARTS.iter().copied().chain(RELATED_NAMES).chain([SECURE_TYPE])
}

/// Whether a member holds the name in a name-value object.
pub fn is_variable_name(key: &str) -> bool {
    lists::VARIABLE_NAME_KEYS.iter().any(|name| key.eq_ignore_ascii_case(name))
}

pub fn is_variable_value(key: &str) -> bool {
    lists::VARIABLE_VALUE_KEYS.iter().any(|name| key.eq_ignore_ascii_case(name)) || is_insecure_value(key)
}

/// The value of a Systems Manager parameter that its provider never marks.
fn is_insecure_value(key: &str) -> bool {
    matches!(key, "insecure_value" | "insecureValue")
}

/// Whether one member is surely the name of another. `HeaderName` belongs only to `HeaderValue`, and `header`
/// may be a title.
pub fn is_name_of_value(name_key: &str, value_key: &str) -> bool {
    is_variable_name(name_key)
        && !name_key.eq_ignore_ascii_case("Header")
        && name_key.eq_ignore_ascii_case("HeaderName") == value_key.eq_ignore_ascii_case("HeaderValue")
}

/// Whether a member of a Kubernetes Secret holds its data.
pub fn is_secret_data(key: &str) -> bool {
    matches!(key, "data" | "stringData")
}

/// Whether a top-level attribute holds the value of a secret or an API key.
pub fn is_value_of_secret(r#type: &str, attribute: &str) -> bool {
    lists::SECRET_ATTRIBUTES.contains(&attribute) && may_mention_secret(r#type) && {
        let r#type = r#type.to_ascii_lowercase();
        lists::SECRET_TYPE_PARTS.iter().any(|word| r#type.contains(word))
    }
}

/// The kind of the name in a name-value object.
fn variable_kind(document: &Document, map: NodeId) -> NameKind {
    if document.members(map).nth(MAX_VARIABLE_MEMBERS).is_some() {
        return NameKind::Plain;
    }
    let names = document.members(map).filter(|member| {
        document.kind(member.value) == NodeKind::String && is_variable_name(&document.str(member.key))
    });
    names.map(|member| NameKind::of_variable(&document.str(member.value))).max().unwrap_or_default()
}

/// Whether a member says that the `value` beside it is encrypted, as in Systems Manager.
pub fn is_secure_type(key: &str, value: &str) -> bool {
    key.eq_ignore_ascii_case("type") && value.eq_ignore_ascii_case(SECURE_TYPE)
}

fn is_secure_parameter(document: &Document, map: NodeId) -> bool {
    let mut members = document.members(map).take(MAX_MANIFEST_MEMBERS);
    members
        .any(|member| is_secure_type(&document.str(member.key), document.raw(member.value).trim_matches('"')))
}

/// An object with very many members is no manifest.
fn is_kubernetes_secret(document: &Document, map: NodeId) -> bool {
    let mut members = document.members(map).take(MAX_MANIFEST_MEMBERS);
    members.any(|member| document.is(member.key, "kind") && document.raw(member.value) == "\"Secret\"")
}

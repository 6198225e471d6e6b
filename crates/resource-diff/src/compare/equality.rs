//! Compares two values, producing an [`Equality`]: equal, different or undetermined.

use json_diff::diff::{DocumentRefs, NodePair, PathTree, find_inside};
use json_diff::json::{Document, Float, NodeId, NodeKind};
use json_diff::kinds::{Dialect, ValueType};
use json_diff::pulumi_value::{self, Equality, Scalar};

/// The nesting limit for secrets. Deeper ones count as masked.
const DEPTH: u32 = 50;

/// Compares two values: secrets by content if both sides are visible, assets by hash, lists and objects
/// recursively, and scalars with `same`.
pub fn compare(
    documents: DocumentRefs,
    old: NodeId,
    new: NodeId,
    dialect: Dialect,
    same: &dyn Fn(&Scalar, &Scalar) -> bool,
) -> Equality {
    ValueComparison { dialect, same, depth: DEPTH }.values(documents, old, new)
}

/// Compares scalars. Pulumi's engine uses doubles, so it cannot distinguish decimals that round to the same one.
pub fn scalars(dialect: Dialect, old: &Scalar, new: &Scalar) -> Equality {
    match (old, new) {
        _ if old == new => Equality::Same,
        (Scalar::Number(_), Scalar::Number(_)) if dialect == Dialect::Pulumi && is_one_double(old, new) => {
            Equality::Unknown
        }
        _ => Equality::Different,
    }
}

/// Whether both round to the same double.
pub fn is_one_double(old: &Scalar, new: &Scalar) -> bool {
    let double = |number: &Scalar| number.numeric()?.rounded(Float::DOUBLE);
    double(old).is_some_and(|old| Some(old) == double(new))
}

struct ValueComparison<'c> {
    dialect: Dialect,
    same: &'c dyn Fn(&Scalar, &Scalar) -> bool,
    depth: u32,
}

impl ValueComparison<'_> {
    fn values(&self, documents: DocumentRefs, old: NodeId, new: NodeId) -> Equality {
        let with_old = |old_document: &Document, old: NodeId| {
            let with_new = |new_document: &Document, new: NodeId| {
                self.opened(DocumentRefs { old: old_document, new: new_document }, old, new)
            };
            pulumi_value::opened(documents.new, new, with_new).unwrap_or_else(|| masked(old_document, old))
        };
        pulumi_value::opened(documents.old, old, with_old).unwrap_or_else(|| masked(documents.new, new))
    }

    fn opened(&self, documents: DocumentRefs, old: NodeId, new: NodeId) -> Equality {
        match (pulumi_value::type_of(documents.old, old), pulumi_value::type_of(documents.new, new)) {
            (ValueType::Unknown, _) | (_, ValueType::Unknown) => Equality::Unknown,
            (ValueType::Secret, _) | (_, ValueType::Secret) => {
                self.deeper(|inside| inside.values(documents, old, new))
            }
            (a @ (ValueType::Asset | ValueType::Archive), b) if a == b => same_content(documents, old, new),
            (ValueType::Reference, ValueType::Reference | ValueType::String)
            | (ValueType::String, ValueType::Reference)
                if depends_on_unknown_id(documents, old, new) =>
            {
                Equality::Unknown
            }
            _ if pulumi_value::is_not_a_number(documents.old, old) => Equality::Different,
            (a, b) if a == b && (is_container(a) || are_maps(documents, old, new)) => {
                self.deeper(|inside| inside.contents(documents, old, new))
            }
            _ => match (Scalar::at(documents.old, old), Scalar::at(documents.new, new)) {
                (Some(old), Some(new)) if (self.same)(&old, &new) => Equality::Same,
                (Some(old), Some(new)) => scalars(self.dialect, &old, &new),
                _ => Equality::Different,
            },
        }
    }

    /// Compares containers. Any difference decides; otherwise an undetermined value does.
    fn contents(&self, documents: DocumentRefs, old: NodeId, new: NodeId) -> Equality {
        let mut combined = Equality::Same;
        let mut paths = PathTree::new(NodePair::both(old, new));
        for site in find_inside(documents, old, new, self.dialect, &mut paths).sites {
            let NodePair { old, new } = paths.values(site.path);
            let comparison = match (old, new) {
                (Some(old), Some(new)) => self.values(documents, old, new),
                (Some(old), None) => of_one_side(documents.old, old),
                (None, new) => new.map_or(Equality::Same, |new| of_one_side(documents.new, new)),
            };
            match comparison {
                Equality::Different => return Equality::Different,
                Equality::Same => {}
                open => combined = open,
            }
        }
        combined
    }

    fn deeper(&self, run: impl FnOnce(&ValueComparison) -> Equality) -> Equality {
        match self.depth.checked_sub(1) {
            Some(depth) => run(&ValueComparison { depth, ..*self }),
            None => Equality::Masked,
        }
    }
}

/// Compares a value with an absent one. An unknown may resolve to absent.
pub fn of_one_side(document: &Document, node: NodeId) -> Equality {
    if pulumi_value::opened(document, node, pulumi_value::is_unknown) == Some(true) {
        Equality::Unknown
    } else {
        Equality::Different
    }
}

/// The result when one side is masked. Unknown takes precedence.
fn masked(other: &Document, node: NodeId) -> Equality {
    if pulumi_value::type_of(other, node) == ValueType::Unknown {
        Equality::Unknown
    } else {
        Equality::Masked
    }
}

/// Whether a resource reference has an unknown ID. References with different URNs differ regardless.
fn depends_on_unknown_id(documents: DocumentRefs, old: NodeId, new: NodeId) -> bool {
    let sides = [(documents.old, old), (documents.new, new)];
    let [old_urn, new_urn] =
        sides.map(|(document, node)| document.member(node, "urn").map(|urn| document.content(urn)));
    sides.iter().any(|(document, node)| pulumi_value::has_unknown_id(document, *node))
        && old_urn.zip(new_urn).is_none_or(|(old, new)| old == new)
}

/// Numbers and strings that JSON cannot hold become objects.
fn are_maps(documents: DocumentRefs, old: NodeId, new: NodeId) -> bool {
    documents.old.kind(old) == NodeKind::Map && documents.new.kind(new) == NodeKind::Map
}

fn is_container(what: ValueType) -> bool {
    matches!(what, ValueType::List | ValueType::Map | ValueType::Output | ValueType::Reference)
}

fn same_content(DocumentRefs { old, new }: DocumentRefs, a: NodeId, b: NodeId) -> Equality {
    match (pulumi_value::content_hash(old, a), pulumi_value::content_hash(new, b)) {
        (Some(a), Some(b)) if a == b => Equality::Same,
        (Some(_), Some(_)) => Equality::Different,
        _ => Equality::Unknown,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use json_diff::json::Limits;

    const SECRET: &str = "\"4dabf18193072939515e22adb298388d\":\"1b47061264138c4ac30d75fd1eb44270\"";
    const ASSET: &str = "\"4dabf18193072939515e22adb298388d\":\"c44067f5952c0a294b673a41bacd8c17\"";
    const UNKNOWN: &str = "\"04da6b54-80e4-46f7-96ec-b56ff0331ba9\"";

    fn equality(old: &str, new: &str) -> Equality {
        let [old, new] =
            [old, new].map(|text| pulumi_value::read(text.as_bytes().to_vec(), Limits::default()).unwrap());
        let documents = DocumentRefs { old: &old, new: &new };
        compare(documents, old.root(), new.root(), Dialect::Json, &|old, new| old == new)
    }

    #[test]
    fn values_without_rules() {
        use Equality::Different;
        use Equality::Masked;
        use Equality::Same;
        use Equality::Unknown;
        let secret = |field: &str| format!("{{{SECRET},{field}}}");
        let asset = |rest: &str| format!("{{{ASSET}{rest}}}");
        let signed = |signature: &str, value: &str| {
            format!("{{\"{}\":\"{signature}\",\"value\":\"{value}\"}}", pulumi_value::signature::KEY)
        };
        let number = |bits: &str| signed(pulumi_value::signature::SPECIAL_NUMBER, bits);
        let bytes = |text: &str| signed(pulumi_value::signature::BYTES, text);
        let table: [(&str, &str, Equality); 29] = [
            (
                &asset(",\"text\":\"a test asset\""),
                &asset(",\"hash\":\"e34c74529110661faae4e121e57165ff4cb4dbdde1ef9770098aa3695e6b6704\""),
                Same,
            ),
            (&asset(",\"text\":\"a\""), &asset(",\"text\":\"b\""), Different),
            (&asset(",\"text\":\"<contents elided>\""), &asset(",\"text\":\"<contents elided>\""), Unknown),
            (&number("7ff0000000000000"), &number("7ff0000000000000"), Same),
            (&number("7ff0000000000000"), &number("fff0000000000000"), Different),
            (&number("7ff8000000000001"), &number("7ff8000000000001"), Different),
            (&bytes("/w=="), &bytes("/g=="), Different),
            ("42", "42.0", Same),
            ("9007199254740993", "9007199254740992", Different),
            ("\"42\"", "42", Different),
            ("\"A\"", "\"\\u0041\"", Same),
            ("{\"a\":1,\"b\":2}", "{\"b\":2,\"a\":1.0}", Same),
            ("{\"a\":1,\"a\":2}", "{\"a\":2}", Same),
            ("[1,2]", "[2,1]", Different),
            ("null", "{}", Different),
            (UNKNOWN, UNKNOWN, Unknown),
            (UNKNOWN, "\"[secret]\"", Unknown),
            (&format!("[1,{UNKNOWN}]"), "[1,2]", Unknown),
            (&format!("[1,{UNKNOWN}]"), "[3,2]", Different),
            ("\"[secret]\"", "\"[secret]\"", Masked),
            (&secret("\"ciphertext\":\"a\""), &secret("\"ciphertext\":\"b\""), Masked),
            (&secret("\"value\":3"), "3", Same),
            (&secret("\"value\":{\"a\":[3]}"), "{\"a\":[3.0]}", Same),
            (&secret("\"plaintext\":\"\\\"x\\\"\""), &secret("\"value\":\"x\""), Same),
            (&secret("\"plaintext\":\"3\""), &secret("\"value\":\"3\""), Different),
            (&secret("\"plaintext\":\"broken\""), "3", Masked),
            (&asset(",\"hash\":\"h\",\"path\":\"a\""), &asset(",\"hash\":\"h\",\"path\":\"b\""), Same),
            (&asset(",\"hash\":\"h\""), &asset(",\"hash\":\"g\""), Different),
            (&asset(",\"path\":\"a\""), &asset(",\"path\":\"a\""), Unknown),
        ];
        for (old, new, expected) in table {
            assert_eq!(equality(old, new), expected, "{old} {new}");
            assert_eq!(equality(new, old), expected, "{new} {old}");
        }
    }
}

//! Behavior that the resource schemas do not describe. `data/cloudformation/README.md` documents each field.

use super::value::Expr;
use json_diff::json::{self, Limits};
use resource_diff::syntax::cursor::Cursor;
use std::sync::LazyLock;

static BEHAVIOR: LazyLock<Expr> =
    LazyLock::new(|| parse_table(include_str!(concat!(env!("OUT_DIR"), "/cloudformation/behavior.json"))));

static CORRECTIONS: LazyLock<Expr> =
    LazyLock::new(|| parse_table(include_str!(concat!(env!("OUT_DIR"), "/cloudformation/corrections.json"))));

fn parse_table(text: &str) -> Expr {
    let document = json::read(text.into(), Limits::default()).expect("tests validate the embedded data");
    Expr::from_json(Cursor::root(&document), 0)
}

/// Whether a property is updated in place, although the published schema says that it may force replacement.
pub fn is_corrected_to_mutable(resource_type: &str, property: &str) -> bool {
    CORRECTIONS.get(resource_type).get("mutable").items().iter().any(|name| name.scalar() == Some(property))
}

#[derive(Clone, Copy)]
pub struct TypeBehavior(&'static Expr);

impl TypeBehavior {
    pub fn of(resource_type: &str) -> TypeBehavior {
        TypeBehavior(BEHAVIOR.get(resource_type))
    }

    pub fn supports_snapshots(self) -> bool {
        !self.0.get("snapshot").is_absent()
    }

    pub fn snapshots_by_default(self) -> bool {
        self.0.get("snapshot").scalar() == Some("default")
    }

    pub fn is_nested_stack(self) -> bool {
        self.0.get("kind").scalar() == Some("stack")
    }

    /// Whether SAM expands it to an API, which keeps its ID, and to that API's stage and domain.
    pub fn is_sam_api(self) -> bool {
        self.0.get("kind").scalar() == Some("api")
    }

    pub fn is_telemetry(self) -> bool {
        self.0.get("kind").scalar() == Some("telemetry")
    }

    pub fn is_ssm_parameter(self) -> bool {
        self.0.get("kind").scalar() == Some("parameter")
    }

    pub fn cluster_property(self) -> Option<&'static str> {
        self.0.get("clusterProperty").scalar()
    }

    pub fn name_property(self) -> Option<&'static str> {
        self.0.get("nameProperty").scalar()
    }

    /// The property that references the resource to empty, and the tag that enables it.
    pub fn empties(self) -> Option<(&'static str, &'static str)> {
        self.0.get("empties").scalar().zip(self.0.get("ifTagged").scalar())
    }

    /// The property whose update changes an attribute.
    pub fn attribute_source(self, attribute: &str) -> Option<&'static str> {
        self.0.get("attributes").get(attribute).scalar()
    }

    /// An attribute that changes when a property is updated in place.
    pub fn attribute_set_by(self, property: &str) -> Option<&'static str> {
        let mut attributes = self.0.get("attributes").fields().iter();
        attributes.find(|(_, source)| source.scalar() == Some(property)).map(|(name, _)| name.as_str())
    }

    /// Lists whose items can be added and removed but not edited, each with the field that identifies an item.
    pub fn immutable_items(self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let lists = self.0.get("immutableItems").fields().iter();
        lists.filter_map(|(property, key)| Some((property.as_str(), key.scalar()?)))
    }

    /// The names that a root volume has in `BlockDeviceMappings`. Empty for a type without disks.
    pub fn root_devices(self) -> &'static [Expr] {
        self.0.get("rootDevices").items()
    }

    /// The dotted path of the resource attribute without which no conditional property causes a replacement.
    pub fn replacement_flag(self) -> Option<&'static str> {
        self.0.get("replacementFlag").scalar()
    }

    /// The property whose unchanged value rules out that a conditional property causes a replacement.
    pub fn in_place_with(self, property: &str) -> Option<&'static str> {
        self.0.get("inPlaceWith").get(property).scalar()
    }

    pub fn updates_in_place(self, property: &str) -> bool {
        self.lists("updatesInPlace", property)
    }

    /// Whether a property is updated in place if only the asset hashes in it change.
    pub fn updates_assets_in(self, property: &str) -> bool {
        self.lists("updatesAssetsIn", property)
    }

    fn lists(self, list: &str, property: &str) -> bool {
        self.0.get(list).items().iter().any(|name| name.scalar() == Some(property))
    }

    pub fn rejected_updates(self) -> impl Iterator<Item = &'static str> {
        self.0.get("rejectedUpdates").items().iter().filter_map(Expr::scalar)
    }

    pub fn replacement_note(self, property: &str) -> Option<&'static str> {
        self.0.get("replacementNotes").get(property).scalar()
    }
}

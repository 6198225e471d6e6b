//! Rules out replacements by settings that did not change. Only templates show those: `cdk diff` omits them.

use crate::model::Truth;
use crate::read::tools::cloudformation::values::difference::Differ;
use crate::read::tools::cloudformation::values::sdk_calls::sdk_call;
use crate::read::tools::cloudformation::values::transition::Definition;
use crate::read::tools::cloudformation::values::value::Expr;

/// Whether a type's conditional replacements depend on a flag that is off on both sides, as `WillReplace` is for a scaling group.
pub fn declines_replacement(sides: [&Definition; 2]) -> bool {
    sides
        .iter()
        .all(|side| side.behavior().replacement_flag().is_some_and(|path| is_off(&side.attributes, path)))
}

/// Whether the flag at a dotted path is surely false or unset.
fn is_off(value: &Expr, path: &str) -> bool {
    let (key, rest) = path.split_once('.').unwrap_or((path, ""));
    match value {
        Expr::Absent => true,
        Expr::Map(_) if !path.is_empty() => is_off(value.get(key), rest),
        _ => path.is_empty() && value.scalar().is_some_and(|flag| flag.eq_ignore_ascii_case("false")),
    }
}

/// Whether an unchanged setting lets a property change in place, as a subnet does for security groups.
pub fn is_in_place_by_setting(sides: [&Definition; 2], property: &str, differ: Differ) -> bool {
    let Some(setting) = sides[0].behavior().in_place_with(property) else { return false };
    let [old, new] = sides.map(|side| side.properties.get(setting));

    let may_be_unset =
        old.contains(&|inner| matches!(inner, Expr::Absent | Expr::Unknown)) || old.scalar() == Some("");
    !may_be_unset && differ.differs(old, new) == Truth::No
}

/// Whether this is the CDK's `AwsCustomResource`, and its handler returns the deployed physical ID again.
///
/// That ID came from the old `Create` or `Update` call, so all four calls must state the same one.
pub fn repeats_physical_id([old, new]: [&Definition; 2], differ: Differ) -> bool {
    let [old_handler, new_handler] = [old, new].map(|side| side.properties.get("ServiceToken"));
    if !new.is_custom() || differ.differs(old_handler, new_handler) > Truth::No {
        return false;
    }

    let calls = [old, new].map(|side| ["Create", "Update"].map(|name| side.properties.get(name)));
    let ids: Vec<Option<String>> = calls.into_iter().flatten().map(literal_id).collect();
    ids.iter().all(|id| id.is_some() && *id == ids[0])
}

/// Reads the ID in `{"service": "SSM", "action": "putParameter", "physicalResourceId": {"id": "flag"}}`.
fn literal_id(call: &Expr) -> Option<String> {
    let call = sdk_call(call)?;
    let physical_id = &call["physicalResourceId"];
    let id = physical_id["id"].as_str()?;
    let is_literal = !id.contains("${") && !id.contains("{{resolve:");
    (is_literal && physical_id["responsePath"].is_null()).then(|| id.to_owned())
}

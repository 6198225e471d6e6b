//! The members of an IAM statement that hold a string or a list of strings, such as `Action`.

use crate::schema::Evidence;
use json_diff::json::NodeKind;
use json_diff::path::Path;
use json_diff::sort::Order;
use resource_diff::syntax::cursor::Cursor;

pub const MEMBER_ORDER: &str = "In an IAM policy, the order of these values does not matter.";
const LIST_OF_ONE: &str = "In an IAM policy, a string is the same as a list that has only that string.";

pub fn takes_policy_list(path: &Path) -> bool {
    let inside: Vec<&str> = path.keys().skip_while(|key| *key != "Statement").skip(1).collect();
    if inside.iter().any(|key| key.starts_with("Fn::")) {
        return false;
    }

    matches!(
        inside[..],
        ["Action" | "NotAction" | "Resource" | "NotResource"]
            | ["Principal" | "NotPrincipal", _]
            | ["Condition", _, _]
    )
}

/// Why two values of such a member are equivalent, if they have the same strings.
pub fn same_policy_members(old: Cursor, new: Cursor) -> Option<Evidence> {
    let strings = sorted_strings(old)?;
    if strings != sorted_strings(new)? {
        return None;
    }

    let reason = if strings.len() == 1 { LIST_OF_ONE } else { MEMBER_ORDER };
    Some(Evidence { reason: reason.to_owned() })
}

fn sorted_strings(value: Cursor) -> Option<Vec<String>> {
    if value.is_opaque() {
        return None;
    }
    if value.kind() != NodeKind::List {
        return Some(vec![value.text()?]);
    }

    let mut strings: Vec<String> = value.elements().map(Cursor::text).collect::<Option<_>>()?;
    strings.order();
    Some(strings)
}

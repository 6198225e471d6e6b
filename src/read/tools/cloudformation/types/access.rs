//! The types that grant access, and to whom.

use crate::model::AccessRole;
use crate::read::tools::cloudformation::values::transition::{Definition, Transition};
use crate::read::tools::cloudformation::values::value::{Expr, split_reference};
use crate::schema::Action;

const MANAGED_POLICY: &str = "AWS::IAM::ManagedPolicy";

pub fn access_role(name: &str) -> Option<AccessRole> {
    let properties: &[&str] = match name {
        "AWS::EC2::SecurityGroup" | "AWS::IAM::Group" | "AWS::IAM::Role" | "AWS::IAM::User" => {
            return Some(AccessRole::Holder);
        }
        "AWS::EC2::SecurityGroupEgress" => &["GroupId"],
        "AWS::EC2::SecurityGroupIngress" => &["GroupId", "GroupName"],
        "AWS::IAM::GroupPolicy" => &["GroupName"],
        "AWS::IAM::ManagedPolicy" | "AWS::IAM::Policy" => &["Groups", "Roles", "Users"],
        "AWS::IAM::RolePolicy" => &["RoleName"],
        "AWS::IAM::UserPolicy" => &["UserName"],
        _ => return None,
    };
    Some(AccessRole::AttachedBy(properties))
}

/// The logical IDs of the roles, users and groups that list a policy in `ManagedPolicyArns`.
///
/// Returns `None` if they are not all known, or not the same before and after. `outputs` are the stack's old and new outputs, which
/// only templates have. Other inputs omit unchanged resources.
pub fn attaching_holders(
    policy: &Transition,
    all: &[&Transition],
    outputs: Option<&[Expr; 2]>,
) -> Option<Vec<String>> {
    if policy.latest().r#type != MANAGED_POLICY || policy.action == Action::NoOp {
        return Some(Vec::new());
    }

    let is_policy =
        |value: &Expr| matches!(value, Expr::Reference(target) if split_reference(target).0 == policy.id);
    let is_unknown = match outputs {
        Some(outputs) => outputs.iter().any(|side| side.contains(&is_policy)),
        None => policy.action != Action::Create,
    };
    if is_unknown || may_be_attached_by_name(policy, all) {
        return None;
    }

    let mut holders = Vec::new();
    for holder in all.iter().filter(|each| access_role(&each.latest().r#type) == Some(AccessRole::Holder)) {
        let attaches = |side: Option<&Definition>| {
            let Some(list) = side.map(|side| side.properties.get("ManagedPolicyArns")) else {
                return Some(false);
            };
            let is_listed = list.items().iter().any(is_policy);
            // The answer is unknown if the policy is only inside a call such as `Fn::If`,
            // where a condition decides.
            (holder.has_values && is_listed == list.contains(&is_policy)).then_some(is_listed)
        };
        let before = attaches(holder.old.as_deref().filter(|_| holder.action != Action::Create))?;
        let after = attaches(holder.new.as_deref().filter(|_| !holder.is_removal()))?;

        let is_holder = match policy.action {
            Action::Create => after,
            _ if policy.is_removal() => before,
            _ if before == after => after,
            _ => return None,
        };
        if is_holder {
            holders.push(holder.id.clone());
        }
    }
    Some(holders)
}

/// Anything in the account can attach a policy that has a custom name. Before it exists, only its own stack can.
fn may_be_attached_by_name(policy: &Transition, all: &[&Transition]) -> bool {
    let mut names = policy.sides().map(|side| side.properties.get("ManagedPolicyName"));
    let Some(name) = names.find(|name| !name.is_absent()) else { return false };
    if policy.action != Action::Create {
        return true;
    }

    let Some(name) = name.scalar() else { return true };
    let names_it = |value: &Expr| value.scalar().is_some_and(|text| text.rsplit('/').next() == Some(name));
    let mut others = all.iter().filter(|other| other.id != policy.id);
    others.any(|other| other.latest().properties.contains(&names_it))
}

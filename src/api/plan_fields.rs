//! The fields of a plan's resource that are computed on first access.
//!
//! The list below generates each field's accessor, its TypeScript type and documentation, its loader, its default for unchanged
//! resources and older reports, and its entry in the validator. After editing it, run `npm run update`.

use super::comparison::Comparison;
use crate::plan::ReviewedPlan;
use crate::schema::{
    AccessHolder, AttributeValue, Because, Counterpart, DiffRow, Link, ProviderCall, SecurityChange,
    StatementChange,
};
#[cfg(any(test, target_family = "wasm"))]
use serde::Serialize;

macro_rules! plan_fields {
    (together $together:tt separate $separate:tt) => {
        plan_fields!(@accessors $together);
        plan_fields!(@accessors $separate);
        plan_fields!(@loaders $together $separate);
    };
    (@accessors { $($(#[$doc:meta])* $name:ident($accessor:ident): $type:ty = $producer:expr;)* }) => {
        impl Comparison {
            $($(#[$doc])* pub fn $accessor(&self, resource: u32) -> $type { self.read_plan(resource, $producer) })*
        }
    };
    (@loaders
        { $($(#[$doc:meta])* $name:ident($accessor:ident): $type:ty = $producer:expr;)* }
        { $($(#[$own_doc:meta])* $own_name:ident($own_accessor:ident): $own_type:ty = $own_producer:expr;)* }
    ) => {
        #[cfg(target_family = "wasm")]
        impl Comparison {
            /// The `together` fields, in order.
            pub(crate) fn fields_together(&self, resource: u32) -> impl Serialize {
                ($(self.$accessor(resource),)*)
            }

            /// One of the `separate` fields as JSON, by its position.
            pub(crate) fn separate_field(&self, resource: u32, position: usize) -> serde_json::Result<String> {
                let loaders: &[&dyn Fn() -> serde_json::Result<String>] =
                    &[$(&|| serde_json::to_string(&self.$own_accessor(resource)),)*];
                loaders[position]()
            }
        }

        /// The fields of a plan's resource that are computed on first access.
        #[cfg(test)]
        #[derive(Default, Serialize, ts_rs::TS)]
        #[serde(rename_all = "camelCase")]
        pub struct PlanFields {
            $($(#[$doc])* $name: $type,)*
            $($(#[$own_doc])* $own_name: $own_type,)*
        }

        #[cfg(test)]
        impl PlanFields {
            pub const TOGETHER: &[&str] = &[$(stringify!($name),)*];
            pub const SEPARATE: &[&str] = &[$(stringify!($own_name),)*];
        }
    };
}

// `field(accessor): Type = producer;`
plan_fields! {
    // Reports read these for every change, so they cross to JavaScript in one call. That call analyzes the resource, so the
    // totals, which the page shows before any analysis, must read none of them.
    together {
        /// The causes of the action, most significant first.
        because(because): Vec<Because> = ReviewedPlan::because;
        /// The changing resources that directly cause the action, nearest first. At most 20.
        parents(parents): Vec<Link> = ReviewedPlan::parent_links;
        /// Whether the plan destroys the object, and the recommended moves are predicted to keep it.
        avoided_by_moves(is_avoided_by_moves): bool = ReviewedPlan::is_avoided_by_moves;
        /// The security settings and safeguards that the action sets or changes, those that it may weaken first. At most 20.
        security_changes(security_changes): Vec<SecurityChange> = |plan, id| plan.analysis(id).security.changes.clone();
        /// The other half of a new revision, a new upload or a swap. Null for a rename, which its cause describes.
        counterpart(counterpart): Option<Counterpart> = ReviewedPlan::counterpart;
        /// Whether the action happens only if the cloud has updated a value that a template reads, such as the latest machine image.
        follows_latest_value(follows_latest_value): bool = ReviewedPlan::follows_latest_value;
        /// Whether a changed resource only groups others, as a Pulumi component or stack does. It has no cloud object.
        is_component(is_component): bool = |plan, id| plan.change(id).is_some_and(|change| change.is_component);
    }
    separate {
        /// Whether a changed resource is a provider that Pulumi has created itself. Totals leave it out, as Pulumi's do.
        is_default_provider(is_default_provider): bool =
            |plan, id| plan.change(id).is_some_and(|change| (change.tool.is_default_provider)(&change.address));
        /// The object's name attribute, such as a database's identifier. Null if it has none, is masked or does not change.
        object_name(object_name): Option<String> = ReviewedPlan::object_name;
        /// For a create, a delete or the read of a policy document, the attributes that are not null. Empty for other actions, and if the input omits them.
        values(values): Vec<AttributeValue> = ReviewedPlan::attribute_values;
        /// The ID of the resource that continues this one after a rename, a shift or a new key. Null if none does.
        successor(successor): Option<u32> = |plan, id| plan.successor(id).map(u32::from);
        /// The differences to the resource that takes this one's place under another address, key or index. Null if none does.
        successor_rows(successor_rows): Option<Vec<DiffRow>> = ReviewedPlan::successor_rows;
        /// For a changed policy, principal, security group or rule of a template, those whose access it sets. Empty if they change too.
        access_holders(access_holders): Vec<AccessHolder> = ReviewedPlan::access_holders;
        /// For an update of a template's policies, what they gain and lose. Empty if statements are only added or removed whole.
        statement_changes(statement_changes): Vec<StatementChange> = ReviewedPlan::statement_changes;
        /// The provider RPC trace, in call order. Empty unless the input is a `PULUMI_DEBUG_GRPC` log.
        conversation(conversation): Vec<ProviderCall> = ReviewedPlan::conversation;
    }
}

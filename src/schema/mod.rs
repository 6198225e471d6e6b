//! The report and the options as plain data, shared by the core, serde and TypeScript.
//!
//! A test generates `js/generated/types.ts` from these types, so users read their doc comments in an editor. Counters and offsets are
//! `u32`, an absent `Option` is `null`, and keys from a user's documents are always values, never field names.

mod cascade;
mod conversation;
mod coverage;
mod detail;
mod finding;
mod fix;
mod impact;
mod input;
mod options;
mod outcome;
mod report;
mod stack;
mod suggestion;
mod value;
mod words;

pub use cascade::{Affected, Affects, Because, CausedBy, Event, Link, LinkKind};
pub use conversation::{CallEnd, ProviderCall, ProviderMethod};
pub use coverage::Coverage;
pub use detail::{AlignedElements, CanonicalValues, FindingDetail, TextOp, TextPart};
pub use finding::{
    Cause, ChangedBy, Classification, Counts, Evidence, Finding, Group, MovedElement, ReallyChanges,
    SettledBy, Settlement,
};
pub use fix::{AddressMove, Diagnosis, Fix, FixKind, FixTarget, FixWhen, FixedProperty, PropertyForm};
pub use impact::{DataLoss, Destruction, Ending, HoldsData, Impact, Stake};
pub use input::{Confidence, DetectedFormat, Diagnostic, Format, Input};
pub use json_diff::kinds::{ChangeKind, Dialect, Embedded, Position, Range, Severity, ValueType};
pub use options::{FactLookup, LimitOptions, OldIs, Options, Override, ThreeWayPolicy};
pub use outcome::{
    Action, Certainty, ChangedProperty, DiffKind, FieldAction, Happens, Outcome, PropertyAction,
    PropertyDiff, ReplaceOrder, Stated, SuggestedOutcomes, UpdateBody, Verdict,
};
pub use report::{ActionCounts, Report, Resource, Summary};
pub use stack::{Stack, Tool};
pub use suggestion::{Grade, InnerRule, Suggestion};
pub use value::{
    MaskReason, PathStep, ShownValue, UnlistedKey, UnlistedKeys, UnlistedKind, ValueChange, steps,
};
pub use words::{EqualityKind, Family, WordDescription};

#[cfg(test)]
mod tests {
    use super::*;
    use std::env;
    use std::fs;
    use std::path::Path;
    use ts_rs::{Config, TS};

    /// The TypeScript of one type, its documentation included.
    fn declaration<T: TS>(config: &Config) -> String {
        let docs = T::docs().unwrap_or_default();
        format!("{docs}export {}\n", T::decl(config))
    }

    macro_rules! declarations {
        ($config:expr; $($name:ident)+) => { [$( declaration::<$name>($config) ),+] };
    }

    #[test]
    fn the_types_of_the_package_are_fresh() {
        let config = Config::default();
        let declarations = declarations!(&config;
            Action FieldAction Certainty Format Stack Tool Report Summary ActionCounts Outcome Verdict PropertyDiff DiffKind
            Resource Happens ProviderMethod CallEnd ProviderCall ValueChange Because Event Fix FixKind FixWhen FixTarget Diagnosis PropertyForm FixedProperty AddressMove ReallyChanges ReplaceOrder SuggestedOutcomes Coverage Counts Affects Affected Link LinkKind CausedBy UpdateBody ChangedProperty PropertyAction PathStep Finding ChangeKind ChangedBy Classification
            Cause Evidence Settlement SettledBy Embedded MovedElement Group FindingDetail CanonicalValues TextPart TextOp AlignedElements Suggestion InnerRule Grade UnlistedKind UnlistedKeys UnlistedKey ShownValue ValueType MaskReason Diagnostic Severity Input
            Impact Destruction DataLoss Stake HoldsData Ending
            Range Position DetectedFormat Confidence WordDescription Family EqualityKind Dialect ThreeWayPolicy Override OldIs LimitOptions
        );
        let header = "// Generated from src/schema/ by `UPDATE=1 cargo test`. Do not edit.\n\n";
        let expected = format!("{header}{}", declarations.join("\n"));
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("js/generated/types.ts");
        if env::var_os("UPDATE").is_some() {
            fs::write(&file, &expected).unwrap();
        }
        let committed = fs::read_to_string(&file).unwrap_or_default();
        assert!(
            committed == expected,
            "js/generated/types.ts is stale; run: UPDATE=1 cargo test --lib schema"
        );
    }
}

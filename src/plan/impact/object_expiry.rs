//! Judges whether the lifecycle rules of a bucket expire objects that the old rules kept.
//!
//! ```text
//! old:  logs/ after 90 days
//! new:  logs/web/ after 365 days    covered: the old rule deleted these objects earlier
//!       logs/ after 30 days         sooner
//!       tmp/ after 365 days         for the first time
//! ```
//!
//! S3, Azure, R2 and Cloud Storage share this model, in every tool's spelling. Current objects and previous versions are
//! judged apart. A rule that is disabled, or that only moves objects or deletes markers or incomplete uploads, expires nothing.

use super::attributes::{BlockSettings, ResourceSettings, Setting};
use json_diff::diff::Side;
use json_diff::glob::matches_glob;

/// The objects that a rule deletes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ObjectVersion {
    Current,
    Previous,
}

/// The deletion of objects that the old rules kept.
pub struct EarlierExpiry {
    pub of: ObjectVersion,
    pub when: Setting,
}

/// The meaning of a setting in a rule.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Id,
    Switch,
    /// When objects are deleted. In Cloud Storage, it is the action, and the age is a `Minimum`.
    Expiry,
    /// When previous versions or snapshots are deleted, if the rule has a setting for that.
    VersionExpiry,
    /// How many previous versions are exempt from the `VersionExpiry`.
    KeptVersions,
    /// The rule applies to objects that have one of these prefixes.
    Prefix,
    /// The rule applies to objects that match one of these values.
    Choice,
    /// A higher value selects fewer objects.
    Minimum,
    /// If it is set, the rule applies only to previous versions.
    PreviousVersions,
    /// Any other restriction.
    Filter,
    Irrelevant,
}

/// Patterns of folded paths within a rule. The first match wins. A block is a value only if its content cannot be read.
const ROLES: [(&str, Role); 12] = [
    ("id name", Role::Id),
    ("status enabled", Role::Switch),
    ("*deletemarker condition*.send* condition*.noage *.defaults", Role::Irrelevant),
    ("*tags.*", Role::Filter),
    (
        "expiration* action actions action*.type *baseblob *baseblob.delete* deleteobjectstransition \
         deleteobjectstransition.condition *deleteobjectstransition.*.maxage deleteobjectstransition.*.date",
        Role::Expiry,
    ),
    ("noncurrentversionexpiration*.newer*", Role::KeptVersions),
    ("noncurrentversionexpiration* *actions.version.delete* *actions.snapshot.delete*", Role::VersionExpiry),
    ("condition*.withstate condition*.numnewerversions condition*noncurrenttime*", Role::PreviousVersions),
    ("*prefix*", Role::Prefix),
    ("condition*.matches* *.blobtypes", Role::Choice),
    ("condition*.age condition*.dayssince* *sizegreaterthan", Role::Minimum),
    ("*filter* tag* objectsize* condition*", Role::Filter),
];

#[derive(Clone, PartialEq, Eq)]
struct ExpiryTerm {
    role: Role,
    /// The last key of its path, which an inline rule shares with one in a resource of its own. A `VersionExpiry` has many
    /// spellings, so it has only the name of Azure's block.
    name: String,
    value: Setting,
}

impl ExpiryTerm {
    fn new(path: &str, value: Setting) -> ExpiryTerm {
        let is_match = |patterns: &str| patterns.split(' ').any(|pattern| matches_glob(pattern, path));
        let listed = ROLES.iter().find(|(patterns, _)| is_match(patterns)).map(|(_, role)| *role);
        let role = if path.is_empty() { Role::Expiry } else { listed.unwrap_or(Role::Irrelevant) };
        let name = match role {
            Role::Prefix => "",
            Role::VersionExpiry => {
                path.split('.').find(|key| matches!(*key, "version" | "snapshot")).unwrap_or("")
            }
            _ => path.rsplit('.').next().unwrap_or(path),
        };
        ExpiryTerm { role, name: name.to_owned(), value }
    }

    fn is_set(&self) -> bool {
        let Some(text) = self.value.visible() else { return true };
        match (self.role, &*self.name) {
            (Role::Expiry, "type") => text == "Delete",
            (Role::PreviousVersions, "withstate") => text == "ARCHIVED",
            // Azure writes no period as -1. There, zero deletes at once.
            (Role::Expiry, name) if name.ends_with("greaterthan") => !matches!(text, "null" | "-1"),
            (Role::VersionExpiry, "version" | "snapshot") => !matches!(text, "null" | "-1"),
            (Role::Prefix, _) => !matches!(text, "null" | ""),
            _ => !matches!(text, "null" | "" | "0"),
        }
    }

    /// Whether it selects no object that `old` does not. Values that cannot be shown are only tested for equality.
    fn is_within(&self, old: &ExpiryTerm) -> bool {
        if (self.role, &self.name) != (old.role, &old.name) || self.value.is_undetermined() {
            return false;
        }

        match (self.role, self.value.visible().zip(old.value.visible())) {
            (Role::Prefix, Some((new, old))) => new.starts_with(old),
            (Role::PreviousVersions, Some((new, old))) if self.name.ends_with("before") => new <= old,
            (Role::Switch | Role::Choice | Role::Filter, _) | (_, None) => self.value == old.value,
            // A value that is no number is a date.
            (_, Some((new, old))) => match (new.parse::<f64>(), old.parse()) {
                (Ok(new), Ok(old)) => new >= old,
                _ => new >= old,
            },
        }
    }

    /// Whether it exempts objects, other than by a list of alternatives.
    fn restricts(&self, version: ObjectVersion) -> bool {
        match self.role {
            Role::Minimum | Role::Filter => true,
            // A status such as `!If [IsProd, Disabled, Enabled]` may have been off, so it covers only itself.
            Role::Switch => self.value.visible().is_none(),
            Role::KeptVersions | Role::PreviousVersions => {
                version == ObjectVersion::Previous && !self.is_state()
            }
            _ => false,
        }
    }

    /// Cloud Storage's action applies to all versions that meet the condition.
    fn may_expire_versions(&self) -> bool {
        self.role == Role::VersionExpiry || (self.role == Role::Expiry && self.name == "type")
    }

    /// Whether it is Cloud Storage's choice between live and archived objects.
    fn is_state(&self) -> bool {
        self.name == "withstate"
    }
}

#[derive(PartialEq, Eq)]
pub struct LifecycleRule {
    terms: Vec<ExpiryTerm>,
    /// Set if text may hide some of its settings. Only the rule at this position on the other side shares them.
    partial_at: Option<usize>,
}

impl LifecycleRule {
    fn new(block: BlockSettings) -> LifecycleRule {
        let terms = block.into_iter().map(|(path, value)| ExpiryTerm::new(&path, value));
        LifecycleRule {
            terms: terms.filter(|term| term.role != Role::Irrelevant).collect(),
            partial_at: None,
        }
    }

    fn terms_of(&self, role: Role) -> impl Iterator<Item = &ExpiryTerm> {
        self.terms.iter().filter(move |term| term.role == role && term.is_set())
    }

    /// When it deletes those objects. Empty if it never does.
    fn expiries(&self, version: ObjectVersion) -> impl Iterator<Item = &ExpiryTerm> {
        let is_disabled = self
            .terms_of(Role::Switch)
            .any(|term| matches!(term.value.visible(), Some("Disabled" | "false")));
        let applies = move |term: &&ExpiryTerm| term.is_set() && self.deletes(term, version);
        self.terms.iter().filter(applies).filter(move |_| !is_disabled)
    }

    /// Whether one of its terms deletes those objects.
    fn deletes(&self, term: &ExpiryTerm, version: ObjectVersion) -> bool {
        let is_live = |term: &ExpiryTerm| term.is_state() && term.value.visible() == Some("LIVE");
        match (term.role, version) {
            (Role::Expiry, ObjectVersion::Current) => {
                self.terms_of(Role::PreviousVersions).all(|term| term.value.visible().is_none())
            }
            (_, ObjectVersion::Previous) => term.may_expire_versions() && !self.terms.iter().any(is_live),
            _ => false,
        }
    }

    /// Whether it is certain to apply to all objects that `new` applies to.
    fn includes(&self, new: &LifecycleRule, version: ObjectVersion) -> bool {
        let has_same_id = self.terms_of(Role::Id).any(|id| new.terms.contains(id));
        if self.partial_at.is_some() && self.partial_at != new.partial_at && !has_same_id {
            return false;
        }

        let mut lists = self.terms_of(Role::Prefix).chain(self.terms_of(Role::Choice));
        let mut restrictions = self.terms.iter().filter(|term| term.is_set() && term.restricts(version));
        lists.all(|old| self.includes_list(old, new))
            && restrictions.all(|old| new.terms.iter().any(|term| term.is_within(old)))
    }

    /// Whether `new` has the list of alternatives that `member` belongs to, and adds none to it.
    fn includes_list(&self, member: &ExpiryTerm, new: &LifecycleRule) -> bool {
        // The provider may compute an unknown prefix beside the configured one, so skip it.
        let is_listed = |term: &&ExpiryTerm| term.name == member.name && term.value != Setting::Unknown;
        let mut listed = new.terms_of(member.role).filter(is_listed).peekable();
        listed.peek().is_some()
            && listed.all(|term| self.terms_of(member.role).any(|old| term.is_within(old)))
    }
}

/// The rules at a dotted path, on one side of a change.
pub fn rules_of(settings: &ResourceSettings, property: &str, side: Side) -> Vec<LifecycleRule> {
    settings.blocks(property, side).into_iter().map(LifecycleRule::new).collect()
}

/// The old and the new rules of one resource.
pub fn changed_rules(settings: &ResourceSettings, property: &str) -> [Vec<LifecycleRule>; 2] {
    let [mut old, mut new] = [Side::Old, Side::New].map(|side| rules_of(settings, property, side));
    if !settings.hides_settings() {
        return [old, new];
    }

    // Text prints only part of an edited rule. If that part does not say what the rule does, assume that it expires objects.
    for (position, (old, new)) in old.iter_mut().zip(&mut new).enumerate() {
        let shown = || old.terms.iter().chain(&new.terms);
        let hidden = |role| ExpiryTerm { role, name: String::new(), value: Setting::Hidden };
        let expiry = (!shown().any(|term| term.role == Role::Expiry)).then(|| hidden(Role::Expiry));
        let of_versions =
            (!shown().any(ExpiryTerm::may_expire_versions)).then(|| hidden(Role::VersionExpiry));
        for rule in [old, new] {
            rule.partial_at = Some(position);
            rule.terms.extend(expiry.iter().chain(&of_versions).cloned());
        }
    }
    [old, new]
}

/// The expiry of a new rule that no old rule covers, preferably one of current objects.
pub fn earlier_expiry(old: &[LifecycleRule], new: &[LifecycleRule]) -> Option<EarlierExpiry> {
    [ObjectVersion::Current, ObjectVersion::Previous].into_iter().find_map(|of| {
        // The warning about previous versions cannot fail a gate. Do not give it for a value that is not known.
        let is_reported = |when: &Setting| of == ObjectVersion::Current || !when.is_undetermined();
        uncovered_expiry(old, new, of).filter(is_reported).map(|when| EarlierExpiry { of, when })
    })
}

/// Prefers a visible one.
fn uncovered_expiry(old: &[LifecycleRule], new: &[LifecycleRule], version: ObjectVersion) -> Option<Setting> {
    let is_covered = |rule: &LifecycleRule, expiry: &ExpiryTerm| {
        old.iter().any(|old| {
            old.expiries(version).any(|earlier| expiry.is_within(earlier)) && old.includes(rule, version)
        })
    };
    let uncovered =
        new.iter().flat_map(|rule| rule.expiries(version).filter(move |each| !is_covered(rule, each)));
    uncovered.map(|expiry| expiry.value.clone()).min()
}

//! Finds what defers data sources until apply, and the values that are unknown because of them.
//!
//! Terraform defers a read if a target of its `depends_on`, or of an enclosing module's, has a pending change. A direct reference to a
//! changing resource has the same effect, so `depends_on` is the cause only if there is none.

use super::claim::{Claim, ClaimKey, DeferralNumber, MAX_SOURCES};
use super::stack::{PositionIndex, StackChanges, StackPosition};
use crate::model::ResourceChange;
use crate::model::address::{is_around, module_of, modules};
use crate::plan::trace::analysis::because::is_read_late;
use crate::plan::trace::{CausalAttribute, is_change};
use crate::schema::{Action, Because, EditSource, EditSourceKind, PlanCause, PlanCauseKind};
use std::collections::BTreeMap;

const MAX_PENDING: usize = 20;

/// The deferral behind an unknown value.
pub struct DeferralLink {
    number: DeferralNumber,
    is_inferred: bool,
}

#[derive(Default)]
pub struct Deferrals {
    /// The causes, without the resources that they force.
    all: Vec<PlanCause>,
    /// The deferral of each data source, by address.
    by_read: BTreeMap<String, DeferralNumber>,
    /// The deferrals of the data sources in each module instance.
    by_module: BTreeMap<String, Vec<DeferralNumber>>,
}

impl Deferrals {
    /// Groups a stack's deferred data sources by the reason for their deferral.
    pub fn new(stack: &StackChanges) -> Deferrals {
        let mut deferrals = Deferrals::default();
        let reads: Vec<StackPosition> = stack.with_action(Action::Read).collect();
        if reads.is_empty() {
            return deferrals;
        }

        let mut changing = PositionIndex::new();
        for at in stack.positions() {
            if is_change(stack.action(at)) || stack.action(at) == Action::Create {
                changing.entry(stack.change(at).name.clone()).or_default().push(at);
            }
        }

        let mut by_key = BTreeMap::new();
        for at in reads {
            // Skip a read whose cascade starts at a resource that is not a data source. That resource
            // supplies an unknown argument, and is the cause.
            let root = stack.plan.roots[stack.order[at]];
            if stack.plan.happens(root) != Action::Read {
                continue;
            }
            let Some(Deferral { key, cause }) = Deferral::of(&stack.plan.changes()[root], &changing) else {
                continue;
            };

            let number = *by_key.entry(key).or_insert(deferrals.all.len());
            if number == deferrals.all.len() {
                deferrals.all.push(PlanCause { sources: Vec::new(), ..cause.clone() });
            }
            let merged = &mut deferrals.all[number];
            merged.reads.push(at.0);
            for source in cause.sources {
                if merged.sources.len() < MAX_SOURCES && !merged.sources.contains(&source) {
                    merged.sources.push(source);
                }
            }
        }

        deferrals.index_reads(stack);
        deferrals
    }

    /// Fills `by_read` and `by_module`.
    fn index_reads(&mut self, stack: &StackChanges) {
        for (number, cause) in (0..).map(DeferralNumber).zip(&self.all) {
            let reads = || cause.reads.iter().map(|at| stack.change(StackPosition(*at)));
            // If none of these data sources waits for a dependency, they have unknown arguments, and wait in
            // any case. Do not attribute other changes to such a deferral.
            if !reads().any(is_read_late) {
                continue;
            }

            for read in reads() {
                self.by_read.insert(read.address.clone(), number);
                if !cause.sources.is_empty() {
                    let numbers = self.by_module.entry(module_of(&read.address)).or_default();
                    if numbers.last() != Some(&number) {
                        numbers.push(number);
                    }
                }
            }
        }
    }

    /// The deferral behind one reason for a change. Local values and plan text hide the reference,
    /// so a value without a source is attributed to the only deferral in the nearest enclosing module that has one.
    pub fn behind(
        &self,
        stack: &StackChanges,
        at: StackPosition,
        reason: &Because,
        attribute: Option<&CausalAttribute>,
    ) -> Option<DeferralLink> {
        if let Some(address) = &reason.of {
            let number = *self.by_read.get(address)?;
            // If the data source waits for an unknown argument instead of a dependency, mark the link as
            // inferred: a local value hides why that argument is unknown.
            return Some(DeferralLink {
                number,
                is_inferred: !is_read_late(stack.change(stack.find(address)?)),
            });
        }

        let attribute = attribute?;
        if !attribute.is_unknown() || reason.event.is_some() || self.by_module.is_empty() {
            return None;
        }

        let change = stack.change(at);
        let property = attribute.difference.property();
        let is_untraced = match &change.written {
            Some(written) if written.properties.contains(&property) => {
                change.open_references.contains(&property)
            }
            // The plan's configuration omits dynamic blocks, so a forcing value nested in a property that it
            // lacks may still refer to the data source.
            Some(_) => attribute.difference.forces_replace && attribute.path().0.len() > 1,
            None => attribute.difference.forces_replace || stack.action(at) == Action::Update,
        };

        let mut around = modules(&change.address);
        // Without the configuration, nothing suggests that a module is given the root module's data sources.
        // So for a resource inside a module, leave the root module out.
        if change.written.is_none() && around.len() > 1 {
            around.remove(0);
        }
        let nearest = around.iter().rev().find_map(|module| self.by_module.get(module))?;
        let [number] = nearest[..] else { return None };
        let mut reads = self.all[number.0].reads.iter().map(|read| stack.change(StackPosition(*read)));
        let may_be_source =
            is_untraced && reads.any(|read| stack.plan.may_supply(read, stack.order[at], attribute.path()));
        may_be_source.then_some(DeferralLink { number, is_inferred: true })
    }

    pub fn claims<'l>(
        &self,
        stack: &StackChanges,
        links_of: impl Fn(StackPosition) -> &'l [DeferralLink],
    ) -> Vec<Claim> {
        let mut is_described = vec![false; self.all.len()];
        let mut claims = Vec::new();
        for at in stack.positions() {
            for DeferralLink { number, is_inferred } in links_of(at) {
                let mut claim = Claim::new(at, PlanCauseKind::DeferredRead);
                let cause = &self.all[number.0];
                // Copy the whole cause, with its lists, only into its first claim. Merging takes them from
                // there.
                if !is_described[number.0] {
                    is_described[number.0] = true;
                    claim.cause = PlanCause { forces: claim.cause.forces, ..cause.clone() };
                }
                claim.cause.sources.clone_from(&cause.sources);
                claim.cause.probable = cause.probable || *is_inferred;
                claim.keys.push(ClaimKey::Deferral(*number));
                claims.push(claim);
            }
        }
        claims
    }
}

/// Equal for the data sources of one cause.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum DeferralKey {
    DependsOn(EditSource),
    Pending(Vec<u32>),
}

/// The cause of one deferred data source read.
struct Deferral {
    key: DeferralKey,
    /// Its sources are the `depends_on` arguments to remove. It has none if that would not help.
    cause: PlanCause,
}

impl Deferral {
    fn of(read: &ResourceChange, changing: &PositionIndex) -> Option<Deferral> {
        let argument = |block: &str| EditSource::new(EditSourceKind::Argument, block, "depends_on");
        let Some(written) = &read.written else {
            // Plan text does not show `depends_on`, so name its likeliest place: the outermost module call,
            // or else the data source itself.
            let block = modules(&read.name).into_iter().nth(1).unwrap_or_else(|| read.name.clone());
            return Some(Deferral::new(vec![argument(&block)], Vec::new()));
        };
        let referenced = pending(&written.awaited, changing);
        if !referenced.is_empty() {
            return is_read_late(read).then(|| Deferral::new(Vec::new(), referenced));
        }
        let active: Vec<_> =
            written.depends_on.iter().filter(|each| !pending(&each.targets, changing).is_empty()).collect();
        let sources = match (active.iter().find(|each| !each.is_editable), &written.external_module) {
            (Some(_), Some(module)) => vec![EditSource::new(EditSourceKind::Module, module, "")],
            _ => active.iter().map(|each| argument(&each.block)).collect(),
        };
        Some(Deferral::new(sources, pending(&active.first()?.targets, changing)))
    }

    fn new(sources: Vec<EditSource>, pending: Vec<u32>) -> Deferral {
        let key = match sources.first() {
            Some(source) => DeferralKey::DependsOn(source.clone()),
            None => DeferralKey::Pending(pending.clone()),
        };
        let (kind, probable) = (PlanCauseKind::DeferredRead, pending.is_empty());
        Deferral { key, cause: PlanCause { kind, sources, probable, pending, ..PlanCause::default() } }
    }
}

/// The positions of the changes at or inside some addresses.
fn pending(targets: &[String], changing: &PositionIndex) -> Vec<u32> {
    let within = |target: &String| {
        let exact = changing.get(target).into_iter();
        let inner = changing.range(format!("{target}.")..).take_while(|(name, _)| is_around(target, name));
        exact.chain(inner.map(|(_, all)| all)).flatten().take(MAX_PENDING).map(|at| at.0).collect::<Vec<_>>()
    };
    let mut found = Vec::new();
    for at in targets.iter().flat_map(within) {
        if found.len() < MAX_PENDING && !found.contains(&at) {
            found.push(at);
        }
    }
    found
}

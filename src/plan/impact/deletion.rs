//! Determines what happens to the data of a destroyed resource. Only prior settings count: a safeguard that the same plan enables
//! comes too late.

use super::attributes::{ResourceSettings, Setting};
use crate::model::{ResourceChange, Truth};
use crate::providers::quirks::TOOLS;
use crate::providers::stateful::{Category, Disposal, Guard, NameReuse, ResourceType, SettingTest};
use crate::schema::{Action, Ending, HoldsData, ReplaceOrder, Stake, StakeCaveat};
use std::cmp::Reverse;
use std::sync::LazyLock;

const SECONDS_PER_DAY: u32 = 86_400;

const WORST_CASE: &str = "This is the worst case: the input does not show all backup and protection settings";

const UNSEEN_PROVIDER: &str = "This is the worst case: the input does not show the provider's safeguards";

const UNCONFIRMED_PROTECTION: &str =
    "`protect` stops this only if it is already deployed, and Pulumi runs without `--ignore-protect`";

static DELETED: LazyLock<Disposal> = LazyLock::new(Disposal::default);

/// `reuses_name` tells whether a new object takes over the old one's name.
pub fn deletion_stake(
    resource_type: &ResourceType,
    category: &'static Category,
    settings: &ResourceSettings,
    reuses_name: impl Fn(&NameReuse) -> Truth,
) -> Stake {
    let behavior = category
        .endings
        .iter()
        .find(|behavior| !resource_type.is_native && resource_type.is_one_of(&behavior.of));
    let default = behavior.map_or(&*DELETED, |behavior| &behavior.default);
    let type_guards = behavior.map_or(&[][..], |behavior| &behavior.guards);
    let (matched, possible) = match_guards(resource_type, type_guards, default, settings);

    let severity =
        |disposal: &Disposal| (disposal.ending, disposal.holds_data.unwrap_or(category.holds_data));
    let may_have_backup = possible
        .iter()
        .chain([&matched])
        .any(|each| matches!(each.ending, Ending::Copy | Ending::Recoverable));
    // A setting that plan text lacks may be null, or just missing from this copy of the text. If the data
    // could be spared, present a loss as an assumption.
    let may_be_spared = settings.change.has_elided_values()
        && possible.iter().chain([&matched]).any(|each| each.ending != Ending::Deleted);
    let worst = possible
        .into_iter()
        .fold(matched, |worst, next| if severity(next) > severity(worst) { next } else { worst });
    let holds_data = worst.holds_data.unwrap_or(category.holds_data);

    let mut ending = worst.ending;
    let mut note = worst.note.clone();
    let is_deleted_by_default = ending == Ending::Deleted && std::ptr::eq(worst, default);
    if let Some(reuse) = behavior.and_then(|behavior| behavior.same_name.as_ref())
        && (ending == Ending::Recoverable || is_deleted_by_default)
    {
        let needed = if reuse.ending > Some(ending) { Truth::Maybe } else { Truth::Yes };
        if reuses_name(reuse) >= needed {
            // If reusing the name changes the ending, drop the note, which describes the old ending.
            let kept_note = if reuse.ending.is_some() { None } else { note };
            note = Some(with_sentence(kept_note, &reuse.note));
            ending = reuse.ending.unwrap_or(ending);
        }
    }
    if ending == Ending::Refused
        && let Some(outcome) = failed_cleanup(settings.change)
    {
        ending = Ending::Copy;
        note = Some(outcome.to_owned());
    }

    let is_assumed =
        settings.have_unknown_defaults() || ((may_have_backup || may_be_spared) && note.is_none());
    let depends_on_provider = |guard: &Guard| {
        std::ptr::eq(&raw const guard.then, worst)
            && guard.r#if.iter().any(|test| test.setting.starts_with("provider."))
    };
    if !settings.has_provider_configuration() && type_guards.iter().any(depends_on_provider) {
        note = Some(with_sentence(note, UNSEEN_PROVIDER));
    } else if is_assumed && ending == Ending::Deleted && holds_data == HoldsData::Surely {
        note = Some(with_sentence(note, WORST_CASE));
    }
    if ending == Ending::Deleted && settings.change.pulumi.has_unconfirmed_protection {
        note = Some(with_sentence(note, UNCONFIRMED_PROTECTION));
    }

    let snapshot = worst.snapshot_from.as_ref().and_then(|name| settings.prior(name).pop());
    let is_data_assumed = worst.lost.is_some() && !std::ptr::eq(worst, matched);
    Stake {
        caveat: is_data_assumed.then_some(StakeCaveat::Assumed),
        holds_data,
        lost: lost_data(worst, resource_type, settings).unwrap_or(&category.lost),
        days: if ending == Ending::Recoverable { recovery_days(worst, settings) } else { None },
        note,
        snapshot: snapshot.as_ref().and_then(Setting::visible).map(str::to_owned),
        ..category.stake(ending)
    }
}

/// Describes the lost data, except a part that is known to be kept. `None` selects the category's text.
fn lost_data(
    disposal: &'static Disposal,
    resource_type: &ResourceType,
    settings: &ResourceSettings,
) -> Option<&'static str> {
    if let Some(smaller) = &disposal.smaller_loss
        && evaluate(&smaller.r#if, &smaller.except, resource_type, settings, Truth::Maybe) == Truth::Yes
    {
        return Some(&smaller.lost);
    }
    disposal.lost.as_deref()
}

fn with_sentence(note: Option<String>, sentence: &str) -> String {
    match note {
        Some(note) => format!("{note}. {sentence}"),
        None => sentence.to_owned(),
    }
}

/// Returns the disposal of the first guard that holds, or else `default`, and the disposals of the
/// earlier guards that may hold.
fn match_guards(
    resource_type: &ResourceType,
    type_guards: &'static [Guard],
    default: &'static Disposal,
    settings: &ResourceSettings,
) -> (&'static Disposal, Vec<&'static Disposal>) {
    // A general guard that spares the data may belong to another type, so evaluate it only if the input shows
    // one of its settings. Always evaluate a guard that ends in deletion.
    let can_apply = |guard: &&Guard| {
        guard.then.ending == Ending::Deleted || guard.r#if.iter().any(|test| settings.shows(&test.setting))
    };
    // If its setting is missing, a general guard does not hold, because most types lack that setting. A guard
    // of this type may still hold.
    let general = settings.general_guards().filter(can_apply).map(|guard| (guard, Truth::No));
    let specific = type_guards.iter().map(|guard| (guard, Truth::Maybe));

    let mut possible = Vec::new();
    for (guard, if_absent) in general.chain(specific) {
        match evaluate(&guard.r#if, &guard.except, resource_type, settings, if_absent) {
            Truth::No => {}
            Truth::Maybe => possible.push(&guard.then),
            Truth::Yes => return (&guard.then, possible),
        }
    }

    // A tool that only borrows this type's name may not share its default ending. Count deletion as possible,
    // unless the type has guards and the shown settings decide all of them.
    if settings.change.tool.borrows_types && (type_guards.is_empty() || !possible.is_empty()) {
        possible.push(&*DELETED);
    }
    (default, possible)
}

/// Returns the data that a deletion takes with it although another object stores it, such as the disks of an instance group.
pub fn indirect_stake(resource_type: &ResourceType, settings: &ResourceSettings) -> Option<Stake> {
    let is_spared = |guard: &Guard| {
        matches!(guard.then.ending, Ending::Kept | Ending::Refused)
            && evaluate(&guard.r#if, &guard.except, resource_type, settings, Truth::No) == Truth::Yes
    };
    if settings.general_guards().any(is_spared) {
        return None;
    }

    let stakes = resource_type.deletions.iter().filter_map(|(category, deletion)| {
        let holds = evaluate(&deletion.r#if, &deletion.except, resource_type, settings, Truth::No);
        // If it is uncertain that any data exists, the warning cannot fail a gate. Give it only if its
        // condition surely holds.
        let needed = if deletion.holds_data == Some(HoldsData::Perhaps) { Truth::Yes } else { Truth::Maybe };
        (holds >= needed).then(|| Stake {
            holds_data: deletion.holds_data.unwrap_or(category.holds_data),
            lost: &deletion.lost,
            caveat: (holds == Truth::Maybe).then_some(StakeCaveat::Assumed),
            note: (holds == Truth::Maybe).then(|| WORST_CASE.to_owned()),
            ..category.stake(Ending::Deleted)
        })
    });
    gravest(stakes)
}

/// Returns the first of the stakes that most surely involve data.
pub fn gravest(stakes: impl Iterator<Item = Stake>) -> Option<Stake> {
    stakes.min_by_key(|stake| Reverse(stake.holds_data))
}

/// Describes a refused deletion that comes too late to fail the update.
fn failed_cleanup(change: &ResourceChange) -> Option<&'static str> {
    TOOLS.get(change.tool.info.id).filter(|tool| tool.deletes_during_cleanup)?;
    let stated = change.stated.as_ref().filter(|stated| stated.order != Some(ReplaceOrder::DeleteFirst))?;
    Some(if stated.action == Action::Replace {
        "Deletion protection keeps the old resource, but does not stop the update: references switch to the replacement, and the data is not copied"
    } else {
        "Deletion protection keeps the resource, but does not stop an update from removing it from the stack"
    })
}

/// Whether all `required` tests pass and no `excepted` test does. A test of an absent setting yields `if_absent`.
pub fn evaluate(
    required: &[SettingTest],
    excepted: &[SettingTest],
    resource_type: &ResourceType,
    settings: &ResourceSettings,
    if_absent: Truth,
) -> Truth {
    let run = |test: &SettingTest| evaluate_test(test, resource_type, settings, if_absent);
    let holds = required.iter().map(run).min().unwrap_or(Truth::Yes);
    if holds == Truth::No {
        return Truth::No;
    }

    match excepted.iter().map(run).max() {
        Some(Truth::Yes) => Truth::No,
        Some(Truth::Maybe) => Truth::Maybe,
        _ => holds,
    }
}

fn evaluate_test(
    test: &SettingTest,
    resource_type: &ResourceType,
    settings: &ResourceSettings,
    if_absent: Truth,
) -> Truth {
    if test.of.as_ref().is_some_and(|types| !resource_type.is_one_of(types)) {
        return Truth::No;
    }
    if test.in_block && settings.lacks_block_of(&test.setting) {
        return Truth::No;
    }

    let is_set = |text: &str| !["", "null", "0"].contains(&text);
    let results = settings.prior(&test.setting).into_iter().map(|value| match (value, &test.is) {
        (value, _) if test.above.is_some() => {
            value.visible().map_or(Truth::Maybe, |text| (text.parse().ok() > test.above).into())
        }
        (Setting::Visible(text), Some(expected)) => (text == *expected).into(),
        (Setting::Visible(text) | Setting::Sensitive(text), None) => is_set(&text).into(),
        // An expression that starts with literal text, such as `"arn:${Primary}"`, cannot
        // be empty, so it is set.
        (Setting::Expression(json), None) if !json.trim_start_matches('"').starts_with(['$', '{']) => {
            Truth::Yes
        }
        _ => Truth::Maybe,
    });

    let in_hidden_block = settings.may_hide_block_of(&test.setting).then_some(Truth::Maybe);
    results.chain(in_hidden_block).max().unwrap_or(if_absent)
}

fn recovery_days(disposal: &Disposal, settings: &ResourceSettings) -> Option<u32> {
    let Some(name) = &disposal.days_from else { return disposal.days };
    let Some(value) = settings.prior(name).pop() else {
        // If the input may hide the setting, state no period: it may be shorter than the default.
        return if settings.have_unknown_defaults() { None } else { disposal.days };
    };

    let unit = if name.contains("duration") { SECONDS_PER_DAY } else { 1 };
    let amount = value.visible()?.split(['.', 's']).next()?.parse::<u32>();
    amount.map(|amount| amount / unit).ok().or(disposal.days)
}

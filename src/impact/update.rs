//! Detects in-place updates that delete data, such as a shorter retention period or a removed inline child.

use super::attributes::{ResourceSettings, Setting};
use super::ddl;
use super::facts::{Category, LossTrigger, LossyUpdate};
use crate::schema::{Ending, HoldsData, Stake};
use json_diff::sort::Order;

const WORST_CASE: &str = "That is the worst case: the setting is sensitive or known only after apply";

pub fn update_stake(
    category: &'static Category,
    update: &'static LossyUpdate,
    settings: &ResourceSettings,
) -> Option<Stake> {
    let (mut old, mut new) = (settings.prior(&update.property), settings.planned(&update.property));
    old.order();
    new.order();

    let is_unchanged =
        old == new && (!old.contains(&Setting::Unknown) || settings.is_stated_unchanged(&update.property));
    let is_prevented = |name: &String| settings.planned(name).iter().any(|value| is_on(value) == Some(true));
    if is_unchanged || update.unless.as_ref().is_some_and(is_prevented) {
        return None;
    }

    for values in [&mut old, &mut new] {
        values.retain(|value| value.visible() != Some("null"));
    }

    let is_hidden = old.iter().chain(&new).any(|value| value.visible().is_none());
    let mut added = new.iter().filter(|value| old.binary_search(value).is_err());
    // Whether a backup setting is on, if that is known.
    let is_enabled = |values: &[Setting]| match values {
        [] => Some(update.default > Some(0)),
        values => values.iter().try_fold(false, |any, value| Some(is_on(value)? || any)),
    };
    let is_loss = match &update.when {
        // A warning that cannot fail a gate needs evidence.
        _ if is_hidden && update.holds_data == Some(HoldsData::Perhaps) => false,
        LossTrigger::Disabled => is_enabled(&old) != Some(false) && is_enabled(&new) != Some(true),
        LossTrigger::Removed | LossTrigger::RemovedUnlessRenamed if old.is_empty() => false,
        LossTrigger::Added | LossTrigger::DropStatement if new.is_empty() => false,
        _ if is_hidden => true,
        LossTrigger::Changed => true,
        LossTrigger::Shortened => is_shortened(update, settings, &old, &new),
        LossTrigger::RemovedUnlessRenamed if old.len() == new.len() => false,
        LossTrigger::Removed | LossTrigger::RemovedUnlessRenamed => {
            old.iter().any(|child| new.binary_search(child).is_err())
        }
        LossTrigger::Added => added.any(|value| is_on(value) == Some(true)),
        LossTrigger::DropStatement => added.filter_map(Setting::visible).any(ddl::deletes_data),
    };

    is_loss.then(|| Stake {
        holds_data: update.holds_data.unwrap_or(category.holds_data),
        lost: update.lost.as_ref().unwrap_or(&category.lost),
        note: is_hidden.then(|| WORST_CASE.to_owned()),
        ..category.stake(Ending::Deleted)
    })
}

fn is_on(value: &Setting) -> Option<bool> {
    let text = value.visible()?.to_ascii_lowercase();
    Some(!["", "null", "0", "false", "pt0s"].contains(&text.as_str()) && !text.ends_with("disabled"))
}

/// Compares the periods of repeated rules in ascending order, because a plan does not say which old rule became which new one.
fn is_shortened(update: &LossyUpdate, settings: &ResourceSettings, old: &[Setting], new: &[Setting]) -> bool {
    let default = update.default.map_or(f64::INFINITY, f64::from);
    let count = old.len().max(new.len()).max(1);
    let periods = |values: &[Setting], keeps_zero: bool, inherited: Option<Vec<Setting>>| {
        let unset = inherited.and_then(|values| period(values.first()?)).unwrap_or(default);
        let stated = values.iter().filter_map(period).filter(|period| *period != 0.0 || keeps_zero);
        let mut periods: Vec<f64> = stated.chain(std::iter::repeat(unset)).take(count).collect();
        periods.order_by(f64::total_cmp);
        periods
    };
    let fallback = update.default_from.as_deref();
    // Zero means unlimited without a default. With one it is either literal or the default, so assume the worst.
    let old = periods(old, false, fallback.map(|name| settings.prior(name)));
    let new = periods(new, update.default.is_some(), fallback.map(|name| settings.planned(name)));
    new.iter().zip(&old).any(|(new, old)| new < old)
}

/// Parses a retention period: a number, seconds such as `600s`, or an ISO 8601 period such as `P4W`, in days. A negative one is unlimited.
fn period(value: &Setting) -> Option<f64> {
    const DAYS: [(char, f64); 4] = [('D', 1.0), ('W', 7.0), ('M', 30.0), ('Y', 365.0)];
    let text = value.visible()?;
    let in_days =
        DAYS.iter().find_map(|(unit, days)| Some((text.strip_prefix('P')?.strip_suffix(*unit)?, *days)));
    let (amount, factor) = in_days.unwrap_or((text.trim_end_matches('s'), 1.0));
    let period = amount.parse::<f64>().ok()? * factor;
    Some(if period < 0.0 { f64::INFINITY } else { period })
}

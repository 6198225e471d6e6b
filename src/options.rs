//! Options as JSON → [`Options`].

use crate::input::cursor::Cursor;
use crate::schema::{FieldAction, LimitOptions, OldIs, Options, Override, ThreeWayPolicy};
use json_diff::json::{self, Limits};
use json_diff::kinds::Dialect;

/// The options that a text has, whose names and types the package has checked: what is no option counts as none.
pub fn read_options(text: Vec<u8>) -> Options {
    let Ok(document) = json::read(text, Limits::default()) else { return Options::default() };
    let given = Cursor::root(&document);
    let is = |name: &str, word: &str| given.text_of(name).as_deref() == Some(word);
    let limit = |name: &str| given.get("limits")?.get(name)?.json().parse().ok();
    Options {
        r#type: given.text_of("type"),
        old_is: if is("oldIs", "state") { OldIs::State } else { OldIs::Inputs },
        dialect: if is("dialect", "pulumi") { Dialect::Pulumi } else { Dialect::Json },
        ignore_changes: given.texts("ignoreChanges"),
        replace_on_changes: given.texts("replaceOnChanges"),
        delete_before_replace: given.get("deleteBeforeReplace").map(Cursor::is_true),
        three_way_policy: if is("threeWayPolicy", "earlier") {
            ThreeWayPolicy::Earlier
        } else {
            ThreeWayPolicy::Latest
        },
        overrides: given.elements_of("overrides").filter_map(by_user).collect(),
        // `"*"` is all of them, as without a mask.
        update_mask: given
            .get("updateMask")
            .filter(|mask| mask.text().is_none())
            .map(|_| given.texts("updateMask")),
        excluded_from_update: given.texts("excludedFromUpdate"),
        reveal: given.texts("reveal"),
        limits: LimitOptions { depth: limit("depth"), bytes: limit("bytes") },
    }
}

fn by_user(given: Cursor) -> Option<Override> {
    let action = given.text_of("action")?;
    let action = FieldAction::ALL.iter().find(|known| known.as_str() == action)?;
    Some(Override { path: given.text_of("path")?, action: *action, reason: given.text_of("reason")? })
}

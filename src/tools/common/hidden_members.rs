//! Keeps a tool's pairing of list elements that its text prints only in part.
//!
//! Two elements that exchange their visible values look reordered, although their hidden members stay in place. Both sides of each
//! element therefore get a member that stands for the hidden ones. No normalizer can then equate it with any other element.

use json_diff::diff::HIDDEN_MEMBERS;

/// Adds that member to the object at the end of `json`, which may be encoded as a string.
pub fn add_hidden_members(json: &mut String, position: usize) {
    let (closer, quote) = if json.ends_with('"') { ("}\"", "\\\"") } else { ("}", "\"") };
    let Some(open) = json.strip_suffix(closer) else { return };

    let comma = if open.ends_with('{') { "" } else { "," };
    let member = format!("{comma}{quote}{HIDDEN_MEMBERS}{quote}:{quote}(unchanged {position}){quote}");
    json.insert_str(open.len(), &member);
}

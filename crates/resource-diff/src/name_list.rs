//! Lists names in a message.

/// The most names to list. The rest are counted.
const NAMES_LISTED: usize = 8;

/// Formats the first few names for a message, each in backticks.
pub fn listed<'n>(names: impl Iterator<Item = &'n str>, separator: &str) -> String {
    let mut list = String::new();
    let mut more = 0;
    for (index, name) in names.enumerate() {
        if index < NAMES_LISTED {
            for part in [if index == 0 { "" } else { separator }, "`", name, "`"] {
                list.push_str(part);
            }
        } else {
            more += 1;
        }
    }
    if more == 0 { list } else { format!("{list} and {more} more") }
}

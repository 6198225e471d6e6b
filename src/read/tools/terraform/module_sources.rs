//! Finds the modules that a configuration calls more than once, by resolving each local source.
//!
//! If the root calls `./modules/web` and `./modules/app`, and that one calls `../web`, both calls of `web`
//! have the location `modules/web`.

use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;

#[derive(Default)]
pub struct ModuleSources {
    seen: BTreeSet<String>,
    repeated: BTreeSet<String>,
}

impl ModuleSources {
    /// Reads the calls of the root module and of its descendants, down to `depth` levels.
    pub fn new(root: Cursor, depth: u32) -> ModuleSources {
        let mut sources = ModuleSources::default();
        sources.add_calls(root, "", depth);
        sources
    }

    pub fn is_repeated(&self, location: &str) -> bool {
        self.repeated.contains(location)
    }

    fn add_calls(&mut self, module: Cursor, directory: &str, depth: u32) {
        let Some(depth) = depth.checked_sub(1) else { return };
        for (name, call) in module.members_of("module_calls") {
            let location = called_location(directory, &name, call);
            if let Some(inner) = call.get("module") {
                self.add_calls(inner, &location, depth);
            }
            if !self.seen.insert(location.clone()) {
                self.repeated.insert(location);
            }
        }
    }
}

/// Whether a module's `source` is a directory that the user can edit.
pub fn is_local_source(source: &str) -> bool {
    source.starts_with(['.', '/'])
}

/// A called module's path from the root module, or its remote address. `directory` is the caller's.
pub fn called_location(directory: &str, name: &str, call: Cursor) -> String {
    match call.text_of("source") {
        Some(source) if is_local_source(&source) => joined(directory, &source),
        Some(address) => address,
        None => joined(directory, name),
    }
}

fn joined(directory: &str, path: &str) -> String {
    let whole = if path.starts_with('/') || directory.is_empty() {
        path.to_owned()
    } else {
        format!("{directory}/{path}")
    };
    let root = if whole.starts_with('/') { "/" } else { "" };

    let mut parts: Vec<&str> = Vec::new();
    for part in whole.split(['/', '\\']) {
        let leaves_parent = part == ".." && parts.last().is_some_and(|last| *last != "..");
        if leaves_parent {
            parts.pop();
        } else if !matches!(part, "" | ".") {
            parts.push(part);
        }
    }
    format!("{root}{}", parts.join("/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spellings_of_one_directory() {
        assert_eq!(joined("", "./modules/web/"), "modules/web");
        assert_eq!(joined("modules/app", "../web"), "modules/web");
        assert_eq!(joined("../app", "../../shared/./web"), "../../shared/web");
        assert_eq!(joined("", ".\\modules\\web"), "modules/web");
        assert_eq!(joined("modules/app", "/srv/web/"), "/srv/web");
        assert_eq!(joined("/srv/app", "../web"), "/srv/web");
    }
}

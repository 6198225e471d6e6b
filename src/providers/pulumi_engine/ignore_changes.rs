//! Implements `ignoreChanges` by resetting paths to their old values (upstream: `PropertyPath.Reset`).

use super::property::{Property, PropertyMap};
use json_diff::path::{Path, PathSyntax, Step};

/// Resets each path to its old value. Also returns the paths that could not be fully reset, because that would resize a
/// list or create a parent. Unparsable paths are skipped.
pub fn ignore_changes(old: &PropertyMap, new: &PropertyMap, paths: &[String]) -> (PropertyMap, Vec<String>) {
    let (old, mut new) = (Property::Map(old.clone()), Property::Map(new.clone()));
    let mut invalid = Vec::new();
    for text in paths {
        let Ok(path) = Path::parse(text, PathSyntax::Engine) else { continue };
        if !reset(&path, &old, &mut new) {
            invalid.push(text.clone());
        }
    }
    let Property::Map(new) = new else { unreachable!("a path leads into the properties") };
    (new, invalid)
}

/// Copies the old value at a path into `new`. Returns false if the path does not resolve on both sides; earlier writes
/// are not rolled back.
pub fn reset(path: &Path, old: &Property, new: &mut Property) -> bool {
    reset_steps(&path.0, old, new, Secrecy::default())
}

/// Which sides are in a secret.
#[derive(Clone, Copy, Default)]
struct Secrecy {
    old: bool,
    new: bool,
}

impl Secrecy {
    /// Copies an old value, preserving its secrecy.
    fn carried(self, value: &Property) -> Property {
        match value {
            // Avoid wrapping a secret twice.
            Property::Secret(_) => value.clone(),
            value if self.old && !self.new => Property::Secret(Box::new(value.clone())),
            value => value.clone(),
        }
    }
}

fn reset_steps(steps: &[Step], old: &Property, new: &mut Property, secrecy: Secrecy) -> bool {
    match (old, new) {
        (Property::Secret(old), new) => reset_steps(steps, old, new, Secrecy { old: true, ..secrecy }),
        (old, Property::Secret(new)) => reset_steps(steps, old, new, Secrecy { new: true, ..secrecy }),
        (old, new) => match steps {
            [Step::Index(index), rest @ ..] => match usize::try_from(*index) {
                Ok(index) => reset_index(index, rest, old, new, secrecy),
                Err(_) => false,
            },
            [Step::Any | Step::AnyElement, rest @ ..] => reset_all(rest, old, new, secrecy),
            [Step::Key(key), rest @ ..] => reset_key(key, rest, old, new, secrecy),
            [] | [Step::Match(_) | Step::KeyLike(_), ..] => false,
        },
    }
}

fn reset_index(index: usize, rest: &[Step], old: &Property, new: &mut Property, secrecy: Secrecy) -> bool {
    match (old, new) {
        (Property::List(old), Property::List(new)) => match (old.get(index), new.get_mut(index)) {
            (Some(old), Some(new)) if rest.is_empty() => {
                *new = secrecy.carried(old);
                true
            }
            (Some(old), Some(new)) => reset_steps(rest, old, new, secrecy),
            // Neither list has this index. The path is then valid only if the index is its last step.
            (None, None) => rest.is_empty(),
            _ => false,
        },
        (Property::List(_), _) | (_, Property::List(_)) => false,
        _ => true,
    }
}

fn reset_key(key: &str, rest: &[Step], old: &Property, new: &mut Property, secrecy: Secrecy) -> bool {
    let is_map = |value: &Property| matches!(value, Property::Map(_));
    let old_value = match old {
        Property::Map(old) => old.get(key),
        _ => None,
    };
    match new {
        Property::Map(new) if rest.is_empty() => {
            match old_value {
                Some(old) => new.insert(key.to_owned(), secrecy.carried(old)),
                None => new.remove(key),
            }
            true
        }
        Property::Map(new) if is_map(old) => match (old_value, new.get_mut(key)) {
            (Some(_), None) => false,
            (None, None) => true,
            (old_value, Some(new)) => reset_steps(rest, old_value.unwrap_or(&Property::Null), new, secrecy),
        },
        _ if rest.is_empty() => old_value.is_none(),
        new => !is_map(old) && !is_map(new),
    }
}

/// Handles a wildcard step: copies the old value at `rest` into each child of `new`. Returns whether the path
/// is valid for these values.
fn reset_all(rest: &[Step], old: &Property, new: &mut Property, secrecy: Secrecy) -> bool {
    match (old, new) {
        (Property::Map(old), Property::Map(new)) if rest.is_empty() => {
            *new = old.iter().map(|(key, value)| (key.to_owned(), secrecy.carried(value))).collect();
            true
        }
        (Property::Map(old), Property::Map(new)) => old.iter().all(|(key, old)| {
            let new = new.get_mut(key);
            new.is_some_and(|new| reset_steps(rest, old, new, secrecy))
        }),
        (Property::List(old), Property::List(new)) => {
            for (old, new) in old.iter().zip(new.iter_mut()) {
                if rest.is_empty() {
                    *new = secrecy.carried(old);
                } else if !reset_steps(rest, old, new, secrecy) {
                    return false;
                }
            }
            old.len() == new.len()
        }
        // The old value is not a container of the same kind, so there is nothing to copy. The path is then
        // valid only if the wildcard is its last step.
        (_, Property::Map(_) | Property::List(_)) => rest.is_empty(),
        _ => false,
    }
}

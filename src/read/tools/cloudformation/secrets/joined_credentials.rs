//! Finds the credentials that a string reveals only when its parts are joined.
//!
//! ```text
//! {"${Join}": ["postgres://app:", {"${FindInMap(Sites, Stage)}": {"live": "plum-4711"}}, "@db/shop"]}
//! ```
//!
//! Later stages search each part alone, and no part shows that `plum-4711` is a password. So the parts are
//! joined here, with one word for each call. If that word is a credential, so is each result of the call.

use super::masks::credentials_of;
use crate::read::tools::cloudformation::values::value::{Expr, Label};
use crate::secrets::{NameKind, credentials, first_word, is_distinctive};
use std::ops::Range;

/// Stands for a part whose value is unknown.
const MARKER: &str = "unknown0value";

/// Returns only distinctive ones, because the caller has their copies redacted in the whole report.
pub fn joined_credentials(value: &Expr) -> Vec<Expr> {
    let mut found = Vec::new();
    value.visit(&mut |inner| {
        if let Expr::Concat(parts) = inner
            && parts.iter().any(|part| !alternatives(part).is_empty())
        {
            add_credentials(parts, &mut found);
        }
    });

    // Keep only distinctive credentials. Drop a path or an ARN, which only refers to a secret.
    found.retain(|each| {
        each.scalar().is_some_and(is_distinctive) && !credentials_of(each, NameKind::Credential).is_empty()
    });
    found
}

fn add_credentials(parts: &[Expr], found: &mut Vec<Expr>) {
    let joined: String = parts.iter().map(|part| part.scalar().unwrap_or(MARKER)).collect();
    let words = credential_words(&joined);

    let mut start = 0;
    for part in parts {
        let end = start + part.scalar().unwrap_or(MARKER).len();
        match part.scalar() {
            None if words.iter().any(|word| word.contains(&start)) => add_results(part, found),
            // Also take a literal that is a credential only in the joined text, such as the password in a URL
            // whose user name is a call.
            Some(text) if !words.is_empty() && credentials(text).is_empty() => {
                let inside = words.iter().filter(|word| start <= word.start && word.end <= end);
                found.extend(inside.map(|word| Expr::Text(joined[word.clone()].to_owned())));
            }
            _ => {}
        }
        start = end;
    }
}

/// The first word of each credential. After a name that only mentions a secret, it may be a setting.
fn credential_words(text: &str) -> Vec<Range<usize>> {
    let mut words = Vec::new();
    for (Range { start, end }, kind) in credentials(text) {
        if kind.is_strong() {
            words.extend(first_word(&text[start..end]).map(|word| start + word.start..start + word.end));
        }
    }
    words
}

/// The texts that a value may evaluate to.
fn add_results(value: &Expr, found: &mut Vec<Expr>) {
    found.extend(value.scalar().map(|text| Expr::Text(text.to_owned())));
    for inner in alternatives(value).into_iter().chain(value.fields().values()) {
        add_results(inner, found);
    }
}

/// The branches of an `Fn::If`, or the entries and the default of a lookup.
pub fn alternatives(value: &Expr) -> Vec<&Expr> {
    match value {
        Expr::Call(name, arguments, _) if name == "Fn::If" => arguments.items().iter().skip(1).collect(),
        Expr::Call(_, arguments, Label::Lookup(lookup)) => {
            let unknown_keys = lookup.known_keys.iter().filter(|key| key.is_none()).count();
            let arguments = arguments.items();
            arguments.first().into_iter().chain(arguments.get(unknown_keys + 1)).collect()
        }
        _ => Vec::new(),
    }
}

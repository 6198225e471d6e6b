//! Writes a call that holds objects on one line, if the other side is a plain value. Its full form is a JSON
//! string, which rows can open only beside another one.
//!
//! ```text
//! ~ Versioning = {"Status": "Enabled"} -> "${If(IsLive, {Status: 'Enabled'}, {Status: 'Suspended'})}"
//! ~ Url        = "https://a/" -> "https://${FindInMap(Hosts, Stage, 'Name')}/"
//!   # with Hosts.live.Name = "a", Hosts.test.Name = "b"
//! ```
//!
//! Later stages cannot find the keys in such a line, so its credentials are redacted here.

use super::full_forms::{Formatter, has_objects};
use super::short_forms::without_candidates;
use crate::read::tools::cloudformation::secrets::masks::{
    MIN_COPY_LENGTH, PLACEHOLDER, credentials_of, has_copy, with_placeholders,
};
use crate::read::tools::cloudformation::values::value::{Expr, Label};
use crate::schema::{ContextValue, ElementContext};
use crate::secrets::{NameKind, credentials};
use json_diff::path::{Path, Step};
use std::cell::OnceCell;

const LOOKUP_MARKER: &str = "looked0up0value";

pub struct CallInliner<'i> {
    formatter: Formatter<'i>,
    /// The whole old and new value, whose credentials a call may repeat.
    whole: [&'i Expr; 2],
    credentials: OnceCell<Vec<String>>,
    path: Path,
    /// For each path with a lookup, the candidates that its call omits.
    pub candidates: Vec<ElementContext>,
}

impl<'i> CallInliner<'i> {
    pub fn new(formatter: Formatter<'i>, whole: [&'i Expr; 2]) -> Self {
        CallInliner {
            formatter,
            whole,
            credentials: OnceCell::new(),
            path: Path::default(),
            candidates: Vec::new(),
        }
    }

    pub fn inline(&mut self, old: &mut Expr, new: &mut Expr) {
        match (old, new) {
            (Expr::Map(old), Expr::Map(new)) => {
                for (key, before) in old {
                    if let Some(after) = new.get_mut(key) {
                        self.inline_below(Step::Key(key.clone()), before, after);
                    }
                }
            }
            (Expr::List(old), Expr::List(new)) if old.len() == new.len() => {
                for (index, (before, after)) in (0..).zip(old.iter_mut().zip(new)) {
                    self.inline_below(Step::Index(index), before, after);
                }
            }
            (Expr::List(old), Expr::List(new)) => match (has_own_call(old, new), has_own_call(new, old)) {
                (true, false) => self.inline_elements(old, new),
                (false, true) => self.inline_elements(new, old),
                _ => {}
            },
            (call, other) | (other, call) if has_objects(call) && is_plain(other) => self.inline_call(call),
            _ => {}
        }
    }

    fn inline_below(&mut self, step: Step, old: &mut Expr, new: &mut Expr) {
        self.path.0.push(step);
        self.inline(old, new);
        self.path.0.pop();
    }

    /// Inlines the calls in each element that the `other` list lacks.
    fn inline_elements(&mut self, elements: &mut [Expr], other: &[Expr]) {
        for (index, element) in (0..).zip(elements).filter(|(_, element)| is_own_call(element, other)) {
            let mut plain = element.rewrite(&|inner| has_objects(inner).then(|| Expr::Text(String::new())));
            self.inline_below(Step::Index(index), element, &mut plain);
        }
    }

    fn inline_call(&mut self, call: &mut Expr) {
        let redacted = self.without_credentials(call).rewrite(&|inner| self.without_copies(inner));
        let line = self.formatter.string(&without_candidates(&redacted, &|_| true));

        // A credential without a clear end would hide the rest of the line, so the call keeps its full form.
        if credentials(&line).iter().any(|(range, _)| range.end == line.len()) {
            return;
        }

        let mut values = Vec::new();
        redacted.visit(&mut |inner| {
            if let Expr::Call(_, arguments, Label::Lookup(lookup)) = inner
                && let Some(entries) = arguments.items().first()
            {
                let mapping = Path(vec![Step::Key(lookup.mapping.clone())]);
                self.list_candidates(entries, &lookup.known_keys, &mapping, &mut values);
            }
        });
        if !values.is_empty() && !self.looks_up_credential(call) {
            self.candidates.push(ElementContext { element: self.path.to_string(), values });
        }

        *call = Expr::Text(line);
    }

    /// Replaces the credentials in the arguments of a call, however short they are. It searches their JSON,
    /// in which their keys still count.
    fn without_credentials(&self, call: &Expr) -> Expr {
        call.rewrite(&|inner| {
            (!has_objects(inner))
                .then(|| self.merged(inner, &with_placeholders(&self.formatter.shown(inner))))
        })
    }

    /// Takes the parts that have a placeholder from `redacted`, and the others from `value`, where calls are
    /// still calls.
    fn merged(&self, value: &Expr, redacted: &Expr) -> Expr {
        // A key that contains a credential was itself redacted, so `redacted` lacks it. Hide its value too.
        let hidden = Expr::Text(PLACEHOLDER.to_owned());
        match (value, redacted) {
            (Expr::Map(fields), Expr::Map(others)) => {
                Expr::map(&mut fields.iter().map(|(key, member)| {
                    (key.clone(), self.merged(member, others.get(key).unwrap_or(&hidden)))
                }))
            }
            (Expr::List(items), Expr::List(others)) => {
                Expr::List(items.iter().zip(others).map(|(item, other)| self.merged(item, other)).collect())
            }
            _ if has_objects(value) && *redacted != hidden => self.without_credentials(value),
            (_, Expr::Text(text)) if text.contains(PLACEHOLDER) => redacted.clone(),
            _ => value.clone(),
        }
    }

    /// Whether a lookup supplies a credential in the text around it, such as the password of a URL.
    fn looks_up_credential(&self, call: &Expr) -> bool {
        let marked = call.rewrite(&|inner| {
            matches!(inner, Expr::Call(_, _, Label::Lookup(_))).then(|| Expr::Text(LOOKUP_MARKER.to_owned()))
        });
        credentials_of(&self.formatter.shown(&marked), NameKind::Plain)
            .iter()
            .any(|each| each.contains(LOOKUP_MARKER))
    }

    /// `entries` has one level for each of the `keys` that is unknown.
    fn list_candidates(
        &self,
        entries: &Expr,
        keys: &[Option<String>],
        path: &Path,
        found: &mut Vec<ContextValue>,
    ) {
        let below = |key: &String| path.join(Step::Key(key.clone()));
        match keys.split_first() {
            Some((Some(key), rest)) => self.list_candidates(entries, rest, &below(key), found),
            Some((None, rest)) => {
                for (key, entry) in entries.fields() {
                    self.list_candidates(entry, rest, &below(key), found);
                }
            }
            None => {
                let kind = path.keys().fold(NameKind::Plain, NameKind::member);
                let is_secret = !credentials_of(entries, kind).is_empty();
                let shown =
                    if is_secret { Expr::Text(PLACEHOLDER.to_owned()) } else { self.formatter.tree(entries) };
                found.push(ContextValue { path: path.to_string(), text: shown.to_json() });
            }
        }
    }

    /// The credentials of both sides, and the quoted arguments of those that are calls.
    fn whole_credentials(&self) -> Vec<String> {
        let mut found = Vec::new();
        for side in self.whole {
            for credential in credentials_of(&self.formatter.shown(side), NameKind::Plain) {
                found.push(credential.clone());
                if credential.contains("${") {
                    found.extend(credential.split('\'').skip(1).step_by(2).map(str::to_owned));
                }
            }
        }
        found
    }

    /// A scalar without its copies of the credentials in the whole value. `None` if it has none.
    fn without_copies(&self, value: &Expr) -> Option<Expr> {
        let text = value.scalar()?;
        let credentials = self.credentials.get_or_init(|| self.whole_credentials());

        // Under a name such as `Password`, a whole call or document is the credential, so hide a scalar that
        // equals any value inside it.
        let json = value.to_json();
        if text.len() >= MIN_COPY_LENGTH && credentials.iter().any(|credential| has_value(credential, &json))
        {
            return Some(Expr::Text(PLACEHOLDER.to_owned()));
        }

        let copied = credentials.iter().filter(|credential| has_copy(text, credential));
        let redacted = copied.fold(text.to_owned(), |text, credential| text.replace(credential, PLACEHOLDER));
        (redacted != text).then_some(Expr::Text(redacted))
    }
}

/// Whether a text has a string or a number as a value of its own, unlike the digits in `Winter2024x`.
fn has_value(text: &str, json: &str) -> bool {
    if json.starts_with('"') {
        return text.contains(json);
    }
    text.split(|each: char| each.is_whitespace() || "\"'(),:[]{}".contains(each)).any(|word| word == json)
}

fn is_plain(value: &Expr) -> bool {
    !matches!(value, Expr::Absent | Expr::Unknown) && !has_objects(value)
}

fn has_own_call(elements: &[Expr], other: &[Expr]) -> bool {
    elements.iter().any(|element| is_own_call(element, other))
}

/// An added or removed `If` has no plain value on the other side, and its branches read better on several lines.
fn is_own_call(element: &Expr, other: &[Expr]) -> bool {
    let has_only_lookups = || !without_candidates(element, &|_| true).contains(&has_objects);
    element.contains(&has_objects) && has_only_lookups() && !other.contains(element)
}

//! Spares the copies of the ordinary words in a Kubernetes Secret. Its own values stay redacted.
//!
//! ```text
//! in the Secret                      elsewhere
//! username: postgres                 image: postgres:16
//! username: k4Vq8Zr2Lw               --user=(secret)          the value is distinctive
//! token: postgres                    image: (secret):16       the key names no connection setting
//! user: fern, url: x://fern:fern@db  level: (secret)          the word is a credential too
//! ```

use super::credentials::{credentials_in, decoded, is_distinctive};
use super::names::{NameKind, is_connection_setting};
use super::state::{StateSecret, state_secrets};
use super::texts::{SecretTexts, readings};
use json_diff::json::{self, Document, Limits};
use json_diff::pulumi_value;
use resource_diff::rules::{Rule, Rules};
use resource_diff::syntax::cursor::Cursor;
use std::cell::LazyCell;
use std::rc::Rc;

impl SecretTexts {
    /// Does `add_of` and `add_state`, but spares such words, unless a rule of the user names them. Call
    /// `add_reused_settings` afterwards.
    pub fn add_except_settings(&mut self, document: &Rc<Document>, rules: &Rules) {
        // Skip the provider fact that marks all of a Secret's `stringData`. The loop below records its values
        // one by one, so that it can spare settings.
        let is_secret = Cursor::root(document).get("kind").is_some_and(|kind| kind.json() == "\"Secret\"");
        let is_covered =
            |rule: &Rule| is_secret && rule.source.is_some() && rule.pattern.keys().eq(["stringData"]);
        self.add_of_selected(document, rules, &|rule| !is_covered(rule));

        let by_user = LazyCell::new(|| {
            let mut texts = SecretTexts::default();
            texts.add_of_selected(document, rules, &|rule| rule.source.is_none());
            texts
        });
        for secret in state_secrets(document) {
            for entry in entries(document, &secret) {
                match entry.text {
                    Some(text) if entry.is_setting && !by_user.are_in(document, entry.value.location().1) => {
                        self.settings.insert(text.trim().to_owned());
                        if secret.is_base64 {
                            self.add_all(document, entry.value.location().1);
                        }
                    }
                    _ => self.add_marked(entry.value, secret.is_base64),
                }
            }
        }
    }

    /// Records each spared word that is a credential somewhere in a document.
    pub fn add_reused_settings(&mut self, document: &Document) {
        if self.settings.is_empty() {
            return;
        }

        for (credential, _) in all_credentials(document) {
            let plain = decoded(&credential);
            for reading in readings(&credential).chain(plain.as_deref()) {
                if self.settings.contains(reading) {
                    self.add_text(reading.as_bytes());
                }
            }
        }
    }
}

/// One value of a Secret, or any other marked value.
struct SecretEntry<'d> {
    value: Cursor<'d>,
    /// Decoded.
    text: Option<String>,
    is_setting: bool,
}

fn entries<'d>(document: &'d Document, secret: &StateSecret) -> Vec<SecretEntry<'d>> {
    let whole = Cursor::at(document, secret.node);
    let members = if whole.is_map() { whole.members() } else { vec![(String::new(), whole)].into_iter() };

    let mut entries = Vec::new();
    for (key, value) in members {
        let text =
            if secret.is_base64 { value.str().and_then(|text| decoded(&text)) } else { value.written() };
        let is_ordinary = text.as_ref().is_some_and(|text| !is_distinctive(text.trim()));
        let is_setting = secret.may_hold_settings && is_ordinary && is_connection_setting(&key);
        entries.push(SecretEntry { value, text, is_setting });
    }
    entries
}

/// Includes the other values of each Secret, and the credentials inside them.
fn all_credentials(document: &Document) -> Vec<(String, NameKind)> {
    let mut found = credentials_in(document, document.root(), NameKind::Plain);

    for secret in state_secrets(document) {
        for entry in entries(document, &secret) {
            if let SecretEntry { text: Some(text), is_setting: false, .. } = entry
                && let Ok(plain) = pulumi_value::read(json::quoted(&text).into_bytes(), Limits::default())
            {
                found.extend(credentials_in(&plain, plain.root(), NameKind::Plain));
                found.push((text, NameKind::Data));
            }
        }
    }
    found
}

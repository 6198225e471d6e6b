//! Classifies a name by its words.

use super::kind::NameKind;
use super::shapes::{is_domain, is_environment_variable};
use crate::model::short_text::words;
use crate::secrets::{lists, memo::TextMemo, word_set::WordSet};
use resource_diff::engine_keys::PROVIDER_CODE;
use std::sync::LazyLock;

/// `stringData` counts anywhere, because custom resources that make a Secret, such as a `SopsSecret`, reuse that name.
/// Docker's configuration has its logins in `auths`.
pub const RELATED_NAMES: [&str; 3] = [PROVIDER_CODE, "stringData", "auths"];

/// Bounds the recursion over a name's qualifiers.
const MAX_QUALIFIED_NAME: usize = 128;

thread_local! {
    static KINDS: TextMemo<NameKind> = const { TextMemo::new() };
}

impl NameKind {
    pub fn of(name: &str) -> NameKind {
        if RELATED_NAMES.contains(&name) {
            return NameKind::Related;
        }
        if !may_mention_secret(name) {
            return NameKind::Plain;
        }

        KINDS.with(|kinds| kinds.get(name)).unwrap_or_else(|| {
            let kind = classify(name);
            KINDS.with(|kinds| kinds.insert(name, kind));
            kind
        })
    }

    /// The kind of the value that a variable or an option with this name gets.
    pub fn of_variable(name: &str) -> NameKind {
        let kind = NameKind::of(name);
        if kind == NameKind::Mechanism { NameKind::Related } else { kind }
    }
}

/// The first step that applies decides. Each comment is an example.
fn classify(text: &str) -> NameKind {
    let text = without_domain(text);
    let name = SplitName::new(text);

    match credential_before_qualifiers(text).map(SplitName::new) {
        Some(credential) if credential.ends_in(lists::VAGUE_WORDS) => NameKind::Qualified, // secrets_admin
        Some(_) => NameKind::Credential,                                                   // DB_PASSWORD_PROD
        None if is_path_through_mechanism(text) => text.split('.').fold(NameKind::Plain, NameKind::member),
        None if name.mentions_credential() => classify_mention(&name),
        None if name.ends_in(&["authorization"]) => NameKind::Header, // Proxy-Authorization
        None if name.is_qualified_key() => NameKind::QualifiedKey,    // STRIPE_KEY_BILLING
        None if name.is_service_key() => NameKind::QualifiedKey,      // primaryKey
        None => NameKind::Plain,                                      // hash_key
    }
}

/// The steps for a name that has a word for a credential.
fn classify_mention(name: &SplitName) -> NameKind {
    match name {
        _ if name.counts_tokens() => NameKind::Setting,    // max_tokens
        _ if name.refers_to_secret() => NameKind::Setting, // existingSecret
        _ if name.is_mechanism() => NameKind::Mechanism,   // externalSecrets
        _ if name.ends_in_credential() => NameKind::Credential, // db_password
        _ if name.letters.ends_with("accesskeyid") => NameKind::Related, // AWS_ACCESS_KEY_ID
        _ if name.letters.ends_with("secretid") => NameKind::Identifier, // VAULT_SECRET_ID
        _ if name.ends_in(lists::REFERENCE_WORDS) => NameKind::Reference, // secretKeyRef
        _ if name.ends_in(lists::SETTING_WORDS) => NameKind::Setting, // token_ttl
        _ if name.ends_in_pair(&["token"], lists::URL_WORDS) => NameKind::Setting, // token_url
        _ if name.is_qualified_password() => NameKind::Qualified, // SMTP_PASS_BILLING
        _ => NameKind::Related,                            // SECRETS_BUCKET
    }
}

struct SplitName<'n> {
    text: &'n str,
    /// In lowercase.
    words: Vec<String>,
    /// The words without separators, and with `-` for each homonym.
    letters: String,
}

impl SplitName<'_> {
    fn new(text: &str) -> SplitName<'_> {
        let words = words(text);
        let letters = lists::HOMONYMS.iter().fold(words.concat(), |letters, word| letters.replace(word, "-"));
        SplitName { text, words, letters }
    }

    fn has(&self, list: &[&str]) -> bool {
        self.words.iter().any(|word| is_in(list, word))
    }

    fn ends_in(&self, list: &[&str]) -> bool {
        self.words.last().is_some_and(|last| is_in(list, last))
    }

    fn ends_in_pair(&self, firsts: &[&str], lasts: &[&str]) -> bool {
        matches!(&self.words[..], [.., first, last] if is_in(firsts, first) && is_in(lasts, last))
    }

    fn mentions_credential(&self) -> bool {
        has_stem(&self.letters) || self.ends_in_credential() || self.is_qualified_password()
    }

    /// Recognizes `api_tokens`, `password2`, `DB_PASS`, `rootpw` and `STRIPE_KEY`, but not `PARTITION_KEY`.
    fn ends_in_credential(&self) -> bool {
        let singular =
            self.letters.trim_end_matches(|last: char| last.is_ascii_digit()).trim_end_matches('s');
        let is_private_key = self.text.ends_with("_KEY") && !self.ends_in_pair(lists::PUBLIC_KEYS, &["key"]);
        lists::CREDENTIAL_STEMS.iter().any(|stem| singular.ends_with(stem))
            || self.words.last().is_some_and(|last| is_abbreviation(last))
            || is_private_key
    }

    fn counts_tokens(&self) -> bool {
        self.has(&["tokens"]) && self.has(lists::COUNTING_WORDS)
    }

    /// Recognizes `imagePullSecrets` and `existingSecretKey`, but neither `imagePullSecret.password` nor `PULL_REQUEST_SECRET`.
    fn refers_to_secret(&self) -> bool {
        let Some(secret) = self.words.iter().position(|word| is_in(lists::SECRET_WORDS, word)) else {
            return false;
        };
        let is_reference =
            |pair: &[String]| is_in(lists::REFERRING_WORDS, &pair[0]) && is_in(lists::SECRET_WORDS, &pair[1]);
        let is_existing = self.has(&["existing"]) && !self.has(&["pull"]);

        let member = self.words[secret + 1..].join("_");
        let member = SplitName::new(&member);
        let names_credential = member.ends_in_credential() && !member.ends_in(lists::SECRET_WORDS);
        (is_existing || self.words.windows(2).any(is_reference)) && !names_credential
    }

    /// Recognizes `externalSecrets` and `secretInit`, but no name that has another word for a credential.
    fn is_mechanism(&self) -> bool {
        let has_form = self.ends_in_pair(lists::MECHANISM_PREFIXES, lists::SECRET_WORDS)
            || (self.has(lists::SECRET_WORDS) && self.ends_in(lists::MECHANISM_WORDS));
        let is_other_stem = |stem: &&str| *stem != "secret" && self.words.concat().contains(stem);
        let is_key = !is_environment_variable(self.text) && !self.text.contains(['.', '[']);
        has_form && is_key && !lists::CREDENTIAL_STEMS.iter().any(is_other_stem)
    }

    /// Recognizes `DB_PASSWORD_EU1` and `SMTP_PASS_BILLING`, but neither `PASSWORD_POLICY_EU1` nor `proxy_pass_target`.
    fn is_qualified_password(&self) -> bool {
        let Some(password) = (0..self.words.len()).find(|at| self.is_password_at(*at)) else { return false };
        let after = &self.words[password + 1..];
        !after.is_empty() && !after.iter().any(|word| is_describing_word(word))
    }

    fn is_password_at(&self, at: usize) -> bool {
        let word = &self.words[at];
        if lists::PASSWORDS.iter().any(|password| word.ends_with(password)) {
            return true;
        }

        let Some(before) = self.words[..at].last() else { return false };
        let has_owner = is_environment_variable(self.text) || is_in(lists::ACCOUNTS, before);
        let is_directive = word == "pass" && is_in(lists::PROXY_DIRECTIVES, before);
        has_owner && !is_directive && is_in(lists::OWNED_PASSWORDS, word)
    }

    /// Recognizes `STRIPE_KEY_BILLING`, but neither `SSH_KEY_NAME`, `CACHE_KEY_SHOP` nor `GPG_KEY_FINGERPRINT`.
    fn is_qualified_key(&self) -> bool {
        let Some(key) = (1..self.words.len()).find(|at| self.words[*at] == "key") else { return false };
        let after = &self.words[key + 1..];
        let is_public = is_in(lists::PUBLIC_KEYS, &self.words[key - 1])
            || after.iter().any(|word| is_describing_word(word) || is_in(lists::PUBLIC_KEY_PARTS, word));
        is_environment_variable(self.text) && !after.is_empty() && !is_public
    }

    /// Recognizes `cosmos_primary_key` and `secondaryReadonlyKey`, but not `primary_key_name`.
    fn is_service_key(&self) -> bool {
        let words = self.words.iter().filter(|word| !is_in(lists::QUALIFIERS, word));
        let letters: String = words.map(String::as_str).collect();
        lists::SERVICE_KEYS.iter().any(|key| letters.ends_with(key))
    }
}

fn is_in(list: &[&str], word: &str) -> bool {
    list.contains(&word)
}

fn has_stem(letters: &str) -> bool {
    lists::CREDENTIAL_STEMS.iter().any(|stem| letters.contains(stem))
}

fn is_describing_word(word: &str) -> bool {
    is_in(lists::SETTING_WORDS, word) || is_in(lists::DESCRIBING_WORDS, word)
}

/// Recognizes `pass`, `dbpass`, `adminpass2` and `rootpw`, but neither `bypass` nor `oldpwd`.
fn is_abbreviation(word: &str) -> bool {
    let ends_in = |text: &str, list: &[&str]| list.iter().any(|ending| text.ends_with(ending));
    let letters = word.trim_end_matches(|last: char| last.is_ascii_digit());
    let owner =
        lists::JOINED_ENDINGS.iter().find_map(|ending| letters.strip_suffix(ending)).unwrap_or_default();

    let is_joined_pass =
        !owner.is_empty() && letters.ends_with("pass") && !ends_in(letters, lists::OTHER_PASS_WORDS);
    is_in(lists::ABBREVIATIONS, word) || ends_in(owner, lists::ACCOUNTS) || is_joined_pass
}

/// Strips the domain or service before a condition key or an annotation, which says nothing about its value.
fn without_domain(name: &str) -> &str {
    let Some((prefix, rest)) = name.split_once([':', '/']) else { return name };
    if is_domain(prefix) && !rest.is_empty() { rest } else { name }
}

/// Turns `DB_PASSWORD_EU_PROD` into `DB_PASSWORD`.
fn credential_before_qualifiers(name: &str) -> Option<&str> {
    let rest = std::iter::successors(without_qualifier(name), |rest| without_qualifier(rest)).last()?;
    (classify(rest) == NameKind::Credential).then_some(rest)
}

/// Turns `DB_PASSWORD_PROD` into `DB_PASSWORD`, and `apiKeyOld` into `apiKey`. After a dot, a word is a key of its own.
fn without_qualifier(name: &str) -> Option<&str> {
    if name.len() > MAX_QUALIFIED_NAME {
        return None;
    }

    let last = words(name).pop().filter(|last| is_in(lists::QUALIFIERS, last))?;
    let (rest, end) = name.split_at_checked(name.len() - last.len())?;
    let rest = rest.trim_end_matches(['_', '-']);
    (end.eq_ignore_ascii_case(&last) && rest.ends_with(char::is_alphanumeric)).then_some(rest)
}

/// Recognizes `secretInit.runAsUser`. Helm's `set` writes nested keys as one such name.
fn is_path_through_mechanism(name: &str) -> bool {
    name.contains('.') && !name.contains('[') && name.split('.').any(|key| SplitName::new(key).is_mechanism())
}

/// Whether a name alone suggests a secret.
pub fn is_secret_name(name: &str) -> bool {
    NameKind::of(name).is_secret()
}

/// Whether a `random` resource with this name generates a secret: `secret_key_base` and `app_key` do, but `secret_suffix` does
/// not. Its value is random, so its name counts like that of an environment variable.
pub fn names_generated_secret(name: &str) -> bool {
    let words = words(name);
    let after_description = words.rsplit(|word| is_describing_word(word)).next().unwrap_or_default();
    match NameKind::of(&words.join("_").to_ascii_uppercase()) {
        NameKind::Credential | NameKind::Qualified => true,
        NameKind::Related => has_stem(&after_description.concat()),
        _ => false,
    }
}

/// Whether a key names the user, database, host or port of a connection, and mentions no credential.
pub fn is_connection_setting(key: &str) -> bool {
    let is_setting = words(key).last().is_some_and(|last| is_in(lists::CONNECTION_WORDS, last));
    is_setting && NameKind::of(key) == NameKind::Plain && !mentions_password(key)
}

pub fn mentions_password(name: &str) -> bool {
    words(name)
        .iter()
        .any(|word| is_abbreviation(word) || word.contains("passw") || word.contains("passphrase"))
}

/// Rules out most names without allocating.
pub fn may_mention_secret(name: &str) -> bool {
    static PARTS: LazyLock<WordSet> = LazyLock::new(|| WordSet::new(lists::NAME_PARTS));
    PARTS.is_in(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn kinds_of_names() {
        let table = [
            (NameKind::Identifier, "secret_id VAULT_SECRET_ID"),
            (
                NameKind::Credential,
                "dbpass ADMINPASS guestinfo.rootpass DBPass storepass smtppass2 rootpw dbpwd standbypass",
            ),
            (
                NameKind::Plain,
                "compass encompass cacheBypass NOBYPASS GIT_ASKPASS OLDPWD passthrough dbpass_file",
            ),
            (NameKind::Credential, "DB_PASSWORD_PROD apiKeyOld db-pass-eu-staging STRIPE_KEY_LIVE"),
            (NameKind::Qualified, "token_v2 secrets_admin tls_secret_eu_staging"),
            (
                NameKind::Related,
                "SECRETS_BUCKET_PROD secret_suffix_dev PASSWORD_POLICY_PROD DB_PASSWORD_REGION",
            ),
            (
                NameKind::Qualified,
                "PASSWORD_PRODUCT dbPasswordEu1 db_pass_billing JWT_SECRET_SHOP adminPasswordHash",
            ),
            (NameKind::Plain, "proxy_pass_target PROXY_PASS_TARGET SSL_PASS_THROUGH PASS_MARK DB_PASS_FILE"),
            (NameKind::Plain, "CACHE_KEY_PROD bypass_test prod"),
            (NameKind::QualifiedKey, "STRIPE_KEY_BILLING MAILGUN_KEY_2 FOREIGN_KEY_CHECKS"),
            (
                NameKind::Plain,
                "partition_key_name kms_key_id sort_key_type SSH_KEY_NAME KMS_KEY_ORDERS S3_KEY_PREFIX GPG_KEY_FINGERPRINT",
            ),
            (
                NameKind::QualifiedKey,
                "primary_key secondaryKey workspace_key log_analytics_primary_key primary_readonly_key primaryKeyProd",
            ),
            (NameKind::Plain, "primary_key_name primary_key_id workspace_key_prefix"),
            (
                NameKind::Credential,
                "imagePullSecret.password PULL_SECRET_PASSWORD IMAGE_PULL_SECRET_TOKEN imagePullSecrets[0].password \
                 existingSecret.apiKey PULL_SECRET_PASS_PROD GITHUB_PULL_REQUEST_WEBHOOK_SECRET",
            ),
            (
                NameKind::Setting,
                "existingSecretPasswordKey EXISTING_SECRET_PASSWORD_KEY existingSecretKey existingPasswordSecret \
                 imagePullSecrets[0].name pullRequest.existingSecret PULL_REQUEST_SECRET_NAME",
            ),
            (NameKind::Reference, "secretKeyRef secret_key_ref"),
            (NameKind::Header, "authorization Proxy-Authorization"),
            (
                NameKind::Mechanism,
                "externalSecrets external-secrets secretInit clusterSecretStore secrets-store-csi-driver",
            ),
            (NameKind::MechanismSetting, "secretInit.runAsUser app.externalSecrets.store.region"),
            (NameKind::Credential, "secrets extraSecrets EXTERNAL_SECRET secretInit.password"),
            (
                NameKind::Related,
                "secretEnv secretKeyStore secretInit.value secretInit.MAILER secretInit.args[0] secrets.secretInit.user",
            ),
            (
                NameKind::Credential,
                "password DB_PASSWORD api_key clientSecret pwd pw sas PreSharedKey STRIPE_KEY DB_PASS api_tokens \
                 max_password COSMOS_PRIMARY_KEY ENCRYPTION_KEY password2 app:dbPassword //registry.npmjs.org/:_authToken \
                 spring.datasource.password client-key-data",
            ),
            (
                NameKind::Related,
                "secret_message SECRET_KEY_BASE AWS_ACCESS_KEY_ID sas_token_value \
                 ConnectionStrings:Default webhook_secret_url __provider",
            ),
            (
                NameKind::Setting,
                "PasswordPolicy max_tokens maxOutputTokens token_ttl PASSWORD_LENGTH secret_permissions secret_arn \
                 existingSecret imagePullSecrets token_url DB_PASSWORD_FILE",
            ),
            (
                NameKind::Plain,
                "hash_key key name sasl_mechanism cpwd bypass PUBLIC_KEY token.actions.githubusercontent.com:sub \
                 secretsmanager:ResourceTag/team tokenizer",
            ),
        ];
        for (kind, names) in table {
            for name in names.split(' ') {
                assert_eq!(NameKind::of(name), kind, "{name}");
            }
        }
    }

    #[test]
    fn the_prefilter_passes_every_word() {
        let mut words = lists::CREDENTIAL_STEMS.iter().chain(lists::ABBREVIATIONS);
        assert_eq!(words.find(|word| !may_mention_secret(word)), None);
    }
}

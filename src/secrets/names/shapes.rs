//! Recognizes the shapes of values, such as a reference, a plain setting or a random key.

use crate::providers::assets::is_asset_hash;
use crate::secrets::lists;

/// A word with both letters and digits may be generated from this length on.
const MIN_MIXED_WORD: usize = 8;

/// The limits beyond which a part of a setting's value or of a path may be generated.
const MAX_SETTING_WORD: usize = 15;
const MAX_SETTING_DIGITS: usize = 5;
const MAX_ALGORITHM_DIGITS: usize = 4;
const MAX_UNIT: usize = 2;
const MAX_ABBREVIATION: usize = 3;

/// The fewest letters after a capital in a name such as `SecretStore`.
const MIN_PASCAL_PART: usize = 2;

/// The characters between the words of a setting's value.
const SEPARATORS: [char; 5] = ['-', '_', '.', '/', ':'];

const AWS_ACCOUNT_DIGITS: usize = 12;

/// The lengths of the suffix of a Google Cloud project, and of an AWS account ID.
const ACCOUNT_DIGITS: [usize; 2] = [6, AWS_ACCOUNT_DIGITS];

/// The longest extension of a file name.
const MAX_EXTENSION: usize = 4;

/// Whether a value is no credential, even under the name `password`.
pub fn is_public_value(value: &str) -> bool {
    let is_setting = lists::SETTING_VALUES.iter().any(|word| value.eq_ignore_ascii_case(word));
    value.is_empty() || is_setting || is_reference(value) || is_file_path(value) || is_asset_key(value)
}

/// Recognizes a directory and a file name with an extension, all in short lowercase words: `models/v2/weights.bin`.
fn is_file_path(value: &str) -> bool {
    let extension = value.rsplit_once('/').and_then(|(_, file)| file.rsplit_once('.'));
    let is_word = |word: &str| {
        word.len() <= MAX_SETTING_WORD && word.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9'))
    };
    extension.is_some_and(|(_, extension)| extension.starts_with(|first: char| first.is_ascii_lowercase()))
        && value.split(['/', '.', '-', '_']).all(is_word)
}

/// The object key of a CDK asset: the SHA-256 hash of a file, and its extension.
fn is_asset_key(value: &str) -> bool {
    let Some((hash, extension)) = value.split_once('.') else { return false };
    is_asset_hash(hash) && lists::ASSET_EXTENSIONS.contains(&extension)
}

/// Recognizes `$TOKEN`, `${var.token}`, `{{ .token }}`, `$(command)`, `<token>`, an ARN and the like.
pub fn is_reference(value: &str) -> bool {
    if value.contains('\n') {
        return false;
    }
    is_shell_variable(value)
        || is_interpolation(value)
        || has_reference_prefix(value)
        || is_key_vault_url(value)
}

/// A password may start with `$` too, but then mixes cases or has digits.
fn is_shell_variable(value: &str) -> bool {
    let Some(name) = value.strip_prefix('$') else { return false };
    name.starts_with(|first: char| !first.is_ascii_digit())
        && (name.bytes().all(|byte| matches!(byte, b'A'..=b'Z' | b'0'..=b'9' | b'_'))
            || name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'_')))
}

/// Recognizes a delimited variable, placeholder, command or template, unless it may contain a literal value.
fn is_interpolation(value: &str) -> bool {
    let is_name = |name: &str| {
        !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_.-:/ ".contains(&byte))
    };
    let between =
        |opener, closer| value.strip_prefix(opener).and_then(|rest: &str| rest.strip_suffix(closer));

    let variable = between("${", "}");
    let placeholder = between("<", ">").or_else(|| between("%", "%"));
    let command = between("$(", ")").or_else(|| between("`", "`"));
    let template = between("{{", "}}").or_else(|| between("${{", "}}"));

    variable.is_some_and(|name| is_name(name) && !name.contains(":-"))
        || placeholder.is_some_and(|name| is_name(name) && !name.contains(|c: char| c.is_ascii_digit()))
        || command.is_some_and(|command| !["echo", "printf", "<<"].iter().any(|word| command.contains(word)))
        || template.is_some_and(|template| !template.contains(['"', '\'', '}']))
}

/// Recognizes one of `REFERENCE_PREFIXES` without a fallback value.
fn has_reference_prefix(value: &str) -> bool {
    lists::REFERENCE_PREFIXES.iter().any(|start| value.starts_with(start))
        && !value.contains([',', '|'])
        && !value.contains(" or ")
}

fn is_key_vault_url(value: &str) -> bool {
    value.starts_with("https://") && value.contains(".vault.azure.net/") && !value.contains('?')
}

/// Recognizes `$` or `$$`, then only names and indexes: `$.users[0].token`. A filter can contain a literal.
pub fn is_plain_json_path(value: &str) -> bool {
    let is_name = |name: &str| {
        !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-".contains(&byte))
    };
    let mut names = value.split('.').map(without_indexes);
    matches!(names.next(), Some("$" | "$$")) && names.all(is_name)
}

/// Turns `rows[0][1]` into `rows`.
fn without_indexes(mut step: &str) -> &str {
    while let Some((name, index)) = step.strip_suffix(']').and_then(|rest| rest.rsplit_once('['))
        && index.parse::<u16>().is_ok()
    {
        step = name;
    }
    step
}

/// Whether a value locates a secret, whatever its own name says: `/Shop/prod/db`, `~/.kube/config` or `${Stage}-tokens`.
pub fn is_location(value: &str) -> bool {
    let dynamic_reference = value.strip_circumfix("{{resolve:", "}}");
    if dynamic_reference.is_some_and(|name| !name.contains("}}")) {
        return true;
    }

    let mut parts = value.split("${");
    let start = parts.next().unwrap_or_default();
    if start == value {
        let is_path = value.matches('/').count() > 1 && !value.contains(':');
        return is_path && is_plain_setting(value.trim_start_matches('~'));
    }

    let is_words = |text: &str| is_plain_setting(text) && !text.contains(|each: char| each.is_ascii_digit());
    let is_variable = |name: &str| {
        name.starts_with("ImportValue(")
            || name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_.:".contains(&byte))
    };
    is_words(start)
        && parts
            .all(|part| part.split_once('}').is_some_and(|(name, rest)| is_variable(name) && is_words(rest)))
}

/// Recognizes a number, a quantity, a schedule, a name or a location, such as `999`, `100Mi`, `0 3 * * *` or `eu-west-1`.
pub fn is_plain_setting(value: &str) -> bool {
    let is_schedule = value.contains('*') && value.bytes().all(|byte| b"0123456789*/,- ".contains(&byte));
    let words = || value.split(SEPARATORS);

    // Allow at most one long group with digits. A license key has several, each of which could pass for a
    // word or a number on its own.
    let is_long_group =
        |word: &&str| word.len() > MAX_ABBREVIATION && word.contains(|each: char| each.is_ascii_digit());
    is_schedule || (words().all(is_plain_word) && words().filter(is_long_group).count() <= 1)
}

/// Recognizes `vault`, `ClusterSecretStore`, `65534`, `100Mi` and `v1beta1`.
fn is_plain_word(word: &str) -> bool {
    let is_lowercase =
        |text: &str| text.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit());

    if word.contains(|each: char| each.is_ascii_digit()) {
        let unit = word.trim_start_matches(|each: char| each.is_ascii_digit());
        let is_quantity = unit.len() <= MAX_UNIT && unit.bytes().all(|byte| byte.is_ascii_alphabetic());
        let digits = word.len() - unit.len();
        return if is_quantity {
            digits <= MAX_SETTING_DIGITS
        } else {
            word.len() < MIN_MIXED_WORD && is_lowercase(word)
        };
    }

    // Accept PascalCase only if each capital starts a word of several letters, unlike in a random string.
    let mut parts = word.split(|each: char| each.is_ascii_uppercase());
    let first = parts.next().unwrap_or_default();
    let is_word = |part: &str| is_lowercase(part) && part.len() <= MAX_SETTING_WORD;
    let is_pascal_case = first.is_empty() && parts.all(|part| part.len() >= MIN_PASCAL_PART && is_word(part));
    is_pascal_case || is_word(word)
}

pub fn is_algorithm(value: &str) -> bool {
    let mut parts = value.split(|each: char| each.is_ascii_digit() || "-_".contains(each));
    value.starts_with(|first: char| first.is_ascii_alphabetic())
        && value.bytes().filter(u8::is_ascii_digit).count() <= MAX_ALGORITHM_DIGITS
        && parts.all(|part| part.is_empty() || lists::ALGORITHMS.contains(&&*part.to_ascii_lowercase()))
}

/// Removes an account or project number, as in `logs-123456789012` and `shop-481516`.
pub fn without_account_number(value: &str) -> String {
    let is_number =
        |word: &&str| ACCOUNT_DIGITS.contains(&word.len()) && word.bytes().all(|byte| byte.is_ascii_digit());
    value.replacen(value.split(SEPARATORS).find(is_number).unwrap_or_default(), "", 1)
}

/// Recognizes a lowercase host name or email address, an AWS account ID, and a URL without a user whose path is plain.
pub fn is_address(value: &str) -> bool {
    let is_host = |name: &str| {
        let is_allowed = |byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'.' | b'-' | b'_' | b'+');
        name.split(['.', '-']).all(|label| label.len() <= MAX_SETTING_WORD) && name.bytes().all(is_allowed)
    };
    if let Some((_, rest)) = value.split_once("://") {
        let (host, path) = rest.split_once('/').unwrap_or((rest, ""));
        return is_host(host) && is_plain_setting(path);
    }

    let is_account = value.len() == AWS_ACCOUNT_DIGITS && value.bytes().all(|byte| byte.is_ascii_digit());
    let is_host_name = is_domain(value) && is_host(value) && is_plain_setting(value);
    if is_account || is_host_name {
        return true;
    }

    let email = value.trim_start_matches("serviceAccount:").split_once('@');
    email.is_some_and(|(user, domain)| is_host(user) && is_host(domain) && domain.contains('.'))
}

pub fn is_domain(name: &str) -> bool {
    name.rsplit_once('.').is_some_and(|(_, top)| lists::TOP_LEVEL_DOMAINS.contains(&top))
}

pub fn is_environment_variable(name: &str) -> bool {
    !name.contains(|letter: char| letter.is_ascii_lowercase())
}

pub fn is_uuid(value: &str) -> bool {
    value.len() == 36 && value.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-')
}

/// Recognizes a UUID or a long word with digits, unless that is the hash in a file name.
fn is_random_key(value: &str) -> bool {
    let is_random =
        |word: &str| word.len() > MAX_SETTING_WORD && word.contains(|each: char| each.is_ascii_digit());
    let is_file = value.rsplit_once('.').is_some_and(|(_, extension)| extension.len() <= MAX_EXTENSION);
    is_uuid(value) || (!is_file && value.split(|each: char| !each.is_ascii_alphanumeric()).any(is_random))
}

/// In a script, a value may come with its quotes and the rest of its line.
pub fn has_random_key(text: &str) -> bool {
    text.split(|each: char| each.is_whitespace() || "\"'\\;&,".contains(each)).any(is_random_key)
}

//! Judges a single value by its shape and the kind of its name.

use super::classify::is_secret_name;
use super::kind::NameKind;
use super::shapes;
use crate::model::{ATTRIBUTES, short_text::words};
use crate::secrets::lists;
use resource_diff::syntax::cursor::Cursor;

impl NameKind {
    /// Whether a scalar with a name of this kind is a credential, rather than a setting or a reference.
    pub fn holds(self, value: &str) -> bool {
        let is_count = || value.len() <= 3 && value.parse::<u16>().is_ok();
        match self {
            NameKind::Data => true,
            NameKind::Identifier => shapes::is_uuid(value),
            NameKind::QualifiedKey if !shapes::has_random_key(value) => false, // FOREIGN_KEY_CHECKS=0
            NameKind::MechanismSetting if shapes::is_plain_setting(value) => false, // runAsUser: 65534
            NameKind::Evaluated if shapes::is_plain_json_path(value) => false, // TaskToken.$: $$.Task.Token
            _ if self.unnamed_part().is_related() && (is_count() || shapes::is_algorithm(value)) => false,
            _ => self.is_secret() && !shapes::is_public_value(value),
        }
    }
}

/// Whether a value below a weak name is a plain setting, an address, or the name of a secret, such as `DB_PASSWORD`.
/// A password such as `Sunshine_123` has the shape of a setting, so that shape does not count for a qualified name.
pub fn is_ordinary_value(value: &str, kind: NameKind) -> bool {
    let is_name = value.bytes().all(|byte| byte.is_ascii_alphabetic() || b"_-.".contains(&byte));
    let is_variable = shapes::is_environment_variable(value) && value.contains('_');
    let names_secret = is_name && (is_variable || is_secret_name(value));
    let is_setting = shapes::is_plain_setting(&shapes::without_account_number(value).replace(' ', "-"));
    (kind != NameKind::Qualified && is_setting) || shapes::is_address(value) || names_secret
}

/// Whether a member is public even if it is hidden for its name or its parent's: `tenant_id: …` or `secretKey: DATABASE_URL`.
pub fn is_public_member(name: &str, value: Cursor) -> bool {
    if matches!(name, "secret" | "secretKey") {
        let is_upper_case = |text: &str| text.bytes().all(|byte| byte.is_ascii_uppercase() || byte == b'_');
        return value.str().is_some_and(|text| text.contains('_') && is_upper_case(&text));
    }
    matches!(name.as_bytes(), [_, .., b'i' | b'I', b'd' | b'D'])
        && matches!(&words(name)[..], [.., owner, last] if last == "id" && lists::ID_OWNERS.contains(&owner.as_str()))
        && NameKind::of(name) == NameKind::Plain
}

/// The attribute that is marked only because the provider marks every such value: that of an unencrypted parameter with no sign of a
/// secret in its name or value. It stays redacted, but its copies do not. A secret that is passed to it is known from its own mark.
pub fn plain_attribute(r#type: &str, attributes: Cursor) -> Option<&'static str> {
    let plain_types = ATTRIBUTES.plain_parameters.get(r#type)?;
    let (name, value) = (attributes.text_of("name")?, attributes.text_of("value")?);
    let mut words = value.split(|each: char| !each.is_ascii_alphanumeric() && each != '_');
    let is_plain = plain_types.contains(&attributes.text_of("type")?)
        && !is_secret_name(&name)
        && !value.contains('@')
        && !words.any(is_secret_name);
    is_plain.then_some("value")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_qualified_key_holds_only_a_random_value() {
        for value in ["9f3c1ab47de05562", "rk_test_Zq7xKm4TwbHs8dLp", "7c9e6679-7425-40de-944b-e07fc1f90ae7"]
        {
            assert!(NameKind::QualifiedKey.holds(value), "{value}");
        }
        for value in [
            "0",
            "digitalSignature",
            "orders.created.v2",
            "org.apache.kafka.common.serialization.StringSerializer",
            "builds/9f3c1ab47de05562.zip",
            "arn:aws:kms:eu-west-1:1:key/mrk-9f3c1ab47de05562",
        ] {
            assert!(!NameKind::QualifiedKey.holds(value), "{value}");
        }
        assert!(NameKind::of("secrets").member("STRIPE_KEY_BILLING").holds("sunshine"));
    }

    #[test]
    fn settings_and_references_are_not_credentials() {
        for value in [
            "",
            "False",
            "$TOKEN",
            "${var.a}",
            "{{ .Values.a }}",
            "$(cat /run/a)",
            "<token>",
            "arn:aws:ssm:::a",
            "models/v2/weights.bin",
            "/etc/app/key.json",
        ] {
            assert!(!NameKind::Credential.holds(value), "{value}");
        }
        for value in [
            "123",
            "$2a$10$abc",
            "$ecret123",
            "${A:-hunter2}",
            "$(echo aGk= | base64 -d)",
            "{{ .a | default \"b\" }}",
            "<x7Yz>",
            "md5",
            "correct.horse",
            "correct/horse",
            "x7Yz/k2.ab",
            "hooks/0123456789abcdef0123/a.json",
        ] {
            assert!(NameKind::Credential.holds(value), "{value}");
        }
    }
}

//! The kinds of secret that a name can suggest.

/// The kinds go from the weakest to the strongest, so that `max` chooses between two names for one value. Any other
/// question has a predicate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum NameKind {
    #[default]
    Plain,
    /// It describes a secret or refers to one: `token_ttl`, `secret_arn`.
    Setting,
    /// It points to a secret, which its member `secret` names: `secret_key_ref`.
    Reference,
    /// It names a setting of a mechanism, so only its content can make it a credential: `secretInit.runAsUser`.
    MechanismSetting,
    /// It may name another kind of key, so only a random value is a credential: `STRIPE_KEY_BILLING`, `primary_key`.
    QualifiedKey,
    /// `secret_id`: a UUID is the credential of a Vault role, and anything else a reference.
    Identifier,
    /// It names something that handles secrets: `externalSecrets`. Whatever has no name of its own below it may be one.
    Mechanism,
    /// It mentions a secret, or is inside one: `SECRETS_BUCKET`, `credentials.user`.
    Related,
    /// Unknown words follow its word for a password, and may only say whose it is: `DB_PASSWORD_BILLING`.
    Qualified,
    /// `Authorization`: a string is a credential, but an object holds access settings.
    Header,
    /// It would be a secret, but ends in `.$`, so Step Functions evaluates its value: `TaskToken.$`.
    Evaluated,
    /// It ends with a word for a credential, or with that and a qualifier: `db_password`, `DB_PASSWORD_PROD`.
    Credential,
    /// It holds the data of a secret resource, whatever that looks like.
    Data,
}

impl NameKind {
    /// Whether some values are hidden for such a name.
    pub fn is_secret(self) -> bool {
        !matches!(self, NameKind::Plain | NameKind::Setting | NameKind::Reference)
    }

    /// Whether the name states that its value is a credential. Any other secret name is *weak*.
    pub fn is_strong(self) -> bool {
        matches!(self, NameKind::Header | NameKind::Evaluated | NameKind::Credential | NameKind::Data)
    }

    /// Whether a name mentions a secret, but may be that of a setting.
    pub fn is_related(self) -> bool {
        matches!(self, NameKind::Related | NameKind::Qualified)
    }

    /// Whether a value of any shape may be a credential, and not only a random one or one that is no plain setting.
    pub fn suspects_any_value(self) -> bool {
        self.is_related() || self.is_strong()
    }

    /// Whether only a random scalar is a credential, so that the name says nothing about members.
    pub(super) fn needs_random_value(self) -> bool {
        matches!(self, NameKind::QualifiedKey | NameKind::Identifier)
    }

    /// Whether the named members of a value are settings, unless their own names or contents say otherwise.
    pub fn is_mechanism(self) -> bool {
        matches!(self, NameKind::Mechanism | NameKind::MechanismSetting)
    }

    /// The kind of a part that has no name of its own, such as a list element.
    pub fn unnamed_part(self) -> NameKind {
        match self {
            NameKind::Evaluated => NameKind::Credential,
            _ if self.is_mechanism() => NameKind::Related,
            _ => self,
        }
    }
}

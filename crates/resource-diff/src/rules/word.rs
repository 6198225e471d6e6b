//! Rule keywords as enums. Each has one catalogue entry.

use crate::kinds::{EqualityKind, Family};

/// A rule keyword, without its arguments.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Word {
    /// The cost of a real difference.
    Cost(Cost),
    /// Which values to compare.
    Scope(Scope),
    /// A property flag.
    Flag(Flag),
    /// A normalizer.
    Equality(EqualityWord),
}

/// The cost of a real difference, lowest first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cost {
    /// An in-place update.
    #[default]
    Mutable,
    /// An update that changes the resource's ID.
    ChangesId,
    /// An update if the number increases, else a replacement.
    IncreaseOnly,
    /// An update if the number decreases, else a replacement.
    DecreaseOnly,
    Immutable,
}

impl Cost {
    /// This cost and the higher ones can force replacement.
    pub const LOWEST_FORCING: Cost = Cost::IncreaseOnly;

    /// Whether it allows a change in only one direction.
    pub(crate) fn has_direction(self) -> bool {
        matches!(self, Cost::IncreaseOnly | Cost::DecreaseOnly)
    }
}

/// Which values to compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// Set by the cloud API.
    Computed,
    /// Never returned by the cloud API.
    WriteOnly,
    /// Defaulted by the cloud API when not configured.
    BackendDefault,
    /// Unset if null, empty or one of the arguments.
    Optional,
    /// Always ignored.
    Ignore,
    /// Ignores configuration changes.
    IgnoreLocal,
    /// Ignores drift.
    IgnoreRemote,
    /// Ignores map keys that only the old side has.
    AllowExtra,
    /// Ignores old-only keys that match a pattern.
    IgnoreKeys,
    /// Redacted in all output.
    Secret,
    /// Stored and shown as a hash.
    Hashed,
    /// Compared by its content hash only.
    Asset,
}

/// A property flag.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flag {
    /// Two resources cannot share the value, so a replacement that sets it deletes the old resource first.
    Unique,
    /// If it forces a replacement, the old resource is deleted first.
    DeleteFirst,
    /// Known during preview despite a pending update.
    Stable,
}

/// A normalizer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EqualityWord {
    /// Converts numbers and booleans to strings.
    String,
    /// Converts integer strings to numbers.
    Integer,
    /// Converts numeric strings to numbers.
    Number,
    /// Converts boolean strings to booleans.
    Boolean,
    /// Numbers as doubles.
    Float64,
    /// Numbers as single-precision floats.
    Float32,
    /// Substitutes a default value.
    Default,
    /// Null is missing.
    NullIsMissing,
    /// Empty values are missing.
    EmptyIsMissing,
    /// A block of zero values is missing.
    DefaultBlock,
    /// Ignores list order.
    Set,
    /// Matches list elements by key.
    Keyed,
    /// A value equals its one-element list.
    OneOrMany,
    /// Ignores letter case.
    CaseInsensitive,
    /// Ignores letter case in map keys.
    KeysCaseInsensitive,
    /// Ignores spaces.
    IgnoreSpaces,
    /// A space is an underscore.
    SpaceIsUnderscore,
    /// Collapses whitespace runs.
    CollapseSpaces,
    /// Trims whitespace.
    Trim,
    /// Trims trailing whitespace.
    TrimEnd,
    /// Normalizes line endings.
    LineEndings,
    /// Removes one trailing slash.
    TrailingSlash,
    /// Removes one trailing dot.
    TrailingDot,
    /// Unicode normalization.
    Nfc,
    /// Parses embedded JSON.
    Json,
    /// A Go duration.
    Duration,
    /// An ISO 8601 duration.
    Iso8601Duration,
    /// A timestamp in any UTC offset.
    Timestamp,
    /// A time of day or a time window.
    TimeOfDay,
    /// A Kubernetes quantity.
    Quantity,
    /// A number of bytes.
    ByteSize,
    /// A size in service-specific units.
    SizeUnit,
    Ip,
    /// A CIDR block.
    Cidr,
    /// `80-80` equals `80`.
    Range,
    Mac,
    /// Ignores case in a URL's scheme and host.
    Url,
    DnsName,
    /// Joins the chunks of a TXT record.
    DnsTxt,
    Email,
    /// Parses embedded YAML.
    Yaml,
    /// Ignores XML formatting.
    Xml,
    /// Canonicalizes Base64, or decodes it for later normalizers.
    Base64,
    /// Canonicalizes percent-encoding, or decodes it for later normalizers.
    UrlEncoded,
    /// Ignores line breaks in keys and certificates.
    Pem,
    /// Ignores line breaks in SSH public keys.
    SshKey,
    /// A string equals its Base64.
    Base64OrPlain,
    /// A string equals its hash.
    HashOf,
    /// Listed synonyms.
    Alias,
    /// An object equals its ID.
    Ref,
    /// An Azure region name.
    AzureLocation,
    ImageRef,
    Uuid,
    Semver,
    /// Synonyms from a built-in table.
    EnumAlias,
    /// An SQL identifier.
    SqlIdentifier,
    /// An AWS account or its root user.
    Principal,
    /// An ARN equals its resource ID.
    ArnId,
    /// A path equals its trailing segments.
    PathSuffix,
    /// A Google Cloud self link equals its resource name.
    GcpLink,
    /// A version equals its leading components.
    VersionPrefix,
    /// Ignores a name's random suffix.
    Autoname,
    /// An AWS IAM policy.
    IamPolicy,
    /// A Google Cloud IAM policy, bindings or members.
    GcpIam,
    /// A `BigQuery` table schema.
    BigquerySchema,
    /// ECS container definitions.
    EcsContainers,
}

impl Word {
    /// Whether it is a cost under which some change forces replacement.
    pub(crate) fn can_replace(self) -> bool {
        matches!(self, Word::Cost(Cost::Immutable | Cost::IncreaseOnly | Cost::DecreaseOnly))
    }

    /// The family. Precedence is resolved separately for each family.
    pub fn family(self) -> Family {
        match self {
            Word::Cost(_) => Family::Cost,
            Word::Scope(_) => Family::Scope,
            Word::Flag(_) => Family::Flag,
            Word::Equality(_) => Family::Equality,
        }
    }

    /// The cost, if it is one.
    pub fn cost(self) -> Option<Cost> {
        if let Word::Cost(cost) = self { Some(cost) } else { None }
    }

    /// The normalizer, if it is one.
    pub fn equality(self) -> Option<EqualityWord> {
        if let Word::Equality(equality) = self { Some(equality) } else { None }
    }
}

impl EqualityWord {
    /// Canonical normalizers map one value; relations compare two.
    pub fn kind(self) -> EqualityKind {
        match self {
            EqualityWord::Float32
            | EqualityWord::NullIsMissing
            | EqualityWord::EmptyIsMissing
            | EqualityWord::DefaultBlock
            | EqualityWord::ArnId
            | EqualityWord::PathSuffix
            | EqualityWord::GcpLink
            | EqualityWord::VersionPrefix
            | EqualityWord::Autoname
            | EqualityWord::Base64OrPlain
            | EqualityWord::HashOf => EqualityKind::Relation,
            _ => EqualityKind::Canonical,
        }
    }

    /// Whether it maps one value to its canonical form.
    pub fn is_canonical(self) -> bool {
        self.kind() == EqualityKind::Canonical
    }

    /// Whether it applies only to scalars, not to documents, missing values or containers.
    pub(crate) fn is_of_scalars(self) -> bool {
        !self.is_of_containers()
            && !matches!(
                self,
                EqualityWord::Default
                    | EqualityWord::NullIsMissing
                    | EqualityWord::EmptyIsMissing
                    | EqualityWord::Json
                    | EqualityWord::Yaml
                    | EqualityWord::Base64
                    | EqualityWord::UrlEncoded
            )
    }

    /// Whether it controls how the children of two containers are matched, so that it must run before they are
    /// compared.
    pub(crate) fn is_of_containers(self) -> bool {
        matches!(
            self,
            EqualityWord::DefaultBlock
                | EqualityWord::Set
                | EqualityWord::Keyed
                | EqualityWord::OneOrMany
                | EqualityWord::KeysCaseInsensitive
                | EqualityWord::Ref
        ) || self.is_of_documents()
    }

    /// Whether it descends into values, exposing nested differences.
    pub(crate) fn opens(self) -> bool {
        self.is_of_containers() || [EqualityWord::Json, EqualityWord::Yaml, EqualityWord::Xml].contains(&self)
    }

    /// Whether it normalizes a specific document format.
    pub(crate) fn is_of_documents(self) -> bool {
        matches!(
            self,
            EqualityWord::IamPolicy
                | EqualityWord::GcpIam
                | EqualityWord::BigquerySchema
                | EqualityWord::EcsContainers
        )
    }

    /// Whether it parses a string into a list or an object.
    pub(crate) fn parses(self) -> bool {
        self.reads_json() || self == EqualityWord::Yaml
    }

    /// Whether it parses strings as JSON.
    pub fn reads_json(self) -> bool {
        self == EqualityWord::Json || self.is_of_documents()
    }
}

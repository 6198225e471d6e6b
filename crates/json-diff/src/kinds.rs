//! Enums and source positions shared with the report schema.

use serde::{Deserialize, Serialize};
#[cfg(feature = "typescript")]
use ts_rs::TS;

/// Declares enums whose variants serialize as strings. The predicate controls when TypeScript types are
/// derived. A lookup table compiles to less code than Serde's derive.
#[macro_export]
macro_rules! words {
    ($typescript:tt $(
        $(#[$meta:meta])*
        pub enum $name:ident { $( $(#[$doc:meta])* $variant:ident = $word:literal, )+ }
    )+) => { $(
        $(#[$meta])*
        #[cfg_attr(all $typescript, derive(ts_rs::TS))]
        pub enum $name { $( $(#[$doc])* #[cfg_attr(all $typescript, ts(rename = $word))] $variant, )+ }

        impl $name {
            /// All variants, in declaration order.
            pub const ALL: &[$name] = &[$( $name::$variant, )+];

            /// Returns the name used in reports.
            pub fn as_str(self) -> &'static str {
                const WORDS: &[&str] = &[$( $word, )+];
                WORDS[self as usize]
            }
        }

        impl serde::Serialize for $name {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                // Static strings cross to JS only once.
                serializer.serialize_unit_variant(stringify!($name), *self as u32, self.as_str())
            }
        }
    )+ };
}

words! { (feature = "typescript")
    /// Whether a value is added, deleted, updated or moved.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum ChangeKind {
        /// Present only in the new document.
        Add = "add",
        /// Present only in the old document.
        Delete = "delete",
        /// Present in both documents.
        Update = "update",
        /// Present in both documents, at different positions.
        Move = "move",
    }
}

words! { (feature = "typescript")
    /// The format of an embedded document.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Embedded {
        /// JSON.
        Json = "json",
        /// YAML.
        Yaml = "yaml",
        /// XML.
        Xml = "xml",
        /// Base64.
        Base64 = "base64",
        /// Percent-encoding.
        Url = "url",
    }
}

words! { (feature = "typescript")
    /// The type of a value.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum ValueType {
        /// `null`
        Null = "null",
        /// `true` or `false`
        Boolean = "boolean",
        /// An exact decimal number.
        Number = "number",
        /// A string.
        String = "string",
        /// A list.
        List = "list",
        /// An object.
        Map = "map",
        /// A file.
        Asset = "asset",
        /// An archive of files.
        Archive = "archive",
        /// A secret whose inner type is not known.
        Secret = "secret",
        /// Known after apply.
        Unknown = "unknown",
        /// An output value.
        Output = "output",
        /// A reference to a resource.
        Reference = "reference",
    }
}

words! { (feature = "typescript")
    /// The severity of a diagnostic.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Severity {
        /// All or part of the input could not be used.
        Error = "error",
        /// The input was used but probably contains a mistake.
        Warning = "warning",
        /// Informational.
        Note = "note",
    }
}

/// The definition of equality when no rule applies.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "typescript", derive(TS))]
#[serde(rename_all = "kebab-case")]
pub enum Dialect {
    /// Null differs from a missing key, and numbers are decimals.
    #[default]
    Json,
    /// Matches the Pulumi engine: a null property equals a missing one.
    Pulumi,
}

/// A range in an input.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(TS))]
pub struct Range {
    /// The inclusive start.
    pub start: Position,
    /// The exclusive end.
    pub end: Position,
}

/// A position in an input.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(TS))]
pub struct Position {
    /// The offset in UTF-16 code units, including any byte order mark, for use with `text.slice(offset)`.
    pub offset: u32,
    /// The 1-based line number. Lines end with CR, LF or CRLF.
    pub line: u32,
    /// The 1-based column in UTF-16 code units, excluding any byte order mark.
    pub column: u32,
}

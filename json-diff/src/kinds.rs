//! The closed enums of a report that this crate speaks in, and positions in a text.

use serde::{Deserialize, Serialize};
#[cfg(feature = "typescript")]
use ts_rs::TS;

/// Declares closed enums with the word that each variant is in a report. The predicate in brackets says when TypeScript's types
/// are made of them. (Serde's derive writes a call for each variant; a table of words is a third of that in the module.)
#[macro_export]
macro_rules! words {
    ($typescript:tt $( $(#[$meta:meta])* pub enum $name:ident { $( $(#[$doc:meta])* $variant:ident = $word:literal, )+ } )+) => { $(
        $(#[$meta])*
        #[cfg_attr(all $typescript, derive(ts_rs::TS))]
        pub enum $name { $( $(#[$doc])* #[cfg_attr(all $typescript, ts(rename = $word))] $variant, )+ }

        impl $name {
            /// All variants, in their order.
            pub const ALL: &[$name] = &[$( $name::$variant, )+];

            /// The word that stands for this variant.
            pub fn as_str(self) -> &'static str {
                const WORDS: &[&str] = &[$( $word, )+];
                WORDS[self as usize]
            }
        }

        impl serde::Serialize for $name {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                // A text that stands still crosses once.
                serializer.serialize_unit_variant(stringify!($name), *self as u32, self.as_str())
            }
        }
    )+ };
}

words! { (feature = "typescript")
    /// Which sides have a value.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum ChangeKind {
        /// Only the new side.
        Add = "add",
        /// Only the old side.
        Delete = "delete",
        /// Both.
        Update = "update",
        /// Both, elsewhere.
        Move = "move",
    }
}

words! { (feature = "typescript")
    /// The notation of an embedded document.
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
    /// The types of values.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum ValueType {
        /// `null`
        Null = "null",
        /// `true` or `false`
        Boolean = "boolean",
        /// A decimal.
        Number = "number",
        /// A text.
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
        /// Known after the apply.
        Unknown = "unknown",
        /// An output value.
        Output = "output",
        /// A reference to a resource.
        Reference = "reference",
    }
}

words! { (feature = "typescript")
    /// How much a diagnostic matters.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Severity {
        /// It, or a part of it, was not used.
        Error = "error",
        /// It was used, and is likely wrong.
        Warning = "warning",
        /// Worth knowing.
        Note = "note",
    }
}

/// What equal means without rules.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "typescript", derive(TS))]
#[serde(rename_all = "kebab-case")]
pub enum Dialect {
    /// Null differs from a missing key, and numbers are decimals.
    #[default]
    Json,
    /// As Pulumi's engine compares objects: null is missing inside them.
    Pulumi,
}

/// A stretch of an input; the end is exclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(TS))]
pub struct Range {
    /// Its start.
    pub start: Position,
    /// Its end.
    pub end: Position,
}

/// A place in an input.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(TS))]
pub struct Position {
    /// UTF-16 code units before it, a byte order mark included, so that `text.slice(offset)` works.
    pub offset: u32,
    /// From 1. Lines end with CR, LF or CRLF.
    pub line: u32,
    /// UTF-16 code units since the start of the line, from 1; a byte order mark does not count.
    pub column: u32,
}

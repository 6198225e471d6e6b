//! The one list of the values that a reader finds secret. Both the redacted paths and the search for copies are built from it.

use crate::secrets::names::NameKind;
use json_diff::path::Path;
use json_diff::path_set::PatternSet;

/// Why a value is redacted, which decides whether its copies are too.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SecretEvidence {
    /// Its name is cut off, so it counts as one with a weak name.
    Suspect,
    /// A name outside the document makes it a likely credential, as `credentials:` does after `@@`.
    Named(NameKind),
    /// The input or its provider declares it secret.
    Declared,
}

#[derive(Clone, Debug, Default)]
pub struct SecretList {
    paths: PatternSet,
    /// One for each path.
    evidence: Vec<SecretEvidence>,
}

impl SecretList {
    pub fn declared(paths: Vec<Path>) -> SecretList {
        SecretList {
            evidence: vec![SecretEvidence::Declared; paths.len()],
            paths: paths.into_iter().collect(),
        }
    }

    #[must_use]
    pub fn with_declared(self, paths: Vec<Path>) -> SecretList {
        if paths.is_empty() {
            return self;
        }
        let own = self.paths.list().iter().cloned().zip(self.evidence);
        let declared = paths.into_iter().map(|path| (path, SecretEvidence::Declared));
        own.chain(declared).collect::<Vec<_>>().into()
    }

    /// The paths to redact.
    pub fn paths(&self) -> &PatternSet {
        &self.paths
    }

    /// The evidence for the path at an index.
    pub fn evidence(&self, index: usize) -> SecretEvidence {
        self.evidence[index]
    }
}

impl From<Vec<(Path, SecretEvidence)>> for SecretList {
    fn from(entries: Vec<(Path, SecretEvidence)>) -> SecretList {
        SecretList {
            evidence: entries.iter().map(|(_, evidence)| *evidence).collect(),
            paths: entries.into_iter().map(|(path, _)| path).collect(),
        }
    }
}

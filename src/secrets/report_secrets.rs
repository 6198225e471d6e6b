//! The one set of secrets of a report.

use super::texts::SecretTexts;
use std::cell::OnceCell;
use std::rc::Rc;

/// Adds the secrets that only a search of the whole input finds.
type AddSecrets = Box<dyn Fn(&mut SecretTexts)>;

/// Searching two documents takes longer than comparing them, so the search can wait until something is displayed.
#[derive(Clone, Default)]
pub struct ReportSecrets {
    known: Rc<SecretTexts>,
    deferred: Option<Rc<DeferredSearch>>,
}

struct DeferredSearch {
    search: AddSecrets,
    result: OnceCell<Rc<SecretTexts>>,
}

impl ReportSecrets {
    pub fn deferred(known: SecretTexts, search: AddSecrets) -> ReportSecrets {
        let deferred = DeferredSearch { search, result: OnceCell::new() };
        ReportSecrets { known: Rc::new(known), deferred: Some(Rc::new(deferred)) }
    }

    /// The secrets of several parts of one input, and some `others`.
    pub fn of_parts(parts: Vec<ReportSecrets>, mut others: SecretTexts) -> ReportSecrets {
        for part in &parts {
            others.extend(&part.known);
        }
        let search = move |texts: &mut SecretTexts| parts.iter().for_each(|part| texts.extend(part.all()));
        ReportSecrets::deferred(others, Box::new(search))
    }

    /// The secrets that are known without the search. They include all declared ones.
    pub fn known(&self) -> &SecretTexts {
        &self.known
    }

    /// Runs the search, unless it has run.
    pub fn all(&self) -> &Rc<SecretTexts> {
        let Some(deferred) = &self.deferred else { return &self.known };
        deferred.result.get_or_init(|| {
            let mut texts = SecretTexts::clone(&self.known);
            (deferred.search)(&mut texts);
            texts.spare_resource_names();
            Rc::new(texts)
        })
    }

    /// Whether the set is empty and complete. This does not run the search.
    pub fn is_known_empty(&self) -> bool {
        let complete = self.deferred.as_ref().map_or(Some(&self.known), |deferred| deferred.result.get());
        complete.is_some_and(|texts| texts.is_empty())
    }
}

impl From<&Rc<SecretTexts>> for ReportSecrets {
    fn from(all: &Rc<SecretTexts>) -> ReportSecrets {
        ReportSecrets { known: Rc::clone(all), deferred: None }
    }
}

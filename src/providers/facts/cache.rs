//! Shares decoded facts, and the rules that are compiled from them, between comparisons.
//!
//! Decoding a Deployment and indexing its rules takes longer than comparing two small manifests. Both caches find an entry by
//! everything that it was computed from, never by the type's name alone, so no result depends on an earlier call.

use super::table::{TableLines, TypeFacts, table_key};
use crate::schema::FactLookup;
use resource_diff::rules::{Rule, Rules};
use std::cell::RefCell;
use std::rc::Rc;

thread_local! {
    /// An entry's weight is the length of its lines in the table.
    static DECODED: RefCell<Recent<(TableLines, Rc<TypeFacts>)>> =
        const { RefCell::new(Recent::new(Capacity { entries: 256, weight: 400_000 })) };

    /// An entry's weight is its number of rules.
    static COMPILED: RefCell<Recent<CompiledRules>> =
        const { RefCell::new(Recent::new(Capacity { entries: 64, weight: 20_000 })) };
}

impl TypeFacts {
    /// Looks up a Terraform, Pulumi, Kubernetes or `CloudFormation` type.
    pub fn find(lookup: &FactLookup, r#type: &str) -> Option<Rc<TypeFacts>> {
        let key = table_key(r#type);
        let lines = TableLines::find(lookup, &key)?;

        DECODED.with_borrow_mut(|cache| {
            if let Some((_, facts)) = cache.find(|(known, facts)| facts.name == key && *known == lines) {
                return Some(Rc::clone(facts));
            }

            let facts = Rc::new(TypeFacts::decode(key, &lines)?);
            cache.insert(lines.size(), (lines, Rc::clone(&facts)));
            Some(facts)
        })
    }
}

struct CompiledRules {
    given: Rules,
    of_facts: Vec<Rc<Rule>>,
    combined: Rc<Rules>,
}

/// Like [`Rules::with_fallbacks`], but equal arguments share one result.
pub fn combined_rules(given: &Rules, of_facts: Vec<Rc<Rule>>) -> Rc<Rules> {
    COMPILED.with_borrow_mut(|cache| {
        // Comparing the rule lists is cheap: most rules are shared, and `Rc` compares those by address.
        if let Some(known) =
            cache.find(|known| known.given.is_interchangeable_with(given) && known.of_facts == of_facts)
        {
            return Rc::clone(&known.combined);
        }

        let combined = Rc::new(given.with_fallbacks(&of_facts));
        let weight = given.rules().len() + of_facts.len();
        cache
            .insert(weight, CompiledRules { given: given.clone(), of_facts, combined: Rc::clone(&combined) });
        combined
    })
}

/// A small cache that drops the least recently used entry.
struct Recent<T> {
    /// Each with its weight, most recently used last.
    entries: Vec<(usize, T)>,
    capacity: Capacity,
}

struct Capacity {
    entries: usize,
    weight: usize,
}

impl<T> Recent<T> {
    const fn new(capacity: Capacity) -> Self {
        Recent { entries: Vec::new(), capacity }
    }

    fn find(&mut self, is_wanted: impl Fn(&T) -> bool) -> Option<&T> {
        let index = self.entries.iter().rposition(|(_, entry)| is_wanted(entry))?;
        let found = self.entries.remove(index);
        self.entries.push(found);
        self.entries.last().map(|(_, entry)| entry)
    }

    fn insert(&mut self, weight: usize, entry: T) {
        if weight > self.capacity.weight {
            return;
        }

        self.entries.push((weight, entry));
        while self.entries.len() > self.capacity.entries || self.weight() > self.capacity.weight {
            self.entries.remove(0);
        }
    }

    fn weight(&self) -> usize {
        self.entries.iter().map(|(weight, _)| weight).sum()
    }
}

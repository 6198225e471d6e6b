//! A pair has the same action at the top level, and inside an object, list, set, keyed element or parsed string.

use crate::examples::{examples, normalizers};
use crate::pair::{Pair, assert_none, is_empty};
use crate::places::PLACES;

#[test]
fn a_pair_has_the_same_action_in_every_place() {
    let mut violations = Vec::new();
    for pair in examples() {
        let immutable = pair.clone().immutable();
        let alone = immutable.decide();
        assert!(alone.is_ok(), "{immutable:?}: {alone:?}");

        for place in PLACES {
            // The cost is on the value itself, or inherited from the value around it.
            let placed = [place.around(&immutable), place.around(&pair).map(Pair::immutable)];
            for placed in placed.into_iter().flatten() {
                let decision = placed.decide();
                if decision != alone {
                    violations.push(format!("{placed:?}: {decision:?}, but {alone:?} alone"));
                }
            }
        }
    }
    assert_none(&violations);
}

#[test]
fn a_keyword_for_unset_values_changes_nothing_if_both_are_set() {
    const NEIGHBORS: [&str; 5] =
        [r#"default("zz")"#, "null-is-missing", "empty-is-missing", "default-block", "optional"];

    let mut violations = Vec::new();
    for normalizer in normalizers() {
        for pair in normalizer.pairs.iter().filter(|pair| pair.both(|value| !is_empty(value))) {
            let alone = pair.clone().immutable().decide();

            for neighbor in NEIGHBORS {
                for keywords in [[normalizer.keyword, neighbor], [neighbor, normalizer.keyword]] {
                    let combined = Pair::new(&keywords, pair.old.clone(), pair.new.clone()).immutable();
                    let decision = combined.decide();
                    if decision != alone {
                        violations.push(format!("{combined:?}: {decision:?}, but {alone:?} alone"));
                    }
                }
            }
        }
    }
    assert_none(&violations);
}

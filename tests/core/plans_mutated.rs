//! Reading the whole report of a corrupted plan never panics and never returns an empty result. `npm run check -- fuzz plans` tries more
//! inputs.

use crate::core_tests::support::broken::{Dice, broken};
use crate::core_tests::support::whole_report::is_refused;
use json_diff::json::{Limits, read};
use std::fs;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// A few seconds' worth.
const MUTATIONS: u64 = 300;

/// A corrupted text and its original plan.
type Seed = (String, String);

fn checked(seed: u64, plan: &str) -> Result<bool, String> {
    let mut dice = Dice::new(seed);
    let (text, names) = broken(&mut dice, plan);
    let outcome = catch_unwind(AssertUnwindSafe(|| is_refused(&text, &mut dice)));
    let outcome = outcome.unwrap_or_else(|_| Err("it panics".to_owned()));
    outcome.map_err(|fault| format!("mutation {seed} ({}): {fault}", names.join(", ")))
}

/// The JSON files of a folder, with their names.
fn files(folder: &str) -> Vec<Seed> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let mut paths: Vec<_> =
        paths.filter(|path| path.extension().is_some_and(|extension| extension == "json")).collect();
    paths.sort();
    paths.into_iter().map(|path| (path.display().to_string(), fs::read_to_string(path).unwrap())).collect()
}

/// The plans from the case files, and the generated ones.
fn seeds() -> Vec<Seed> {
    let mut seeds = files("tests/plans/generated");
    for (name, text) in files("tests/plans") {
        let file = read(text.into_bytes(), Limits::default()).unwrap();
        for case in file.elements(file.member(file.root(), "cases").unwrap()) {
            let plan = file.member(case, "plan").map(|plan| file.raw(plan).to_owned());
            let plan = plan.or_else(|| file.member(case, "text").map(|text| file.text(text)));
            seeds.push((name.clone(), plan.unwrap()));
        }
    }
    seeds
}

#[test]
#[ignore = "slow"]
fn broken_plans_are_read_or_refused() {
    let seeds = seeds();
    assert!(seeds.len() > 20, "only {} plans were found", seeds.len());
    let (mut refused, mut faults) = (0, Vec::new());
    for at in 0..MUTATIONS {
        let (name, plan) = &seeds[at as usize % seeds.len()];
        match checked(at, plan) {
            Ok(is_refused) => refused += u64::from(is_refused),
            Err(fault) => faults.push(format!("{name}: {fault}")),
        }
    }
    eprintln!("of {MUTATIONS} broken plans {refused} are refused");
    assert!(refused < MUTATIONS / 2, "most are refused: that tests little");
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}

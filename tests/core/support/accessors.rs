//! Every accessor of a report. A test in secrets.rs checks that none is missing.

use whyreplace::Comparison;
use whyreplace::schema::UnlistedKind;

/// An accessor's output, for one resource if it takes one.
pub type Accessor = fn(&Comparison, u32) -> String;

pub const ACCESSORS: [(&str, Accessor); 50] = [
    ("depends_on_rules", |comparison, _| format!("{:?}", comparison.depends_on_rules())),
    ("is_settled_by_rules", |comparison, id| comparison.is_settled_by_rules(id).to_string()),
    ("object_names", |comparison, _| format!("{:?}", comparison.object_names())),
    ("object", |comparison, _| format!("{:?}", comparison.object(0).map(|object| object.findings(0)))),
    ("is_unchanged", |comparison, id| comparison.is_unchanged(id).to_string()),
    ("report", |comparison, _| format!("{:?}", comparison.report())),
    ("overview", |comparison, _| format!("{:?}", comparison.overview())),
    ("diagnostics", |comparison, _| format!("{:?}", comparison.diagnostics())),
    ("coverage", |comparison, id| format!("{:?}", comparison.coverage(id))),
    ("conclusion", |comparison, id| format!("{:?}", comparison.conclusion(id))),
    // The user's own rules are returned as they are written.
    ("generator_rules", |comparison, _| {
        let rules = comparison.generator_rules().rules;
        format!("{:?}", Vec::from_iter(rules.iter().filter(|rule| rule.is_fallback)))
    }),
    ("classify_sample", |comparison, _| format!("{:?}", comparison.classify_sample())),
    ("sole_document", |comparison, _| format!("{:?}", comparison.sole_document())),
    ("top_level_keys", |comparison, _| format!("{:?}", comparison.top_level_keys())),
    ("unchanged_values", |comparison, id| format!("{:?}", comparison.unchanged_values(id))),
    ("keeps_element", |comparison, id| format!("{:?}", comparison.keeps_element(id, &["lines".to_owned()]))),
    ("findings", |comparison, id| format!("{:?}", comparison.findings(id))),
    ("main_findings", |comparison, id| format!("{:?}", comparison.main_findings(id))),
    ("rows", |comparison, id| format!("{:?}", comparison.rows(id))),
    ("successor_rows", |comparison, id| format!("{:?}", comparison.successor_rows(id))),
    ("object_name", |comparison, id| format!("{:?}", comparison.object_name(id))),
    ("diff_arguments", |comparison, id| format!("{:?}", comparison.diff_arguments(id))),
    ("changed_properties", |comparison, id| format!("{:?}", comparison.changed_properties(id))),
    ("update_body", |comparison, _| format!("{:?}", comparison.update_body())),
    ("spellings", |comparison, id| format!("{:?}", comparison.spellings(id))),
    ("causes", |comparison, _| format!("{:?}", comparison.causes())),
    ("groups", |comparison, id| format!("{:?}", comparison.groups(id))),
    ("keys", |comparison, id| {
        let keys = UnlistedKind::ALL.iter().map(|kind| comparison.keys(id, *kind, 0));
        format!("{:?}", keys.collect::<Vec<_>>())
    }),
    ("detail", |comparison, id| {
        let findings = comparison.findings(id);
        let details = findings.iter().map(|finding| comparison.detail(finding.id));
        format!("{:?}", details.collect::<Vec<_>>())
    }),
    ("detailed_diff", |comparison, id| format!("{:?}", comparison.detailed_diff(id))),
    ("affects", |comparison, id| format!("{:?}", comparison.affects(id))),
    ("dependents", |comparison, id| format!("{:?}", comparison.dependents(id))),
    ("because", |comparison, id| format!("{:?}", comparison.because(id))),
    ("parents", |comparison, id| format!("{:?}", comparison.parents(id))),
    ("is_avoided_by_moves", |comparison, id| format!("{:?}", comparison.is_avoided_by_moves(id))),
    ("security_changes", |comparison, id| format!("{:?}", comparison.security_changes(id))),
    ("values", |comparison, id| format!("{:?}", comparison.values(id))),
    ("really_changes", |comparison, id| format!("{:?}", comparison.really_changes(id))),
    ("grouping", |comparison, id| format!("{:?}", comparison.grouping(id))),
    ("conversation", |comparison, id| format!("{:?}", comparison.conversation(id))),
    ("impact", |comparison, id| format!("{:?}", comparison.impact(id))),
    ("pair_impact", |comparison, _| format!("{:?}", [true, false].map(|each| comparison.pair_impact(each)))),
    ("fixes", |comparison, id| format!("{:?}", comparison.fixes(id))),
    ("primary_fixes", |comparison, id| format!("{:?}", comparison.primary_fixes(id))),
    ("settings", |comparison, id| {
        let names = ["password", "text", "blanks", "lines", "json", "tags.deep", "retyped", "marked"];
        format!("{:?}", comparison.settings(id, &names.map(str::to_owned)))
    }),
    // It returns the user's own documents by design, for the page's call of `diff`.
    ("input_json", |comparison, _| comparison.input_json().is_some().to_string()),
    // It returns the new document's own secrets by design. tests/package/pairs/pair-fix.test.ts checks that it has none of the old one.
    ("corrected_new", |comparison, _| comparison.corrected_new().is_some().to_string()),
    // Its names are only matched. tests/package/pairs/stream-gates.test.ts checks that a gate prints none.
    ("stream_pairing", |comparison, _| comparison.stream_pairing().is_some().to_string()),
    // The other accessors read the result of deciding again.
    ("with_secrets_of", |_, _| String::new()),
    ("decide", |_, _| String::new()),
];

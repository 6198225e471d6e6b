//! The generated files: data of the npm package, a schema for editors, and the reference pages for rules and diagnostics.

use json_diff::diagnostic::Code;
use resource_diff::rules::REFUSED_WARNINGS;
use serde_json::{Value, json};
use std::fmt::Write as _;
use std::fs;
use std::path::Path;
use whyreplace::schema::{Family, WordDescription};

/// The files generated from the sources, with their expected contents.
fn made() -> [(&'static str, String); 7] {
    [
        ("js/generated/catalogue.ts", typescript()),
        ("js/generated/identifiers.ts", identifiers()),
        ("js/generated/impact.ts", impact_lists()),
        ("js/generated/refusals.ts", refusals()),
        ("js/generated/rules.schema.json", schema()),
        ("docs/rules.md", reference()),
        ("docs/diagnostics.md", diagnostics()),
    ]
}

#[test]
fn generated_files_are_up_to_date() {
    for (file, expected) in made() {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(file);
        if std::env::var_os("UPDATE").is_some() {
            fs::write(&path, &expected).unwrap();
        }
        let committed = fs::read_to_string(&path).unwrap_or_default();
        assert!(committed == expected, "{file} is stale; run: npm run update");
    }
}

/// The catalogue as data of the npm package.
fn typescript() -> String {
    let mut text = String::from(
        "// Generated from crates/resource-diff/src/rules/catalogue.rs by `npm run update`. Do not edit.\n\n\
         import type { WordDescription } from \"./types.js\";\n\n\
         /** All rule keywords, in display order. */\n\
         export const CATALOGUE: readonly WordDescription[] = [\n",
    );
    for word in whyreplace::catalogue() {
        writeln!(text, "  {},", serde_json::to_string(&word).unwrap()).unwrap();
    }
    text.push_str(
        "];\n\n/** The name of a rule keyword, without its arguments. */\nexport type WordName =\n",
    );
    for word in whyreplace::catalogue() {
        writeln!(text, "  | \"{}\"", word.name).unwrap();
    }
    text.truncate(text.trim_end().len());
    text.push_str(";\n");
    text
}

fn identifiers() -> String {
    format!(
        "// Generated from src/providers/mod.rs by `npm run update`. Do not edit.\n\n\
         /** The attributes that identify an object. */\n\
         export const IDENTIFIERS: readonly string[] = {};\n",
        json!(whyreplace::internals::IDENTIFIERS)
    )
}

fn refusals() -> String {
    format!(
        "// Generated from crates/resource-diff/src/rules/lint.rs by `npm run update`. Do not edit.\n\n\
         /** The warnings for which `diff` refuses a rule set, as it does for any error. */\n\
         export const REFUSED_RULE_CODES: readonly string[] = {};\n",
        json!(REFUSED_WARNINGS.map(Code::as_str))
    )
}

/// The lists that views need for saved reports too, where there is no core to ask.
fn impact_lists() -> String {
    let lists = [
        ("DELETED_ONLY_IF_EMPTY", "types", "deletedOnlyIfEmpty"),
        ("ATTACHMENT_TYPES", "attachments", "types"),
        ("ATTACHMENT_IDENTITY", "attachments", "identity"),
        ("ATTACHMENT_PRINCIPALS", "attachments", "principals"),
        ("ATTACHMENT_TARGETS", "attachments", "targets"),
    ];

    let mut text = String::from("// Generated from data/impact/ by `npm run update`. Do not edit.\n\n");
    for (name, file, field) in lists {
        let json = fs::read_to_string(format!("data/impact/{file}.json")).unwrap();
        let table: Value = serde_json::from_str(&json).unwrap();
        writeln!(text, "export const {name}: readonly string[] = {};", table[field]).unwrap();
    }
    text
}

/// A JSON Schema that lets editors complete rule sets.
fn schema() -> String {
    let word = |word: WordDescription| {
        let WordDescription { name, meaning, stands_alone, arguments, .. } = word;
        let described = |mut schema: Value| {
            schema["description"] = json!(meaning);
            schema
        };
        let brackets = json!({ "type": "string", "pattern": format!("^{name} *\\\\(.*\\\\)$") });
        let alone = stands_alone.then(|| described(json!({ "const": name })));
        let bracketed = (!arguments.is_empty()).then(|| described(brackets));
        alone.into_iter().chain(bracketed)
    };
    let schema = json!({
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": "whyreplace rules",
        "description": "Maps each resource type (* for all) to property path patterns, and each pattern to one or more rule keywords.",
        "type": "object",
        "properties": { "$schema": { "type": "string" } },
        "additionalProperties": {
            "type": "object",
            "additionalProperties": { "$ref": "#/definitions/words" },
        },
        "definitions": {
            "words": {
                "anyOf": [
                    { "$ref": "#/definitions/word" },
                    { "type": "array", "items": { "$ref": "#/definitions/word" } },
                ],
            },
            "word": { "anyOf": whyreplace::catalogue().flat_map(word).collect::<Vec<_>>() },
        },
    });
    format!("{}\n", serde_json::to_string_pretty(&schema).unwrap())
}

/// A resource that needs a keyword of each family.
const EXAMPLE: &str = r#"```jsonc
// type topic
// state
{
  "name": "orders",
  "partitions": "6",
  "timeout": "90s",
  "env": [{ "name": "HOST", "value": "a" }, { "name": "PORT", "value": "80" }],
  "policy": "{\"Action\": \"read\"}",
  "tags": { "aws:stack": "shop" },
  "url": "kafka-3.example.com:9092"
}
// new
{
  "name": "orders",
  "partitions": 6,
  "timeout": "1m30s",
  "env": [{ "name": "PORT", "value": "80" }, { "name": "HOST", "value": "a" }],
  "policy": "{\"Action\": [\"read\"]}",
  "tags": {}
}
// rules
{
  "topic": {
    "name": "immutable",
    "partitions": ["integer", "increase-only"],
    "timeout": "duration",
    "env": "keyed(name)",
    "policy": ["json", "immutable"],
    "policy.Action": ["one-or-many", "set"],
    "url": ["computed", "stable"]
  },
  "*": { "tags": "ignore-keys(\"aws:*\")" }
}
```
"#;

const INTRODUCTION: &str = "\
<!-- Generated from crates/resource-diff/src/rules/catalogue.rs by `npm run update`. Do not edit. -->

# Rule reference

Rules describe how a cloud API treats each property: whether a change forces replacement, which differences to ignore, and
which values are equivalent. They are optional. For a plan, rules affect the diagnosis but never the planned actions.

A rule set is a JSON object that maps resource types to property paths, and each path to one or more keywords. Use `*` to
match every type. For a plan, you can also use an address, with or without its index, or a Pulumi type as reports print it.
A manifest gets the [rules for its kind](kubernetes.md#rules-for-a-kind).

";

const USAGE: &str = r#"
## Paths

| Pattern | Matches |
|---|---|
| `backup.days` | A nested property |
| `tags["app.kubernetes.io/name"]` | A key that contains dots or brackets |
| `tags.*` | Every key or element one level down |
| `ports[0]` | A list element by index |
| `containers[*].image` | A property of every list element |
| `env[name="PORT"].value` | A property of one element in a `keyed` list |
| `policy.Statement[*].Action` | A value inside a string, if `policy` has a keyword such as `json` or `yaml`. [`secret`](#paths-of-secrets) needs neither. |

Only `secret` has a recursive wildcard, and any other rule with `**` is refused. With [`live`](diff.md#with-a-live-object), `diff` accepts
`"3"` for `3` in a response at any depth, without a rule. Otherwise, `"*": "string"` covers top-level properties, and `"limits.*": "string"`
covers the members of `limits`. If a deeper mismatch would force replacement, `diff` throws and names the rule to add. Keep a path's other
keywords, as in `"*": ["string", "immutable"]`. A scalar with its own normalizer needs `string` last. These rules also apply inside `json`
and `yaml` strings, where types may matter.

In a quoted key, write `\"`, `\\` and `\*` for those literal characters. Key names in paths and arguments match in their exact
letter case, even under `keys-case-insensitive`.

A key with dots needs its quotes: `config.sasl.login` is a nested property, and `config["sasl.login"]` is one key.

A rule that forces replacement must be able to match. If it misses a changed key by a typo, by its quotes or by its shape, as `disks.0.type` misses
`disks[0].type`, `diff` throws, and no gate that a replacement could fail passes. The error says what to write.

## Precedence

Each keyword belongs to one of four families: cost (update or replace), scope, flags and equality. The most specific pattern wins
separately in each family, so a nested `keyed(name)` does not cancel `immutable` on its parent. A longer pattern is more specific.
Between equally long ones, a name precedes a wildcard, and a type precedes `*`. Nothing cancels `secret`.
In a three-way comparison (`remote`), a parent's `immutable` or `ignore` applies despite more specific rules.

`{"*": {"*": "ignore", "name": "immutable"}}` would ignore `name` too, so it is refused. To compare only that key, give it a
scope of its own: `["optional", "immutable"]`.

Cost, scope and flag keywords also apply to nested properties. Normalizers apply only at their own path, from left to right.
[Combining rules](#combining-rules) has the corner cases.

## Arguments

Arguments go in parentheses, as in `default(30)` or `keyed(namespace, name)`. Some keywords accept a reason as
documentation: `ignore("set by the autoscaler")`. Two modifiers affect three-way comparisons:

- `local` applies a cost to configuration changes, and ignores drift.
- `generated` marks a generated rule. A handwritten rule with the same keyword takes precedence.

## Editor support

Reference the package's JSON Schema to get completion and keyword descriptions:

```json
{
  "$schema": "./node_modules/whyreplace/dist/package/rules.schema.json",
  "topic": { "name": "immutable" }
}
```
"#;

/// The corner cases, which follow the keywords.
const APPENDIX: &str = r#"
## Combining rules

Setting or removing a block or element also counts as adding or removing each of its members. So an `immutable` member forces
replacement, unless its own scope or default makes that no change. `allow-extra` does not prevent this, nor does an inherited
`computed`, `backend-default` or `write-only`.

In a `keyed` list, the cost of the key says whether elements come and go in place. Beside `"disks": "keyed(name)"` and
`"disks[*].kind": "immutable"`, editing a disk's `kind` always replaces:

| Further rule | Adding or removing a disk |
|---|---|
| `"disks[*].name": "mutable"` | Updates. With several keys, each needs the rule. An inherited `mutable` does not count. |
| `immutable` on `disks[*].name` or `disks` | Replaces |
| None | `diff` and generated code throw, unless another change replaces. If an unknown value may settle the question, they report a replacement until it is known. A report predicts a replacement, with a warning. |

A provider's fact, or a rule that selects an element, such as `disks[name="boot"].kind`, counts despite a `mutable` key.

An unknown block is assumed to change the values that the old one holds. It can still add an immutable key, so pass `unknown()`
for the smallest value that you can, and decide again once it is known.

The declaration of the type `RuleSet` specifies how defaults, lists, nulls and secrets combine with other keywords.

## Paths of secrets

Only `secret` accepts `disks.0.key`, `$.name`, `$..name`, `**.name` and a key without its quotes. If its path matches nothing
in a resource, it matches by its keys at any depth: `variables.LICENSE` hides `environment[0].variables.LICENSE`, `config.sasl`
hides `config["sasl.login"]`, and `LICENSE` hides `env[name="LICENSE"].value`. A written index or selector still selects. The rule's
other keywords, including `hashed`, apply only to the path as written.

A `secret` rule also applies if its address omits the outer modules: `aws_lambda_function.api` covers
`module.app.aws_lambda_function.api`. No other keyword does.
"#;

const NORMALIZERS: &str = "\
## Equality: normalizers

Use a normalizer only if the cloud API treats both forms alike. If a normalizer follows a standard or another
tool, its effect names that source in parentheses.

### Types";

/// The first keyword of each table, and the text above it.
const TABLES: [(&str, &str); 12] = [
    ("mutable", "## Cost: update or replace"),
    ("computed", "## Scope: ignored and special properties"),
    ("unique", "## Flags"),
    ("integer", NORMALIZERS),
    ("default", "### Missing values"),
    ("set", "### Lists"),
    ("case-insensitive", "### Strings and JSON"),
    ("duration", "### Times and sizes"),
    ("ip", "### Networking"),
    ("yaml", "### Markup and encodings"),
    ("alias", "### Identifiers and versions"),
    ("iam-policy", "### Cloud documents"),
];

const COLUMNS: &str = "| Keyword | Effect | Use when | Avoid when |\n|---|---|---|---|";

/// The reference page.
fn reference() -> String {
    let mut text = [INTRODUCTION, EXAMPLE, USAGE].concat();
    let mut family = Family::Cost;
    for word in whyreplace::catalogue() {
        if let Some((_, heading)) = TABLES.iter().find(|(first, _)| *first == word.name) {
            family = word.family;
            writeln!(text, "\n{heading}\n\n{COLUMNS}").unwrap();
        }
        assert_eq!(word.family, family, "{} is in another family's table", word.name);
        writeln!(text, "| {} |", cells(&word).join(" | ")).unwrap();
    }
    text.push_str(APPENDIX);
    text
}

/// A keyword's table row.
fn cells(word: &WordDescription) -> Vec<String> {
    let mut effect = word.meaning.to_owned();
    if !word.source.is_empty() {
        write!(effect, " ({})", word.source).unwrap();
    }
    if !word.arguments.is_empty() {
        write!(effect, " <br>Arguments: {}", word.arguments).unwrap();
    }
    if word.written != word.name && word.equal.is_some() {
        write!(effect, " <br>With `{}`:", word.written).unwrap();
    }
    let value = |value: &str| if value.is_empty() { "missing".to_owned() } else { format!("`{value}`") };
    for (example, sign) in [(word.equal, "="), (word.different, "≠")] {
        if let Some((old, new)) = example {
            write!(effect, " <br>{} {sign} {}", value(old), value(new)).unwrap();
        }
    }
    let keyword = format!("<a id=\"{0}\"></a>`{0}`", word.name);
    vec![keyword, effect, word.safe.to_owned(), word.unsafe_when.to_owned()]
}

const DIAGNOSTICS_INTRODUCTION: &str = "\
<!-- Generated from crates/json-diff/src/diagnostic.rs by `npm run update`. Do not edit. -->

# Diagnostics

Each entry of a report's `diagnostics` has one of these codes, a `severity` and a `message`. Its `range` locates it in the input, if it has a place.
In scripts, test the code: messages can change. Some of them [stop a gate](command-line.md#exit-codes).

| Code | Severity | Meaning |
|---|---|---|
";

/// A table of the codes, with the documentation comment of each.
fn diagnostics() -> String {
    let source = fs::read_to_string("crates/json-diff/src/diagnostic.rs").unwrap();
    let (_, declarations) = source.split_once("\ncodes! {\n").unwrap();

    let mut rows = Vec::new();
    let mut comment = Vec::new();
    for line in declarations.lines().take_while(|line| *line != "}").map(str::trim) {
        if let Some(text) = line.strip_prefix("/// ") {
            comment.push(text);
        } else if let [_, code, severity] = line.trim_end_matches(';').split(' ').collect::<Vec<_>>()[..] {
            rows.push(format!(
                "| `{}` | {} | {} |\n",
                code.trim_matches('"'),
                severity.to_lowercase(),
                comment.join(" ")
            ));
            comment.clear();
        }
    }

    assert_eq!(rows.len(), Code::ALL.len());
    rows.sort();
    DIAGNOSTICS_INTRODUCTION.to_owned() + &rows.concat()
}

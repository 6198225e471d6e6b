//! The supported syntaxes and their names.

use json_diff::diagnostic::{Code, Problem};

/// Ordered by specificity: a literal has the last syntax that any of its tokens requires.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Syntax {
    #[default]
    Json,
    Jsonc,
    Abbreviated,
    Python,
    JavaScript,
    Yaml,
}

impl Syntax {
    pub fn note(self, is_fenced: bool) -> Problem {
        let name = match self {
            Syntax::Json => "JSON",
            Syntax::Jsonc => "JSON with comments or trailing commas",
            Syntax::Abbreviated => "JSON with omitted values",
            Syntax::Python => "a Python literal",
            Syntax::JavaScript => "a JavaScript literal (console.log output)",
            Syntax::Yaml => "YAML",
        };
        let wrapper = if is_fenced { " in a Markdown code fence" } else { "" };
        Problem::new(Code::InputSyntax, format!("read as {name}{wrapper}"), None)
    }
}

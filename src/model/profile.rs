//! Everything that generic stages need to know about a tool.

use json_diff::kinds::Dialect;

#[derive(Debug)]
pub struct ToolProfile {
    /// The folder name under `src/tools/`. Use it as a key into data, never to branch.
    pub id: &'static str,
    pub dialect: Dialect,
}

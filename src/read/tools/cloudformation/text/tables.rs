//! Keeps the IAM and security group tables of `cdk diff`, unparsed. The text shows a new resource's grants nowhere else.

use crate::secrets::is_secret_name;
use json_diff::diagnostic::Span;

/// The consecutive lines of one table.
pub struct PrintedTable<'t> {
    /// An index into the plan's stacks, unless the table is outside of any.
    pub stack: Option<usize>,
    pub span: Span,
    pub lines: Vec<&'t str>,
}

impl PrintedTable<'_> {
    pub fn is_closed(&self) -> bool {
        self.lines.last().is_some_and(|line| line.starts_with('└'))
    }

    /// Whether it has its top and its bottom border.
    pub fn is_whole(&self) -> bool {
        self.lines.first().is_some_and(|line| line.starts_with('┌')) && self.is_closed()
    }

    /// The text, which `secrets` redacts for a report. `None` if it may show a credential that cannot be located.
    pub fn text(&self) -> Option<String> {
        let columns = self.columns()?;
        (!columns.iter().any(|column| names_credential(column))).then(|| self.lines.join("\n"))
    }

    /// The text of each column, without its line breaks. `None` if the lines do not match a border, as when a terminal has broken them.
    fn columns(&self) -> Option<Vec<String>> {
        let border =
            self.lines.iter().find(|line| !line.starts_with('│') && line.ends_with(['┐', '┤', '┘']))?;
        let mut columns = vec![String::new(); border.split(['┬', '┼', '┴']).count()];

        for row in self.lines.iter().filter_map(|line| line.strip_prefix('│')) {
            let cells: Vec<&str> = row.strip_suffix('│')?.split('│').collect();
            if cells.len() != columns.len() {
                return None;
            }
            for (column, cell) in columns.iter_mut().zip(cells) {
                column.push_str(cell.trim());
            }
        }
        Some(columns)
    }
}

/// Whether a quoted key, as in a condition, has a name such as `aws:RequestTag/token`.
fn names_credential(column: &str) -> bool {
    let mut keys = column.match_indices("\":").filter_map(|(end, _)| column[..end].rsplit('"').next());
    keys.any(|key| is_secret_name(key) || key.rsplit([':', '/']).next().is_some_and(is_secret_name))
}

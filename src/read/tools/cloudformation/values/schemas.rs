//! Reads the table that `scripts/generate/cloudformation-schemas.mjs` generates. The caller supplies it, to keep it out of the module.
//!
//! It has one line per type, sorted by type: `AWS::IAM::Role|Path RoleName||RoleName|`. The columns are those of [`TypeSchema`],
//! followed by the required and the remaining properties, which only `js/facts/` reads.

use crate::schema::FactLookup;
use serde_json::Value;

#[derive(Clone, Copy)]
pub struct TypeSchema<'t> {
    /// Space-separated paths, such as `Rules/*/Id`.
    pub create_only: &'t str,
    pub conditional: &'t str,
    /// The properties that together name the resource uniquely. The first one is the custom name.
    pub identity: &'t str,
    pub deletes_first: bool,
    /// The mutable properties that `Fn::GetAtt` can read.
    pub readable: &'t str,
}

pub struct SchemaTable<'t>(Vec<&'t str>);

impl<'t> SchemaTable<'t> {
    pub fn new(table: &'t str) -> SchemaTable<'t> {
        SchemaTable(table.lines().collect())
    }

    pub fn get(&self, resource_type: &str) -> Option<TypeSchema<'t>> {
        let index = self.0.binary_search_by_key(&Some(resource_type), |line| line.split('|').next()).ok()?;
        let mut columns = self.0[index].split('|').skip(1);
        Some(TypeSchema {
            create_only: columns.next()?,
            conditional: columns.next()?,
            identity: columns.next()?,
            deletes_first: !columns.next()?.is_empty(),
            readable: columns.next().unwrap_or_default(),
        })
    }
}

/// Returns the table's line for a type from the provider facts, which include the table.
pub fn line_in(facts: &FactLookup, resource_type: &str) -> Option<String> {
    let entry = (facts.entry)(resource_type)?;
    let fields: Value = serde_json::from_str(entry.split_once('\t')?.1).ok()?;
    fields["line"].as_str().map(str::to_owned)
}

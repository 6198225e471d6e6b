//! Where a resource resolves short names: its own Google Cloud project and location, or its AWS account and region.
//!
//! A part that the input does not show is unknown, and is never assumed to equal that of a full name.

use super::names::fold_name;
use json_diff::json::{Document, NodeKind};
use json_diff::pulumi_value::Scalar;

/// Attributes that can hold the resource's own link.
const OWN_LINKS: [&str; 3] = ["id", "self_link", "selfLink"];

#[derive(Default)]
pub struct GoogleScope {
    project: Option<String>,
    /// A region or a zone.
    location: Option<String>,
}

impl GoogleScope {
    pub fn of(document: &Document) -> GoogleScope {
        let text = |name: &str| {
            let value = Scalar::text_at(document, document.member(document.root(), name)?)?;
            (!value.is_empty()).then(|| value.into_owned())
        };
        let find = |names: &[&str], collections: &[&str]| {
            let stated = names.iter().find_map(|name| Some(text(name)?.rsplit('/').next()?.to_owned()));
            stated.or_else(|| {
                OWN_LINKS.into_iter().filter_map(text).find_map(|link| {
                    collections.iter().find_map(|collection| member_of(&link, collection)).map(str::to_owned)
                })
            })
        };
        GoogleScope {
            project: find(&["project"], &["projects"]),
            location: find(&["zone", "region", "location"], &["zones", "regions", "locations"]),
        }
    }

    /// Whether the parts that one link omits resolve to those of the other. The caller checks that the remaining parts are equal.
    ///
    /// `parents` lists what a short name can expand to inside the project, such as `zones/{zone}/disks`.
    pub fn completes(&self, links: [&str; 2], parents: &[String]) -> bool {
        let [(old_project, old), (new_project, new)] = links.map(split_project);
        let own_project = self.project.as_deref();
        let longer = if old.len() > new.len() { old } else { new };
        let is_default = |parent: &str| parents.iter().any(|pattern| self.expands_to(pattern, parent));
        old_project.or(own_project) == new_project.or(own_project)
            && (old == new || longer.rsplit_once('/').is_some_and(|(parent, _)| is_default(parent)))
    }

    fn expands_to(&self, pattern: &str, parent: &str) -> bool {
        let location = self.location.as_deref();
        // If the location is a zone, such as `us-east1-b`, drop its letter to get the region.
        let region_of_zone =
            location.and_then(|name| name.rsplit_once('-')).filter(|(_, last)| last.len() == 1);
        let expected = pattern.split('/').map(|segment| match segment {
            "{zone}" => location,
            "{region}" => region_of_zone.map(|(region, _)| region).or(location),
            literal => Some(literal),
        });
        expected.eq(parent.split('/').map(Some))
    }
}

/// Returns the segment after `collection` in a link.
fn member_of<'l>(link: &'l str, collection: &str) -> Option<&'l str> {
    link.split('/').skip_while(|segment| *segment != collection).nth(1)
}

/// Returns a link's project, if it names one, and the path inside the project.
fn split_project(link: &str) -> (Option<&str>, &str) {
    let named = link.strip_prefix("projects/").or_else(|| Some(link.split_once("/projects/")?.1));
    named
        .and_then(|named| named.split_once('/'))
        .map_or((None, link), |(project, rest)| (Some(project), rest))
}

#[derive(Default)]
pub struct AwsScope {
    /// The resource's `arn`, or else its ID and the attributes named like `function_arn`.
    arns: Vec<String>,
    is_partial: bool,
}

impl AwsScope {
    pub fn of(document: &Document, is_partial: bool) -> AwsScope {
        let root = document.root();
        if document.kind(root) != NodeKind::Map {
            return AwsScope::default();
        }
        let arn =
            |node| Scalar::text_at(document, node).filter(|text| text.starts_with("arn:")).map(String::from);
        let related = document.members(root).filter(|member| {
            let name = fold_name(&document.str(member.key));
            name == "id" || name.ends_with("arn")
        });
        let arns = match document.member(root, "arn").and_then(arn) {
            Some(own_arn) => vec![own_arn],
            None => related.filter_map(|member| arn(member.value)).collect(),
        };
        AwsScope { arns, is_partial }
    }

    /// Whether an ARN may name another account or region than its short name does. A key ID is unique, while an alias exists once per
    /// account.
    pub fn may_be_foreign(&self, text: &str) -> bool {
        if !text.starts_with("arn:") {
            return false;
        }

        let is_scope_hidden = self.is_partial && self.arns.is_empty();
        text.contains(":alias/")
            || (is_scope_hidden && !text.contains(":key/"))
            || self.arns.iter().any(|own_arn| differ_in_scope(own_arn, text))
    }
}

/// Whether two ARNs name different partitions, regions or accounts. Global services leave some of these empty.
fn differ_in_scope(a: &str, b: &str) -> bool {
    const SERVICE: usize = 2;
    let fields = a.split(':').zip(b.split(':')).take(5).enumerate();
    let mut scope = fields.filter(|(index, _)| *index != SERVICE);
    scope.any(|(_, (a, b))| !a.is_empty() && !b.is_empty() && a != b)
}

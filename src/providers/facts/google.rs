//! Selects the normalizer for a provider's diff-suppress function. Google's functions match a keyword only for some values.

use super::table::Attribute;
use json_diff::json::{Document, quoted};
use resource_diff::rules::{EqualityWord, Term, Word};
use resource_diff::syntax::cursor::Cursor;

/// Returns the normalizer that the provider applies to `values`, which are an attribute's scalars in all documents.
pub fn provider_normalizer(attribute: &Attribute, values: &[Cursor], old: &Document) -> Option<Term> {
    let name = attribute.normalizer.as_deref()?;
    let texts = |is_old: bool| -> Vec<String> {
        values.iter().filter(|value| value.is_in(old) == is_old).filter_map(|value| value.text()).collect()
    };
    let (old, new) = (texts(true), texts(false));
    let are_links = |texts: &[String]| texts.iter().all(|text| text.contains("projects/"));
    let link = || Term::new(Word::Equality(EqualityWord::GcpLink), "");
    match (name, &old[..], &new[..]) {
        ("gcp-link", ..) => are_links_or_names(&old, &new).then(link),
        ("gcp-relative-link", ..) => (are_links(&old) && are_links(&new)).then(link),
        ("gcp-image", [old], [new]) if names_image(old, new) => {
            Some(Term::new(Word::Equality(EqualityWord::Alias), &format!("{}, {}", quoted(old), quoted(new))))
        }
        _ => Term::parse(name).ok(),
    }
}

/// The provider accepts a bare name for a link, but not a partial path, and a new link may name another project than an old name did.
fn are_links_or_names(old: &[String], new: &[String]) -> bool {
    let is_path = |text: &String| text.contains('/');
    old.iter().chain(new).all(|text| !is_path(text) || text.contains("projects/"))
        && (old.iter().all(is_path) || !new.iter().any(is_path))
}

/// Whether a reference such as `debian-cloud/debian-12` names the image that a state links to, or its family.
fn names_image(link: &str, reference: &str) -> bool {
    let parts: Vec<&str> = link.split('/').collect();
    let [.., "projects", project, "global", "images", image] = parts[..] else { return false };
    let is_family = |family: &str| {
        image.strip_prefix(family).is_some_and(|rest| rest.starts_with('-') && !rest.contains("64"))
    };
    match reference.split('/').collect::<Vec<_>>()[..] {
        [.., "projects", owner, "global", "images", "family", family] => {
            owner == project && is_family(family)
        }
        [.., "projects", owner, "global", "images", name] => owner == project && name == image,
        ["global", "images", "family", family] | ["family", family] => is_family(family),
        ["global", "images", name] => name == image,
        [owner, name] => owner == project && (name == image || is_family(name)),
        [name] => name == image || is_family(name),
        _ => false,
    }
}

//! Parses URNs: `urn:pulumi:STACK::PROJECT::PARENT$TYPE::NAME`.

use crate::model::{Place, ProviderChange};
use crate::schema::AddressMove;
use json_diff::json;
use std::ops::Range;

pub const PROVIDER_TYPE: &str = "pulumi:providers:";

/// Splits a URN into stack, project, qualified type and name.
pub fn fields(urn: &str) -> Option<[&str; 4]> {
    let mut fields = urn.strip_prefix("urn:pulumi:")?.splitn(4, "::");
    Some([fields.next()?, fields.next()?, fields.next()?, fields.next()?])
}

/// A resource as Pulumi's table names it: `aws:lambda/function:Function` and `mailer` give `aws:lambda:Function mailer`.
///
/// It names resources in diagnostics. `tableType` in `js/text/names.ts` does the same for views, which also show saved reports.
pub fn table_name(r#type: &str, name: &str) -> String {
    let short_type = r#type.rsplit_once(':').and_then(|(module, class)| {
        let (module, file) = module.rsplit_once('/')?;
        file.eq_ignore_ascii_case(class).then(|| format!("{module}:{class}"))
    });
    format!("{} {name}", short_type.as_deref().unwrap_or(r#type))
}

/// The part of a URN that names the stack and the project, up to the type.
pub fn stack_prefix(urn: &str) -> Option<&str> {
    let [_, _, types, name] = fields(urn)?;
    Some(&urn[..urn.len() - types.len() - "::".len() - name.len()])
}

/// Whether a URN is well formed and has this [`stack_prefix`].
pub fn has_prefix(urn: &str, prefix: &str) -> bool {
    urn.strip_prefix(prefix).is_some_and(|rest| json::contains(rest, "::"))
}

pub fn place(urn: &str) -> Place {
    // Also accept `TYPE::NAME`, which is all that the tree of a text preview shows.
    let Some((types, name)) =
        fields(urn).map(|[_, _, types, name]| (types, name)).or_else(|| urn.split_once("::"))
    else {
        return Place::dotted(urn);
    };
    let parents = types.rsplit_once('$').map_or("", |(parents, _)| parents);
    Place { module: parents.to_owned(), name: name.to_owned(), key: String::new() }
}

/// Locates the name, which a program computes. In an address of another form, everything may be computed.
pub fn computed_parts(urn: &str) -> Vec<Range<usize>> {
    let name = fields(urn).map(|[.., name]| name).or_else(|| Some(urn.split_once("::")?.1)).unwrap_or(urn);
    std::iter::once(urn.len() - name.len()..urn.len()).collect()
}

/// Returns a resource's type without its parent types.
pub fn type_in(urn: &str) -> String {
    let qualified = urn.split("::").nth(2).unwrap_or(urn);
    qualified.rsplit('$').next().unwrap_or(qualified).to_owned()
}

/// Strips the trailing ID from a provider reference, leaving the URN.
pub fn provider_in(reference: &str) -> Option<String> {
    reference.rsplit_once("::").map(|(urn, _)| urn.to_owned())
}

/// Whether the engine takes the provider at an address for one of its own, which it creates for the resources that name none.
pub fn is_default_provider(address: &str) -> bool {
    let qualified =
        fields(address).map(|[_, _, types, name]| (types, name)).or_else(|| address.split_once("::"));
    let is_provider =
        |types: &str| types.rsplit('$').next().is_some_and(|own| own.starts_with(PROVIDER_TYPE));
    qualified.is_some_and(|(types, name)| is_provider(types) && name.starts_with("default"))
}

/// Whether a name is `default` with at most a version, as in `default_6_0_2`. An explicit provider may be called `default_east`.
fn names_version(name: &str) -> bool {
    name == "default" || name.strip_prefix("default_").is_some_and(|rest| rest.starts_with(char::is_numeric))
}

/// Classifies the change between two different provider references.
pub fn provider_change(old: &str, new: &str) -> ProviderChange {
    let (Some(old), Some(new)) = (provider_in(old), provider_in(new)) else {
        return ProviderChange::Unspecified;
    };
    let names = AddressMove { from: place(&old).name, to: place(&new).name };
    if old == new {
        ProviderChange::Replacement
    } else if names_version(&names.from) && names_version(&names.to) {
        ProviderChange::Upgrade(names)
    } else {
        ProviderChange::Switch(names)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_places() {
        let Place { module, name, key } = place("urn:pulumi:dev::app::my:Site$a:b:C::logs::x");
        assert_eq!([module, name, key], ["my:Site", "logs::x", ""]);
    }

    #[test]
    fn types_in_urns() {
        let table = [
            ("urn:pulumi:dev::app::aws:s3/bucket:Bucket::logs", "aws:s3/bucket:Bucket"),
            ("urn:pulumi:dev::app::my:index:Site$aws:s3/bucket:Bucket::logs", "aws:s3/bucket:Bucket"),
            ("urn:pulumi:dev::app::a:b:C::a name::with colons", "a:b:C"),
            ("odd", "odd"),
        ];
        for (urn, expected) in table {
            assert_eq!(type_in(urn), expected, "{urn}");
        }
    }

    #[test]
    fn providers_in_references() {
        let table = [
            (
                "urn:pulumi:dev::app::pulumi:providers:aws::main::0b1c",
                Some("urn:pulumi:dev::app::pulumi:providers:aws::main"),
            ),
            ("", None),
        ];
        for (reference, expected) in table {
            assert_eq!(provider_in(reference).as_deref(), expected, "{reference}");
        }
    }
}

//! Recognizes references to Systems Manager parameters.

use super::value::Expr;

const OPENER: &str = "{{resolve:ssm:";

/// Whether text names a parameter, by its path or its ARN.
pub fn is_name(text: &str) -> bool {
    text.starts_with('/') || (text.contains(":ssm:") && text.contains(":parameter/"))
}

/// Finds the path of a public parameter in a value. AWS updates those, such as the ID of the latest machine image.
pub fn public_path(value: &Expr) -> Option<&str> {
    let is_public =
        |text: &&str| text.starts_with("/aws/service/") || text.contains(":parameter/aws/service/");
    let mut found = None;
    value.visit(&mut |inner| found = found.or(inner.scalar().filter(is_public)));
    found
}

pub fn dynamic_reference(name: &str) -> String {
    [OPENER, name, "}}"].concat()
}

/// The parameters whose latest value a string reads: `{{resolve:ssm:name}}`, but not `{{resolve:ssm:name:3}}`.
pub fn latest_references(string: &Expr) -> Vec<Expr> {
    let mut names = Vec::new();
    // The parts of a name whose closing `}}` has not been seen yet.
    let mut unclosed: Option<Vec<Expr>> = None;

    for part in string.parts() {
        let Some(mut text) = part.scalar() else {
            if let Some(name) = &mut unclosed {
                name.push(part.clone());
            }
            continue;
        };

        loop {
            if let Some(name) = &mut unclosed {
                let end = text.find("}}");
                name.push(Expr::Text(text[..end.unwrap_or(text.len())].to_owned()));
                let Some(end) = end else { break };
                names.extend(unclosed.take().map(Expr::concat).filter(|name| !has_version(name)));
                text = &text[end..];
            }

            let Some((_, rest)) = text.split_once(OPENER) else { break };
            unclosed = Some(Vec::new());
            text = rest;
        }
    }

    // If `}}` is missing, an unevaluated function may supply the rest. Keep the name only if it is public.
    names.extend(unclosed.map(Expr::concat).filter(|name| public_path(name).is_some()));
    names
}

fn has_version(name: &Expr) -> bool {
    let end = name.parts().last().and_then(Expr::scalar).and_then(|text| text.rsplit_once(':'));
    end.is_some_and(|(_, version)| version.parse::<u64>().is_ok())
}

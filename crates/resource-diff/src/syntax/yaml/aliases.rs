//! Converts a part of a file whose aliases refer to anchors outside it. `host: *main` becomes `{"host":"*main (alias)"}`.

use super::to_json;
use crate::syntax::annotation::Annotations;

/// Follows the name of an alias whose value is unknown.
const ALIAS: &str = " (alias)";

/// Whether a string stands for such an alias.
pub fn is_alias(text: &str) -> bool {
    text.starts_with('*') && text.ends_with(ALIAS)
}

/// Converts the value of `k: VALUE`. Also returns whether it has an ambiguous scalar.
pub fn value_in_excerpt(member: &str, annotations: Annotations) -> Option<(String, bool)> {
    let writer = match to_json(member, annotations) {
        // An unresolved alias is written as the string `*name (alias)`. Give up if a real string looks like
        // that, because the two would compare as equal.
        Ok(writer) if writer.json.split('"').any(is_alias) => return None,
        Ok(writer) => writer,
        Err(_) if member.contains(ALIAS) => return None,
        Err(_) => to_json(&with_anchors(member), annotations).ok()?,
    };

    let json = writer.json.split_once("\"k\":")?.1.strip_suffix('}')?;
    Some((json.to_owned(), writer.is_ambiguous()))
}

/// Defines an anchor for each alias. Nothing can be merged from one, so `<<` becomes an ordinary key.
fn with_anchors(member: &str) -> String {
    let is_in_name = |character: char| character.is_alphanumeric() || "_-.".contains(character);
    let names = member.split('*').skip(1).filter_map(|rest| rest.split(|each| !is_in_name(each)).next());

    let mut text = "anchors:\n".to_owned();
    for name in names.filter(|name| !name.is_empty() && !name.starts_with('.')) {
        text.extend(["- &", name, " \"*", name, ALIAS, "\"\n"]);
    }
    text + &member
        .replace("!!merge <<:", "<<:")
        .replace(" <<: *", " \"<<\": *")
        .replace(" <<: [*", " \"<<\": [*")
}

//! Locates the credentials in the URLs of a text.

use super::generated::{MIN_TOKEN, generated_words};
use crate::secrets::names::is_reference;
use json_diff::json;
use std::ops::Range;

pub const SCHEME_END: &str = "://";
pub const LOGIN_END: &str = "@";

/// Precedes the driver in Oracle's JDBC URLs.
pub const ORACLE: &str = ":oracle:";
const ORACLE_DRIVERS: [&str; 3] = ["thin:", "oci:", "oci8:"];

/// Locates the passwords in data source names, which have no scheme: `user:password@SERVER/database`.
pub fn dsn_passwords(text: &str) -> Vec<Range<usize>> {
    let (mut passwords, mut start) = (Vec::<Range<usize>>::new(), 0);
    for (end, _) in text.match_indices(LOGIN_END).filter(|(at, _)| starts_with_server(&text[at + 1..])) {
        let word = text[start..end].rsplit([' ', '\t', '\n', '"', '\'']).next().unwrap_or_default();
        let login = word.rsplit(SCHEME_END).next().unwrap_or_default();
        let password = login.split_once(':').map_or("", |(_, password)| password);

        // If one word has another server after `@/`, those two characters were part of its password.
        let is_rest = word.starts_with("@/") && word.len() == end - start;
        let ends_oracle_login =
            || oracle_logins(login).last().is_some_and(|(_, rest)| !rest.contains(LOGIN_END));
        if is_rest && let Some(last) = passwords.last_mut().filter(|last| last.end == start) {
            last.end = end;
        } else if is_literal(password) && !ends_oracle_login() {
            passwords.push(end - password.len()..end);
        }
        start = end;
    }
    passwords
}

/// A reference or a format's `%s` is no password.
fn is_literal(password: &str) -> bool {
    !password.is_empty() && password != "%s" && !is_reference(password)
}

/// Locates the passwords in Oracle's JDBC URLs: `jdbc:oracle:thin:user/password@SERVER`. Most have no login.
pub fn oracle_passwords(text: &str) -> Vec<Range<usize>> {
    let password_in = |(start, rest): (usize, &str)| {
        let url = rest.split([' ', '\t', '\n']).next()?.split("\",").next()?;
        let (user, password) = url.rsplit_once(LOGIN_END)?.0.split_once(['/', ':'])?;

        let start = start + user.len() + 1;
        let has_user = !user.is_empty() && !user.starts_with(LOGIN_END);
        (has_user && is_literal(password)).then_some(start..start + password.len())
    };
    oracle_logins(text).filter_map(password_in).collect()
}

/// The text after each of Oracle's drivers, up to the next one, and its start.
fn oracle_logins(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut next = 0;
    text.split(ORACLE).filter_map(move |part| {
        let (is_first, end) = (next == 0, next + part.len());
        next = end + ORACLE.len();

        let rest = ORACLE_DRIVERS.iter().find_map(|driver| part.strip_prefix(driver))?;
        (!is_first).then_some((end - rest.len(), rest))
    })
}

/// Recognizes `host:port/`, and `[protocol[(address)]]/` as in Go's MySQL driver. A program may register any protocol. Without
/// an address, only Go's own count, because `ci.yml@refs/heads` has that form too.
pub fn starts_with_server(text: &str) -> bool {
    let rest = text.trim_start_matches(|each: char| each.is_ascii_alphanumeric() || "-_.".contains(each));
    let is_built_in = matches!(&text[..text.len() - rest.len()], "tcp" | "tcp4" | "tcp6" | "unix");
    let is_in_address = |each: char| !") '\"\n@".contains(each);
    match rest.as_bytes() {
        [b'/', ..] => is_built_in || rest.len() == text.len(),
        [b'(', ..] => is_built_in || rest.trim_start_matches(is_in_address).starts_with(")/"),
        [b':', b'0'..=b'9', ..] => rest[1..].trim_start_matches(char::is_numeric).starts_with('/'),
        _ => false,
    }
}

/// Locates the passwords in URLs, which may contain unescaped delimiters, and the keys of Slack webhooks. The ranges are in order.
pub fn url_passwords(text: &str) -> Vec<Range<usize>> {
    let mut passwords = Vec::new();
    if !json::contains(text, SCHEME_END) {
        return passwords;
    }

    let mut strings = OpenStrings::default();
    let mut start = 0;
    for part in text.split(SCHEME_END) {
        if start > 0 {
            let found = credentials_of(leading_url(part, strings.innermost()));
            passwords.extend(found.map(|range| start + range.start..start + range.end));
        }
        strings.read(part);
        start += part.len() + SCHEME_END.len();
    }
    passwords
}

/// How many times a quote was escaped: 0 for `"`, 1 for `\"`, and 2 for `\\\"`.
type EscapeDepth = u32;

fn escape_depth(before_quote: &str) -> EscapeDepth {
    let backslashes = before_quote.len() - before_quote.trim_end_matches('\\').len();
    backslashes.trailing_ones()
}

/// The double-quoted strings that are open on the current line, outermost first.
#[derive(Default)]
struct OpenStrings(Vec<EscapeDepth>);

impl OpenStrings {
    fn innermost(&self) -> Option<EscapeDepth> {
        self.0.last().copied()
    }

    fn read(&mut self, text: &str) {
        for (at, byte) in text.bytes().enumerate() {
            match byte {
                b'\n' => self.0.clear(),
                b'"' => self.open_or_close(escape_depth(&text[..at])),
                _ => {}
            }
        }
    }

    fn open_or_close(&mut self, depth: EscapeDepth) {
        let closes = self.0.contains(&depth);
        self.0.retain(|open| *open < depth);
        if !closes {
            self.0.push(depth);
        }
    }
}

/// A URL ends at white space, or at the quote that closes the string around it. Any other quote may be part of a password.
fn leading_url(text: &str, string: Option<EscapeDepth>) -> &str {
    let word = text.split([' ', '\t', '\n']).next().unwrap_or_default();
    let Some(opening_depth) = string else { return word };

    let closes_string = |at: &usize| {
        let is_inside_word = word[at + 1..].starts_with(char::is_alphanumeric);
        escape_depth(&word[..*at]) <= opening_depth && !is_inside_word
    };
    let end = word.match_indices('"').map(|(at, _)| at).find(closes_string);
    &word[..end.unwrap_or(word.len())]
}

/// The token and the password of a URL. After an unbalanced quote, the URL may really end at its first quote, so that is tried too.
fn credentials_of(url: &str) -> impl Iterator<Item = Range<usize>> {
    let before_quote = url.split('"').next().unwrap_or(url);
    let token = user_token(url).or_else(|| user_token(before_quote));
    let password = password(url).or_else(|| password(before_quote));
    token.into_iter().chain(password)
}

/// An access token may take the place of the user name.
fn user_token(url: &str) -> Option<Range<usize>> {
    let (user_info, _) = url.split('/').next()?.rsplit_once('@')?;
    let user = user_info.split(':').next()?;

    let is_long_hex = user.len() >= MIN_TOKEN && user.bytes().all(|byte| byte.is_ascii_hexdigit());
    (is_long_hex || !generated_words(user).is_empty()).then_some(0..user.len())
}

fn password(url: &str) -> Option<Range<usize>> {
    if let Some(key) = url.strip_prefix("hooks.slack.com/services/") {
        return (key.len() >= MIN_TOKEN).then_some(url.len() - key.len()..url.len());
    }

    let (user, password) = url.rsplit_once('@')?.0.split_once(':')?;
    let has_port =
        password.split_once(['/', '?', ',', ';']).is_some_and(|(port, _)| port.parse::<u16>().is_ok());
    let start = user.len() + 1;
    (!user.contains(['/', '?', '[']) && !has_port && !password.is_empty() && !is_reference(password))
        .then_some(start..start + password.len())
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn passwords(text: &str) -> Vec<&str> {
        url_passwords(text).into_iter().map(|range| &text[range]).collect()
    }

    #[test]
    fn a_password_may_contain_a_quote() {
        let cases = [
            (r#"mysql://app:a",b@db"#, r#"a",b"#),
            (r#"echo "ready"; connect mysql://app:a",b@db"#, r#"a",b"#),
            ("a 3.5\" disk\nmysql://app:a\",b@db", r#"a",b"#),
            (r#"cannot parse "mysql://app:a"b@db": bad host"#, r#"a"b"#),
            (r#"{"url":"mysql://app:a\",b@db","owner":"ops@example.com"}"#, r#"a\",b"#),
            (r#""{\"url\":\"mysql://app:a\\\",b@db\",\"owner\":\"ops@example.com\"}""#, r#"a\\\",b"#),
        ];
        for (text, password) in cases {
            assert_eq!(passwords(text), [password], "{text}");
        }
    }

    #[test]
    fn a_closing_quote_ends_a_url() {
        let texts = [
            r#"{"url":"https://example.com","owner":"ops@example.com"}"#,
            r#"{"url":"https://example.com:8080","owner":"ops@example.com"}"#,
            r#"{"folder":"C:\\","url":"https://example.com","owner":"ops@example.com"}"#,
            r#"{"note":"see \"a\" at https://example.com","owner":"ops@example.com"}"#,
            r#""{\"url\":\"https://example.com\",\"owner\":\"ops@example.com\"}""#,
        ];
        for text in texts {
            assert_eq!(passwords(text), [""; 0], "{text}");
        }
    }

    #[test]
    fn an_unbalanced_quote_uncovers_nothing() {
        let texts = [
            r#"end", "https://abcdefabcdefabcdefabcdef@git","ops@example.com""#,
            r#"end", "https://abcdefabcdefabcdefabcdef@git","owner":"ops@example.com""#,
            r#"end", "mysql://app:abcdefabcdefabcdefabcdef@db","owner":"${user}@example.com""#,
        ];
        for text in texts {
            let found = passwords(text);
            assert!(found.iter().any(|each| each.contains("abcdefabcdefabcdefabcdef")), "{text}");
        }
    }

    #[test]
    fn a_data_source_name_needs_no_scheme() {
        let text = r#"A=app:p@ss:1@tcp(db)/a {"b":"root:two@tcp(db)/b"} app@tcp(db) app:$PW@tcp(db) "%s:%s@tcp(%s)""#;
        let found: Vec<&str> = dsn_passwords(text).into_iter().map(|range| &text[range]).collect();
        assert_eq!(found, ["p@ss:1", "two"]);
    }

    #[test]
    fn each_password_of_a_word_is_found_whole() {
        let text = "a:p@/ss@tcp(db)/a,b:two@unix(/run/db)/b c:three@/c d:four@/d";
        let found: Vec<&str> = dsn_passwords(text).into_iter().map(|range| &text[range]).collect();
        assert_eq!(found, ["p@/ss", "two", "three", "four"]);
    }

    proptest! {
        #[test]
        fn ranges_are_valid_and_in_order(text in r#"(://|0123456789abcdef0123|hooks\.slack\.com/services/|é|[:@/"\\ \n,a]){0,24}"#) {
            let ranges = url_passwords(&text);
            prop_assert!(ranges.iter().all(|range| text.get(range.clone()).is_some()));
            prop_assert!(ranges.windows(2).all(|pair| pair[0].end <= pair[1].start));
        }
    }
}

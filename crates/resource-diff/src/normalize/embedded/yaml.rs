//! The `yaml` normalizer. Strings with custom tags, non-string keys or several documents are left unchanged.

use super::document;
use crate::normalize::normal_value::NormalValue;
use crate::syntax::yaml::to_lossless_json;
use json_diff::diagnostic::Code;
use json_diff::pulumi_value::Scalar;

/// Parses a string that contains a YAML list or map. Scalars stay strings, as with `json`.
///
/// # Errors
/// As [`document`], or if aliases expand too much.
pub fn yaml(value: Scalar) -> Result<NormalValue, Code> {
    let Some(text) = value.as_text() else { return Ok(NormalValue::Scalar(value)) };
    // Try JSON first: it is valid YAML, and its parser supports deeper nesting and lone surrogates.
    if let Some(document) = document(text.as_bytes().to_vec())? {
        return Ok(document);
    }
    let json = as_json(text)?.map(String::into_bytes);
    Ok(json.map(document).transpose()?.flatten().unwrap_or(NormalValue::Scalar(value)))
}

/// Returns `None` unless the text is one document with an exact JSON equivalent.
fn as_json(text: &str) -> Result<Option<String>, Code> {
    // Leave text with a `%YAML` version directive unparsed: the parser would read any version as 1.2.
    if text.lines().any(|line| line.starts_with("%YAML")) {
        return Ok(None);
    }
    match to_lossless_json(text) {
        Err(problem) if problem.code == Code::TooLarge => Err(Code::EmbeddedTooLarge),
        result => Ok(result.ok()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use json_diff::diagnostic::Code;
    use std::fmt::Write as _;

    #[test]
    fn writes_what_json_has() {
        let table = [
            ("a: 1\nb: [x, 'y', \"z\"]", r#"{"a":1,"b":["x","y","z"]}"#),
            ("- a\n-\n  - ~\n  - {}\n  - []\n- b: c\n  d:", r#"["a",[null,{},[]],{"b":"c","d":null}]"#),
            ("---\na: b # c\n...\n", r#"{"a":"b"}"#),
            (
                "[yes, no, on, off, y, true, True, TRUE, false]",
                r#"["yes","no","on","off","y",true,true,true,false]"#,
            ),
            ("[null, Null, NULL, ~, nUll, tRue]", r#"[null,null,null,null,"nUll","tRue"]"#),
            ("[0, -1, +1, 1.50, .5, 5., -.5e+3, 1E5, 1e400]", "[0,-1,1,1.50,0.5,5,-0.5e+3,1E5,1e400]"),
            ("[0o17, 0x1F, 0x000, 0o010]", "[15,31,0,8]"),
            (
                "[0xffffffffffffffffff, 0x100000000000000000000000000000000]",
                "[4722366482869645213695,340282366920938463463374607431768211456]",
            ),
            (
                "[0o8, 0x, -0x1, 0xg, 1_000, 1:30, ., +, -e5, 1e, 1e+, 1.2.3, e5]",
                r#"["0o8","0x","-0x1","0xg","1_000","1:30",".","+","-e5","1e","1e+","1.2.3","e5"]"#,
            ),
            (
                "[0644, -00, 00.5, .inf, -.Inf, .NaN]",
                r#"["\udfff0644","\udfff-00","\udfff00.5","\udfff.inf","\udfff-.Inf","\udfff.NaN"]"#,
            ),
            ("[!!str 1, ! 1, !<tag:yaml.org,2002:str> 1, !!seq [], !!map {}]", r#"["1","1","1",[],{}]"#),
            (
                "a: |\n  x\n  y\nb: >-\n  x\n  y\nc: \"\\x01\\\"\\\\\"",
                r#"{"a":"x\ny\n","b":"x y","c":"\u0001\"\\"}"#,
            ),
            ("a: &x [1]\nb: *x\nc: {<<: *x}", r#"{"a":[1],"b":[1],"c":{"<<":[1]}}"#),
            ("&x a: 1\nb: &x c\nd: *x", r#"{"a":1,"b":"c","d":"c"}"#),
            ("- &x a\n- *x : 1", r#"["a",{"a":1}]"#),
            ("a:\tb", r#"{"a":"b"}"#),
            ("a:\n  - \"one\n  two\"", r#"{"a":["one two"]}"#),
            ("a: |\n  x\n  ", r#"{"a":"x\n"}"#),
            ("x", r#""x""#),
        ];
        for (text, expected) in table {
            assert_eq!(as_json(text), Ok(Some(expected.to_owned())), "{text}");
        }
    }

    #[test]
    fn leaves_what_json_does_not_have() {
        let table = [
            "a: 1\n---\nb: 2",
            "1: a",
            "~: a",
            "true: a",
            "? [a]\n: b",
            "? {a: b}\n: c",
            "&x [1]: 2",
            "- &x 1\n- *x : 2",
            "!Ref a",
            "a: !Ref b",
            "a: !!int 1",
            "a: !!binary QQ==",
            "a: !!set {b}",
            "!!map []",
            "a: [1",
            "a: b: c",
            "a: 'b",
            "a:\n\tb: c",
            "*x",
            "&x [*x]",
            "a: &x {b: *x}",
            "a: \"\\ud83d\\ude00\"",
            "a: 1\0b: 2",
            "%YAML 1.1\n---\na: yes",
        ];
        for text in table {
            assert_eq!(as_json(text), Ok(None), "{text}");
        }
    }

    #[test]
    fn answers_aliases_that_make_much_of_little() {
        let mut bomb = "a0: &a0 [x]\n".to_owned();
        for level in 1..40 {
            let below = level - 1;
            let _ = writeln!(bomb, "a{level}: &a{level} [*a{below}, *a{below}]");
        }
        assert_eq!(as_json(&bomb), Err(Code::EmbeddedTooLarge));
        let wide = format!("a: &a {}\nb: [{}]", "x".repeat(5000), "*a, ".repeat(1000));
        assert_eq!(as_json(&wide), Err(Code::EmbeddedTooLarge));
        let frequent = format!("a: &a {}\nb: [{}]", "x".repeat(100), "*a, ".repeat(100));
        assert!(matches!(as_json(&frequent), Ok(Some(_))));
    }

    #[test]
    fn goes_as_deep_as_a_text_does() {
        for open in ["- ", "[", "{a: ", "? "] {
            let _ = as_json(&open.repeat(50_000));
        }
        assert!(matches!(as_json(&"- ".repeat(50_000)), Ok(Some(_))));
    }
}

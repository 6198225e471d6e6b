//! Normalizes ECS container definitions.

use super::form;
use json_diff::json::{Document, NodeId, NodeKind, is_number};
use json_diff::pulumi_value;

/// Sorts containers, variables and secrets by name, and removes defaults. Other lists (commands, mounts, ports) keep
/// their order.
pub fn canonical(document: &Document, containers: NodeId) -> Option<String> {
    container_list(document, containers, false)
}

/// As [`canonical`], for `awsvpc` mode, where `hostPort` defaults to `containerPort`, not a random port as in `bridge`.
pub fn canonical_in_awsvpc(document: &Document, containers: NodeId) -> Option<String> {
    container_list(document, containers, true)
}

/// Parameters of the task that are often written in a container, where the provider discards them.
const TASK_PARAMETERS: [&str; 6] =
    ["executionRoleArn", "family", "networkMode", "requiresCompatibilities", "taskRoleArn", "volumes"];

/// The ECS defaults of a container's members, by path without indexes.
const DEFAULTS: [(&[&str], &str); 7] = [
    (&["cpu"], "0"),
    (&["essential"], "true"),
    (&["healthCheck", "interval"], "30"),
    (&["healthCheck", "retries"], "3"),
    (&["healthCheck", "timeout"], "5"),
    (&["portMappings", "hostPort"], "0"),
    (&["portMappings", "protocol"], "\"tcp\""),
];

/// Whether omitting a member of a container is the same as setting it to `json`. `keys` is its path without indexes.
pub fn is_container_default(keys: &[&str], json: &str) -> bool {
    let is_same = |default: &str| {
        json == default || (is_number(json) && is_number(default) && pulumi_value::same_number(json, default))
    };
    DEFAULTS.iter().any(|(path, default)| *path == keys && is_same(default))
}

fn container_list(document: &Document, containers: NodeId, is_awsvpc: bool) -> Option<String> {
    form::is_list_of(document, containers, NodeKind::Map)
        .then(|| form::by_name(document, containers, &|document, node| container(document, node, is_awsvpc)))
}

fn container(document: &Document, container: NodeId, is_awsvpc: bool) -> String {
    let port_mapping = |document: &Document, node| port_mapping(document, node, is_awsvpc);
    form::map(document, container, &|key, value| {
        let is_list = document.kind(value) == NodeKind::List;
        match key {
            _ if is_unset(document, value) || TASK_PARAMETERS.contains(&key) => None,
            "environment" | "secrets" if is_list => Some(form::by_name(document, value, &set_members)),
            "healthCheck" if document.kind(value) == NodeKind::Map => Some(health_check(document, value)),
            "portMappings" if is_list => Some(form::list(&form::elements(document, value, &port_mapping))),
            _ => unless_default(document, &[key], value),
        }
    })
}

fn health_check(document: &Document, check: NodeId) -> String {
    form::map(document, check, &|key, value| unless_default(document, &["healthCheck", key], value))
}

fn port_mapping(document: &Document, mapping: NodeId, is_awsvpc: bool) -> String {
    if document.kind(mapping) != NodeKind::Map {
        return set_members(document, mapping);
    }
    let container_port = document.member(mapping, "containerPort").map(|port| form::exact(document, port));
    form::map(document, mapping, &|key, value| match key {
        "hostPort" if is_awsvpc && container_port == Some(form::exact(document, value)) => None,
        _ => unless_default(document, &["portMappings", key], value),
    })
}

/// Serializes the member at `keys`, unless it is unset or has its default.
fn unless_default(document: &Document, keys: &[&str], value: NodeId) -> Option<String> {
    let text = set_members(document, value);
    (!is_unset(document, value) && !is_container_default(keys, &text)).then_some(text)
}

/// Serializes a value without unset members.
fn set_members(document: &Document, node: NodeId) -> String {
    match document.kind(node) {
        NodeKind::Map => form::map(document, node, &|_, value| {
            (!is_unset(document, value)).then(|| set_members(document, value))
        }),
        NodeKind::List => form::list(&form::elements(document, node, &set_members)),
        _ => form::exact(document, node),
    }
}

/// Whether a value is null or an empty list.
fn is_unset(document: &Document, value: NodeId) -> bool {
    match document.kind(value) {
        NodeKind::Null => true,
        NodeKind::List => document.len(value) == 0,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::are_same;

    use crate::rules::EqualityWord;

    #[test]
    fn members_of_a_container() {
        let table = [
            (r#""cpu":0,"essential":true"#, "", true),
            (r#""cpu":0.0"#, "", true),
            (r#""mountPoints":[],"environment":null"#, "", true),
            (
                r#""linuxParameters":{"devices":[],"initProcessEnabled":true}"#,
                r#""linuxParameters":{"initProcessEnabled":true}"#,
                true,
            ),
            (
                r#""portMappings":[{"containerPort":80,"hostPort":0,"protocol":"tcp"}]"#,
                r#""portMappings":[{"containerPort":80}]"#,
                true,
            ),
            (
                r#""secrets":[{"name":"B","valueFrom":"b"},{"name":"A","valueFrom":"a"}]"#,
                r#""secrets":[{"name":"A","valueFrom":"a"},{"valueFrom":"b","name":"B"}]"#,
                true,
            ),
            (
                r#""environment":[{"name":"A","value":"1"},{"name":"A","value":"2"}]"#,
                r#""environment":[{"name":"A","value":"2"},{"name":"A","value":"1"}]"#,
                false,
            ),
            (
                r#""environment":[{"name":"A","value":"1"}]"#,
                r#""environment":[{"name":"A","value":"2"}]"#,
                false,
            ),
            (r#""environment":[{"name":"A","value":""}]"#, r#""environment":[{"name":"A"}]"#, false),
            (r#""cpu":1"#, "", false),
            (r#""cpu":"0""#, "", false),
            (r#""memory":0"#, "", false),
            (r#""essential":false"#, "", false),
            (r#""command":["a","b"]"#, r#""command":["b","a"]"#, false),
            (r#""entryPoint":[""]"#, "", false),
            (r#""portMappings":[{"protocol":"udp"}]"#, r#""portMappings":[{}]"#, false),
            (r#""portMappings":[{"hostPort":80}]"#, r#""portMappings":[{}]"#, false),
            (
                r#""portMappings":[{"containerPort":80},{"containerPort":81}]"#,
                r#""portMappings":[{"containerPort":81},{"containerPort":80}]"#,
                false,
            ),
            (r#""image":"a""#, r#""image":"b""#, false),
        ];
        for (old, new, expected) in table {
            let containers = |members: &str| match members {
                "" => r#"[{"name":"c"}]"#.to_owned(),
                members => format!("[{{{members},\"name\":\"c\"}}]"),
            };
            assert_eq!(
                are_same(EqualityWord::EcsContainers, &containers(old), &containers(new)),
                expected,
                "{old} {new}"
            );
        }
    }

    #[test]
    fn lists_of_containers() {
        let table = [
            (r#"[{"name":"a"},{"name":"b"}]"#, r#"[{"name":"b"},{"name":"a"}]"#, true),
            (r#"[{"name":"a"}]"#, r#"[{"name":"a"},{"name":"a"}]"#, false),
            (r#"[{"name":"a"}]"#, "[]", false),
            ("[1]", "[1]", false),
            ("{}", "{}", false),
        ];
        for (old, new, expected) in table {
            assert_eq!(are_same(EqualityWord::EcsContainers, old, new), expected, "{old} {new}");
        }
    }
}

//! The values that the API server, its default admission plugins and the built-in controllers derive from other values. Constant
//! defaults are in `data/providers/kubernetes-api.json`.

use super::field::{AddedValues, Field, is_live_object};
use resource_diff::syntax::cursor::Cursor;

const CPU_METRIC: &str = r#"[{"type":"Resource","resource":{"name":"cpu","target":{"type":"Utilization","averageUtilization":80}}}]"#;
const SCALE_UP: &str =
    r#"[{"type":"Pods","value":4,"periodSeconds":15},{"type":"Percent","value":100,"periodSeconds":15}]"#;
const SCALE_DOWN: &str = r#"[{"type":"Percent","value":100,"periodSeconds":15}]"#;
const TOKEN_VOLUME_PREFIX: &str = "kube-api-access-";

/// Records the values that the cluster derives for an object of the given kind.
pub fn add_defaults(added: &mut AddedValues, kind: &str, object: Field) {
    let spec = object.key("spec");
    for path in ["spec", "spec.template.spec", "spec.jobTemplate.spec.template.spec"] {
        // `serviceAccount` is a deprecated alias of `serviceAccountName`. The server fills
        // each from the other.
        let [name, alias] = ["serviceAccountName", "serviceAccount"].map(|key| object.at(path).key(key));
        added.copy(name, alias);
        added.copy(alias, name);
    }

    match kind {
        "ClusterRole" => added.add_if(object.key("rules"), object.key("aggregationRule").is_set()),
        "ClusterRoleBinding" | "RoleBinding" => {
            for subject in object.key("subjects").elements() {
                added.default(subject.key("apiGroup"), r#""rbac.authorization.k8s.io""#);
            }
        }
        "CustomResourceDefinition" => {
            let names = spec.key("names");
            let kind = spec.at("names.kind").text();
            added.default(names.key("singular"), &format!("\"{}\"", kind.to_ascii_lowercase()));
            added.default(names.key("listKind"), &format!("\"{kind}List\""));
        }
        "HorizontalPodAutoscaler" => autoscaler(added, spec),
        "Job" => job(added, object),
        "LimitRange" => limit_range(added, spec),
        "NetworkPolicy" => {
            let types =
                if spec.key("egress").is_set() { r#"["Ingress","Egress"]"# } else { r#"["Ingress"]"# };
            added.default(spec.key("policyTypes"), types);
        }
        "PersistentVolume" | "PersistentVolumeClaim" => binding(added, object),
        "Pod" => pod(added, object),
        "Secret" if object.key("type").text() == "kubernetes.io/service-account-token" => {
            for key in ["ca.crt", "namespace", "token"] {
                added.add_if(object.key("data").key(key), true);
            }
        }
        "Service" => service(added, spec),
        _ => {}
    }
}

fn autoscaler(added: &mut AddedValues, spec: Field) {
    added.default(spec.key("metrics"), CPU_METRIC);
    let behavior = spec.key("behavior");
    if behavior.is_set() {
        for (direction, policies) in [("scaleUp", SCALE_UP), ("scaleDown", SCALE_DOWN)] {
            added.default(behavior.key(direction).key("policies"), policies);
            added.default(behavior.key(direction).key("selectPolicy"), r#""Max""#);
        }
        added.default(behavior.at("scaleUp.stabilizationWindowSeconds"), "0");
    }
}

fn binding(added: &mut AddedValues, object: Field) {
    let spec = object.key("spec");
    let has = |annotation| object.at("metadata.annotations").key(annotation).is_live();
    let is_bound_for_user =
        has("pv.kubernetes.io/bound-by-controller") || has("pv.kubernetes.io/provisioned-by");
    added.add_if(spec.key("volumeName"), is_bound_for_user);
    added.add_if(spec.key("claimRef"), is_bound_for_user);
    // The server mirrors each of these fields in the other.
    for (copy, source) in [("dataSource", "dataSourceRef"), ("dataSourceRef", "dataSource")] {
        added.add_if(spec.key(copy), spec.key(source).is_set() && spec.key(source).is_live());
    }
}

fn job(added: &mut AddedValues, object: Field) {
    let spec = object.key("spec");
    let completions = spec.key("completions");
    let parallelism = spec.key("parallelism");
    if !parallelism.is_set() && completions.is_live() {
        added.default(completions, "1");
        added.default(parallelism, "1");
    }

    let policy =
        if spec.key("podFailurePolicy").is_set() { r#""Failed""# } else { r#""TerminatingOrFailed""# };
    added.default(spec.key("podReplacementPolicy"), policy);
    if spec.key("backoffLimitPerIndex").is_set() {
        added.default(spec.key("backoffLimit"), "2147483647");
    }

    job_labels(added, object);
}

fn job_labels(added: &mut AddedValues, object: Field) {
    let spec = object.key("spec");
    let pod_labels = spec.at("template.metadata.labels");
    for name in ["controller-uid", "job-name"] {
        added.add_if(pod_labels.key(name), !spec.key("manualSelector").manifest.is_some_and(Cursor::is_true));
    }

    // A Job without labels gets those of its pod template, so count matching live labels as server-added.
    let labels = object.at("metadata.labels");
    let names = pod_labels.keys();
    let is_copied = labels.manifest.is_none_or(|labels| labels.members().next().is_none())
        && names.iter().all(|name| labels.key(name).live_text() == pod_labels.key(name).live_text());
    for name in names {
        added.add_if(labels.key(&name), is_copied);
    }
}

fn limit_range(added: &mut AddedValues, spec: Field) {
    for limit in spec.key("limits").elements() {
        if limit.key("type").text() != "Container" {
            continue;
        }
        for (map, sources) in [("default", &["max"][..]), ("defaultRequest", &["default", "max", "min"])] {
            for resource in limit.key(map).keys() {
                let mut sources = sources.iter().map(|source| limit.key(source).key(&resource));
                if let Some(source) = sources.find(|source| source.is_set()) {
                    added.copy(limit.key(map).key(&resource), source);
                }
            }
        }
    }
}

/// Records the values that the scheduler, the API server and the admission plugins add to a Pod.
fn pod(added: &mut AddedValues, object: Field) {
    let spec = object.key("spec");
    let is_scheduled = object.live.is_some_and(is_live_object) && added.was_applied("nodeName") != Some(true);
    added.add_if(spec.key("nodeName"), is_scheduled);
    added.add_if(spec.key("preemptionPolicy"), !spec.key("priorityClassName").text().is_empty());

    for toleration in spec.key("tolerations").elements() {
        for taint in ["not-ready", "unreachable"] {
            let default = format!(
                r#"{{"key":"node.kubernetes.io/{taint}","operator":"Exists","effect":"NoExecute","tolerationSeconds":300}}"#
            );
            added.default(toleration, &default);
        }
    }

    token_volumes(added, spec.key("volumes"));
    let limit_ranger = object.at("metadata.annotations").key("kubernetes.io/limit-ranger").live_text();
    for container in
        ["containers", "initContainers"].iter().flat_map(|list| spec.key(list).elements_by("name"))
    {
        token_volumes(added, container.key("volumeMounts"));
        container_resources(added, container, &limit_ranger);
        if spec.key("hostNetwork").manifest.is_some_and(Cursor::is_true) {
            for port in container.key("ports").elements_by("containerPort") {
                added.copy(port.key("hostPort"), port.key("containerPort"));
            }
        }
    }
}

fn token_volumes(added: &mut AddedValues, list: Field) {
    for element in list.elements() {
        added.add_if(element, element.key("name").live_text().starts_with(TOKEN_VOLUME_PREFIX));
    }
}

/// `limit_ranger` reads like `LimitRanger plugin set: cpu, memory request for container app; cpu limit for init container setup`.
fn container_resources(added: &mut AddedValues, container: Field, limit_ranger: &str) {
    let resources = container.key("resources");
    for resource in resources.key("requests").keys() {
        added.copy(resources.key("requests").key(&resource), resources.key("limits").key(&resource));
    }

    for clause in limit_ranger.split(';') {
        let words: Vec<&str> = clause.split(' ').collect();
        let map = if words.contains(&"limit") { "limits" } else { "requests" };
        for word in &words {
            let names_container = words.last() == Some(&container.key("name").text().as_str());
            added.add_if(resources.key(map).key(word.trim_end_matches(',')), names_container);
        }
    }
}

fn service(added: &mut AddedValues, spec: Field) {
    for port in spec.key("ports").elements_by("port") {
        added.copy(port.key("targetPort"), port.key("port"));
    }
    if spec.key("clusterIP").text() == "None" && !spec.key("selector").is_set() {
        added.default(spec.key("ipFamilyPolicy"), r#""RequireDualStack""#);
    }
}

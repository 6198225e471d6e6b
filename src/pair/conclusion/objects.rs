//! Compares each object of a line diff or of two streams by itself, and redacts each with the secrets of all.

use super::inferred::{ComparedPair, NamedComparison};
use super::verdict::predictions;
use crate::pair::review::{ExtraInputs, ReviewedPair, input_types, is_for_list, matched_forcing_rules};
use crate::providers::facts::kubernetes::is_live_object;
use crate::providers::kubernetes::PairingObstacle;
use crate::providers::kubernetes::helm::data_of_deleted_hook;
use crate::read::excerpt::InputObject;
use crate::read::objects::StreamPart;
use crate::resource::{Documents, PairRules, RuleSubject, TypeTokens};
use crate::schema::{KeyReason, KeyReasonKind, OldIs, Options, PredictedVerdict, ReasonDetail};
use crate::secrets::{ReportSecrets, SecretTexts};
use json_diff::json::{Document, quoted};
use json_diff::kinds::Dialect;
use resource_diff::syntax::cursor::Cursor;
use std::rc::Rc;

/// Compares two documents whole, and also each of their objects.
pub fn with_objects(
    mut documents: Documents,
    extra: ExtraInputs,
    remote: Option<Rc<Document>>,
    options: Options,
) -> ComparedPair {
    documents.stream = stream_part(&documents, &extra, remote.is_some(), &options);

    // Do not compare by object if a live state or a provider's response is given: it refers
    // to the whole documents.
    let is_whole = remote.is_some()
        || extra.provider_diff.is_some()
        || matches!(documents.stream, Some(StreamPart::Unpaired(_)));
    let objects = match &documents.objects {
        Some(objects) if !is_whole => Rc::clone(objects),
        _ => return ComparedPair::new(ReviewedPair::new(documents, extra, remote, options), Vec::new()),
    };

    let types = input_types(&objects);
    let reviewed: Vec<ReviewedPair> =
        objects.iter().map(|object| compare(object, &types, extra.rules.as_deref(), &options)).collect();
    let whole = ReviewedPair::new(documents, extra, None, options);
    let is_stream = whole.documents().stream.is_some();

    // Comparing the whole input as a list makes a Secret's paths secret in every element. To avoid that,
    // redact the objects of a stream only with the secrets that were found object by object.
    let of_objects = secrets_of(&reviewed, whole.documents());
    let of_all = ReportSecrets::of_parts(vec![of_objects.clone()], whole.secrets().known().clone());
    let secrets = if is_stream { &of_objects } else { &of_all };

    let matched = matched_forcing_rules(&reviewed);
    let mut listed = Vec::new();
    for (position, (object, pair)) in objects.iter().zip(reviewed).enumerate() {
        let pair = ComparedPair::new(pair.with_secrets(secrets).with_matched_rules(&matched), Vec::new());
        if !is_stream || differs(&pair) {
            listed.push(NamedComparison { name: object.name.clone(), position, pair: Rc::new(pair) });
        }
    }
    ComparedPair::new(whole.with_secrets(&of_all), listed)
}

/// Marks the conclusion on two streams, or on one of their objects.
pub fn stream_reasons(pair: &ComparedPair) -> Vec<KeyReason> {
    match pair.stated.documents().stream {
        Some(StreamPart::Paired) => {
            vec![
                KeyReason::of_resource(KeyReasonKind::Stream)
                    .with(ReasonDetail::Count(unchanged_count(pair))),
            ]
        }
        Some(StreamPart::Object) => object_reasons(&pair.stated),
        Some(StreamPart::Strays) => vec![KeyReason::of_resource(KeyReasonKind::StrayDocuments)],
        Some(StreamPart::Unpaired(_)) | None => Vec::new(),
    }
}

fn unchanged_count(whole: &ComparedPair) -> usize {
    let is_manifest = |part: &Option<StreamPart>| *part == Some(StreamPart::Object);
    let all =
        whole.stated.documents().objects.iter().flat_map(|all| all.iter()).map(InputObject::stream_part);
    let differing = whole.objects.iter().map(|each| each.pair.stated.documents().stream);
    all.filter(is_manifest).count() - differing.filter(is_manifest).count()
}

fn object_reasons(object: &ReviewedPair) -> Vec<KeyReason> {
    let [old, new] = [&object.documents().old, &object.documents().new].map(|side| Cursor::root(side));
    let kind = new.text_of("kind").or_else(|| old.text_of("kind")).unwrap_or_default();
    let mut reasons =
        vec![KeyReason::of_resource(KeyReasonKind::StreamObject).with(ReasonDetail::Name(kind))];

    if is_live_object(old) {
        reasons.push(KeyReason::of_resource(KeyReasonKind::LiveOld));
    }
    reasons
}

/// Paired objects are compared one by one, unless the rules or options refer to the whole list.
fn stream_part(
    documents: &Documents,
    extra: &ExtraInputs,
    has_remote: bool,
    options: &Options,
) -> Option<StreamPart> {
    if documents.stream.is_none() || documents.objects.is_none() {
        return documents.stream;
    }

    let has_extra_input = has_remote || extra.provider_diff.is_some() || extra.update_outputs.is_some();
    if has_extra_input || describe_one_resource(options) {
        return Some(StreamPart::Unpaired(PairingObstacle::OptionForResource));
    }
    let rules = PairRules::new(extra.rules.clone(), || RuleSubject::Unstated);
    if rules.rules.rules().iter().any(|rule| is_for_list(rule) && !rules.is_borrowed(rule)) {
        return Some(StreamPart::Unpaired(PairingObstacle::RuleForList));
    }
    Some(StreamPart::Paired)
}

fn describe_one_resource(options: &Options) -> bool {
    let has_paths = [&options.ignore_changes, &options.replace_on_changes, &options.excluded_from_update]
        .iter()
        .any(|paths| !paths.is_empty());
    has_paths
        || options.r#type.as_ref().is_some_and(|name| !name.is_empty())
        || options.dialect != Dialect::default()
        || options.update_mask.is_some()
        || !options.overrides.is_empty()
}

fn compare(
    object: &InputObject,
    types: &TypeTokens,
    rules: Option<&[u8]>,
    options: &Options,
) -> ReviewedPair {
    let [old, new] = object.documents.clone();
    let stream = object.stream_part();
    let are_strays = stream == Some(StreamPart::Strays);

    // Apply no provider facts to an unchanged manifest, which is read only for its secrets.
    let is_unchanged = stream.is_some() && are_written_alike(&old, &new) && !is_lossy_hook(&old, &new);
    let facts = if is_unchanged || are_strays { None } else { options.facts.clone() };
    let old_is = if are_strays { Some(OldIs::Inputs) } else { options.old_is };
    let reveal = options.reveal.iter().filter_map(|path| inside(path, &object.name)).collect();

    let object_name = Some(Rc::from(object.name.as_str()));
    let input_types = Some(Rc::clone(types));
    let documents = Documents {
        excerpt: object.excerpt.clone(),
        object_name,
        input_types,
        stream,
        ..Documents::new(old, new)
    };
    let extra = ExtraInputs { rules: rules.map(<[u8]>::to_vec), ..ExtraInputs::default() };
    ReviewedPair::new(documents, extra, None, Options { old_is, reveal, facts, ..options.clone() })
}

/// An upgrade deletes the data of such a hook even if it is unchanged, so a report must list it.
fn is_lossy_hook(old: &Document, new: &Document) -> bool {
    data_of_deleted_hook(Cursor::root(old), Cursor::root(new)).is_some()
}

fn are_written_alike(old: &Document, new: &Document) -> bool {
    let mut values = old.descendants(old.root()).zip(new.descendants(new.root()));
    Cursor::root(old).json() == Cursor::root(new).json()
        && values
            .all(|(before, after)| Cursor::at(old, before).spelling() == Cursor::at(new, after).spelling())
}

/// The rest of a path that starts with an object's name.
fn inside(path: &str, name: &str) -> Option<String> {
    let rest = path.strip_prefix(&format!("[{}]", quoted(name))).or_else(|| path.strip_prefix(name))?;
    let inner = if rest.starts_with('[') { rest } else { rest.strip_prefix('.')? };
    Some(inner.to_owned())
}

fn secrets_of(objects: &[ReviewedPair], whole: &Documents) -> ReportSecrets {
    let mut secrets = SecretTexts::default();
    for object in objects {
        secrets.extend(object.secrets().known());
        if object.documents().stream == Some(StreamPart::Strays) {
            add_stray_data(&mut secrets, object.documents());
        }
    }

    secrets.add_reused_settings(&whole.old);
    secrets.add_reused_settings(&whole.new);
    ReportSecrets::of_parts(objects.iter().map(|object| object.secrets().clone()).collect(), secrets)
}

/// A stray may be the rest of a Secret, whose `data` is in Base64.
fn add_stray_data(secrets: &mut SecretTexts, strays: &Documents) {
    for side in [&strays.old, &strays.new] {
        for data in Cursor::root(side).elements().filter_map(|stray| stray.get("data")) {
            secrets.add_marked(data, true);
        }
    }
}

/// Any difference between two written manifests is an edit, even in a key that is not compared. A live object always has some.
fn differs(object: &ComparedPair) -> bool {
    let reviewed = object.shown().resource();
    if is_lossy_hook(&reviewed.documents.old, &reviewed.documents.new) {
        return true;
    }
    if is_live_object(Cursor::root(&reviewed.documents.old)) {
        return predictions(&object.differences(&reviewed), None).expected.verdict
            != PredictedVerdict::NoChange;
    }
    reviewed.documents.lifecycle().is_some()
        || reviewed.decision().sites.site_decisions().next().is_some()
        || !object.differences(&reviewed).mistyped.is_empty()
}

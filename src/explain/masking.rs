//! Prepares values for display, redacting those that are or may be sensitive.

use super::secret_texts::SecretTexts;
use crate::compare::reach;
use crate::decide::SiteContext;
use crate::normalize;
use crate::rules::{Scope, Term, Word};
use crate::schema::{MaskReason, ShownValue};
use json_diff::json::{Document, Limits, NodeId, NodeKind};
use json_diff::kinds::ValueType;
use json_diff::path::{Path, PathSyntax, Step};
use json_diff::path_set::PatternSet;
use json_diff::pulumi_value::{self, Scalar};
use std::ops::Range;
use std::rc::Rc;

/// Which secret values may be shown after all.
#[derive(Debug, Default)]
pub struct Masking {
    /// What is secret elsewhere.
    texts: Rc<SecretTexts>,
    revealed: PatternSet,
    /// Paths that the documents themselves declare secret, elsewhere than at the values.
    declared: PatternSet,
    /// The resource is a secret by its type, whatever the plan marks.
    is_of_secret: bool,
}

/// Where a resource that is a secret has its value. Names such as `secret_string` tell by themselves.
pub(super) const VALUES: [&str; 7] =
    ["value", "data", "stringData", "string_data", "content", "plaintext_value", "plaintextValue"];

impl Masking {
    /// Masks that are on at some more paths, with others taken off. A text that is no path, or the empty one, reveals
    /// nothing.
    pub fn new(reveal: &[String], declared: PatternSet, texts: Rc<SecretTexts>, r#type: &str) -> Masking {
        Masking {
            texts,
            declared,
            is_of_secret: r#type.to_ascii_lowercase().contains("secret"),
            revealed: reveal
                .iter()
                .filter_map(|path| Path::parse(path, PathSyntax::Own).ok())
                .filter(|path| !path.0.is_empty())
                .collect(),
        }
    }

    /// Whether a value is or may be secret that stands in one document alone.
    pub fn hides(&self, document: &Document, node: NodeId, path: &Path) -> bool {
        let is_value = self.is_of_secret && VALUES.contains(&path.first_name().as_str());
        let is_named = path.0.iter().any(|step| match step {
            Step::Key(key) => pulumi_value::is_secret_name(key),
            _ => false,
        });
        self.declared.meet(path)
            || is_value
            || is_named
            || self.texts.are_in(document, node)
            || holds_secret(document, node)
            || holds_secret_name(document, node, EMBEDDED)
    }

    /// Why the values of a place must not be shown. What one side declares holds for both: the other
    /// side may be the same value in plain.
    pub fn unrevealed_reason(&self, context: &SiteContext) -> Option<MaskReason> {
        if !self.revealed.is_empty() && self.revealed.cover(&context.path()) {
            return None;
        }
        self.reason(context)
    }

    /// The same, whatever is revealed.
    pub fn reason(&self, context: &SiteContext) -> Option<MaskReason> {
        // What is around a secret holds it.
        if !self.declared.is_empty() && self.declared.meet(&stable_path(context)) {
            return Some(MaskReason::Declared);
        }
        let sides = [(context.documents.old, context.old), (context.documents.new, context.new)];
        let has = |tells: fn(&Document, NodeId) -> bool| {
            sides.iter().any(|(document, node)| node.is_some_and(|node| tells(document, node)))
        };
        let is_value = || self.is_of_secret && VALUES.contains(&context.property().as_str());
        let is_named =
            || context.has_key(&pulumi_value::is_secret_name) || is_value() || is_secret_variable(context);
        let reason = rules_reason(context);
        let is_known = || {
            sides.iter().any(|(document, node)| node.is_some_and(|node| self.texts.are_in(document, node)))
        };
        if reason == Some(MaskReason::Declared)
            || context.resolved().is_secret
            || has(holds_secret)
            || is_known()
        {
            Some(MaskReason::Declared)
        } else if reason.is_some()
            || is_named()
            || has(|document, node| holds_secret_name(document, node, EMBEDDED))
        {
            Some(MaskReason::Guessed)
        } else {
            None
        }
    }
}

/// Whether a place is the value of a variable whose name suggests a secret.
fn is_secret_variable(context: &SiteContext) -> bool {
    let (paths, path) = (&context.differences.paths, context.site.path);
    let around = paths.parent(path);
    let (values, parents) = (paths.values(path), paths.values(around));
    let is_one = |document: &Document, value: Option<NodeId>, parent: Option<NodeId>| {
        value.is_some() && parent.and_then(|parent| pulumi_value::secret_variable(document, parent)) == value
    };
    paths.pair_of(path) == paths.pair_of(around)
        && (is_one(context.documents.old, values.old, parents.old)
            || is_one(context.documents.new, values.new, parents.new))
}

/// Documents inside texts inside documents that are looked into for secrets; deeper ones are masked.
pub(super) const EMBEDDED: u32 = 8;

/// The part of a path that means the same on both sides. In a shifted list, indexes do not.
fn stable_path(context: &SiteContext) -> Path {
    let SiteContext { differences, site, .. } = context;
    differences.paths.path(&differences.pairs, differences.shifted_list(site.path).unwrap_or(site.path))
}

fn hides(word: Word) -> bool {
    matches!(word, Word::Scope(Scope::Secret | Scope::Hashed))
}

/// What the rules for a place and for what is inside it say of its values: what is masked or hashed on its own is not
/// shown as a part of something either, and a text that words look into hides what the document in it would.
fn rules_reason(context: &SiteContext) -> Option<MaskReason> {
    let (differences, rules) = (context.differences, context.differences.rules());
    let state = differences.rule_state(context.site.path);
    let pair = differences.pairs.pair(differences.paths.pair_of(context.site.path));
    let mut reason = None;
    for (document, node) in [(&pair.old, context.old), (&pair.new, context.new)] {
        let Some(node) = node else { continue };
        let is_container = matches!(document.kind(node), NodeKind::List | NodeKind::Map);
        if is_container && context.resolved().scope(Scope::Hashed).is_some() {
            reason = Some(MaskReason::Declared);
        }
        let mut meet = |document: &Document, node, level: &[u32], terms: &[Term]| {
            if reason == Some(MaskReason::Declared)
                || document.kind(node) != NodeKind::String
                || terms.is_empty()
            {
                return;
            }
            let read = Scalar::at(document, node)
                .map(|text| normalize::as_written(terms, normalize::NormalValue::Scalar(text)));
            let inside = match read {
                Some(Ok(normalize::NormalValue::Container(inner, root))) if holds_secret(&inner, root) => {
                    Some(MaskReason::Declared)
                }
                Some(Ok(normalize::NormalValue::Container(inner, root))) => {
                    holds_secret_name(&inner, root, EMBEDDED).then_some(MaskReason::Guessed)
                }
                // What cannot be read may hold it all the same.
                _ => rules.have_below(level, hides).then_some(MaskReason::Declared),
            };
            reason = inside.or(reason);
        };
        meet(document, node, state.level(), state.resolved.equalities());
        let mut is_hidden = false;
        reach(rules, document, node, state.level().into(), &mut |document, node, level| {
            is_hidden |= rules.hide_at(level);
            meet(document, node, level, rules.equalities_at(level));
        });
        if is_hidden {
            reason = Some(MaskReason::Declared);
        }
    }
    reason
}

/// The values of a place as they are shown, the old one first; where they stand in the texts that were read is left open.
pub fn shown_values(context: &SiteContext, masked: Option<MaskReason>) -> [Option<ShownValue>; 2] {
    let is_hashed = context.resolved().scope(Scope::Hashed).is_some();
    [(context.documents.old, context.old), (context.documents.new, context.new)]
        .map(|(document, node)| node.map(|node| shown_value(document, node, is_hashed, masked)))
}

/// One value as it is shown, without its place; a text that a tool keeps as its hash, as that.
pub fn shown_value(
    document: &Document,
    node: NodeId,
    is_hashed: bool,
    masked: Option<MaskReason>,
) -> ShownValue {
    let r#type = pulumi_value::opened(document, node, pulumi_value::type_of).unwrap_or(ValueType::Secret);
    let text = || {
        let hash =
            Scalar::at(document, node).filter(|_| is_hashed).and_then(|value| normalize::hash_form(&value));
        let written = |document: &Document, node| document.raw(node).to_owned();
        hash.map(|hash| format!("\"{hash}\"")).or_else(|| pulumi_value::opened(document, node, written))
    };
    ShownValue { r#type, text: masked.is_none().then(text).flatten(), masked, range: None }
}

/// Locates the password in the text that follows a URL's `://`. It may contain unescaped delimiters.
pub(super) fn url_password(text: &str) -> Option<Range<usize>> {
    let url = text.split([' ', '\t', '\n', '"']).next()?;
    let (user, password) = url.rsplit_once('@')?.0.split_once(':')?;
    let has_port =
        password.split_once(['/', '?', ',', ';']).is_some_and(|(port, _)| port.parse::<u16>().is_ok());
    let start = user.len() + 1;
    (!user.contains(['/', '?', '[']) && !has_port && !password.is_empty())
        .then_some(start..start + password.len())
}

/// Whether a value is a secret, or has one inside.
pub fn holds_secret(document: &Document, node: NodeId) -> bool {
    document.descendants(node).any(|node| pulumi_value::is_declared_secret(document, node))
}

/// Whether a member inside a value, or inside a JSON document that it holds as text, has a secret's name or is a URL with a
/// password.
fn holds_secret_name(document: &Document, node: NodeId, embedded: u32) -> bool {
    document.descendants(node).any(|node| match document.kind(node) {
        NodeKind::Map => {
            let mut keys = document.members(node).map(|member| document.str(member.key));
            !pulumi_value::is_special(document, node) && keys.any(|key| pulumi_value::is_secret_name(&key))
                || pulumi_value::secret_variable(document, node).is_some()
        }
        NodeKind::String => {
            let content = document.content(node);
            let may_be_json = matches!(content.trim_ascii_start().first(), Some(b'{' | b'[' | b'"'));
            let tells = |inner: Document| {
                let root = inner.root();
                embedded == 0 || holds_secret(&inner, root) || holds_secret_name(&inner, root, embedded - 1)
            };
            may_be_json && pulumi_value::read(content.into_owned(), Limits::default()).is_ok_and(tells)
                || document.str(node).split("://").skip(1).any(|rest| url_password(rest).is_some())
        }
        _ => false,
    })
}

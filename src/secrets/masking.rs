//! Prepares values for display, redacting those that are or may be sensitive.
//!
//! ```text
//! attribute         old and new value                      shown as                                    reason
//! password, marked  "tiger-4711"                           nothing                                     Declared
//!                   "tiger-4712"                           nothing
//! url, not marked   "postgres://app:s3cr3t-One@db1/shop"   "postgres://app:(secret)@db1/shop"          Guessed
//!                   "postgres://app:s3cr3t-Two@db1/shop"   "postgres://app:(changed secret)@db1/shop"
//! ```
//!
//! Unless the user revealed the path, `Masking::shown` decides for both values of a site together:
//!
//! 1. `whole_reason` asks whether the input or a rule marks the site or a part of it, whether its path is undisplayed,
//!    or whether one value is the hash of the other. If so, no text is shown.
//! 2. Otherwise, `content_reason` searches the values for copies of known secrets (`SecretTexts`) and for credentials. What
//!    counts as a credential depends on the `NameKind`, which `kind_of` derives from the names on the path.
//! 3. `redacted` replaces only the matches, so that the rest stays readable. It falls back to no text if nothing readable
//!    remains, or if two different values would look the same.
//!
//! `shown_at` does the same for one value without a difference.
//!
//! Invariants: a reason on one side covers both, because the other may hold the same secret in plain text. Redaction changes no
//! gate, count or group, so diagnoses must use `is_of_secret` and not `reason`, which depends on the secrets in the rest of the
//! plan.

use super::addresses::REDACTED;
use super::credentials::{CredentialSearch, credentials_in, decoded};
use super::names::{NameKind, is_value_of_secret};
use super::texts::SecretTexts;
use crate::model::node_at;
use crate::schema::{MaskReason, ShownValue};
use json_diff::diff::PathId;
use json_diff::json::{self, Document, NodeId, NodeKind};
use json_diff::kinds::ValueType;
use json_diff::path::{Path, PathSyntax, Step};
use json_diff::path_set::{Level, PatternSet};
use json_diff::pulumi_value::{self, Scalar};
use resource_diff::compare::reach_into_strings;
use resource_diff::decide::SiteContext;
use resource_diff::engine_keys::PROVIDER_CODE;
use resource_diff::normalize;
use resource_diff::rules::{EqualityWord, RuleState, Rules, Scope, Term, Word, has_equality};
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::yaml::with_spelled_numbers;
use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Replaces a credential that the old value does not have.
const CHANGED: &str = "(changed secret)";

/// Decides which values are redacted.
#[derive(Debug, Default)]
pub struct Masking {
    /// Known secret values.
    texts: Rc<SecretTexts>,
    revealed: PatternSet,
    /// The same as they are printed. That is the only way to name a path below a hidden parent.
    revealed_texts: Vec<String>,
    /// Paths marked as sensitive by metadata outside the values.
    declared: PatternSet,
    /// The same paths for every index.
    declared_anywhere: OnceCell<PatternSet>,
    /// Whether an index in `declared` also covers the element's partner in a shifted list.
    follows_moves: bool,
    /// Paths that the tool does not display, whether or not they are sensitive.
    undisplayed: PatternSet,
    r#type: String,
    /// The kind of the documents themselves, which is that of their removed wrappers.
    root_kind: NameKind,
}

/// A value and its document.
type ValueIn<'d> = (&'d Document, NodeId);

impl Masking {
    /// Masks the `declared` paths too, and unmasks those in `reveal`. An invalid or empty path reveals nothing.
    pub fn new(reveal: &[String], declared: PatternSet, texts: Rc<SecretTexts>, r#type: &str) -> Masking {
        Masking {
            texts,
            declared,
            declared_anywhere: OnceCell::new(),
            follows_moves: false,
            undisplayed: PatternSet::default(),
            r#type: r#type.to_owned(),
            root_kind: NameKind::Plain,
            revealed_texts: reveal.to_vec(),
            revealed: reveal
                .iter()
                .filter_map(|path| Path::parse(path, PathSyntax::Own).ok())
                .filter(|path| !path.0.is_empty())
                .collect(),
        }
    }

    /// Also masks the paths that the plan's tool does not display, and reads indexes as its marks mean them.
    pub fn in_plan(self, undisplayed: PatternSet, follows_moves: bool, root_kind: NameKind) -> Masking {
        Masking { follows_moves, undisplayed, root_kind, ..self }
    }

    /// The marks that apply to a path. A selector does not say which index its element has.
    fn declared_for(&self, path: &Path) -> &PatternSet {
        if !path.0.iter().any(|step| matches!(step, Step::Match(_))) {
            return &self.declared;
        }
        self.declared_anywhere.get_or_init(|| self.declared.list().iter().map(Path::with_wildcards).collect())
    }

    /// Whether a value in a single document is or may be sensitive, or a part of it.
    pub fn redacts(&self, rules: &Rules, document: &Rc<Document>, node: NodeId, path: &Path) -> bool {
        let state = rules.at(path);
        self.is_marked(document, node, path)
            || state.resolved.is_secret
            || rules_reason_for(rules, &state, document, node).is_some()
            || self.undisplayed.meet(path)
            || self.content_reason(&[(document, node)], self.kind_at(document, path)).is_some()
    }

    /// Whether the input marks a value in a single document, or a part of it.
    pub fn is_marked(&self, document: &Document, node: NodeId, path: &Path) -> bool {
        self.declared_for(path).meet(path) || holds_secret(document, node)
    }

    /// Whether even the keys and length of a list or map are sensitive.
    pub fn redacts_structure(&self, rules: &Rules, document: &Document, node: NodeId, path: &Path) -> bool {
        let resolved = rules.at(path).resolved;
        let has_secret_key = || {
            document.kind(node) == NodeKind::Map
                && document.members(node).any(|member| self.texts.are_in(document, member.key))
        };

        self.declared_for(path).cover(path)
            || self.undisplayed.cover(path)
            || self.kind_at(document, path) == NameKind::Data
            || resolved.is_secret
            || resolved.scope(Scope::Hashed).is_some()
            || has_secret_key()
    }

    /// Why the value at a path without a difference must be redacted.
    pub fn reason_at(&self, rules: &Rules, document: &Document, path: &Path) -> Option<MaskReason> {
        self.value_at(rules, document, path)?.masked
    }

    /// The value at a path without a difference, for display.
    pub fn value_at(&self, rules: &Rules, document: &Document, path: &Path) -> Option<ShownValue> {
        let node = node_at(document, path)?;
        Some(self.shown_at(rules, (document, node), path, self.kind_at(document, path)))
    }

    /// A value without a difference, for display. `kind` is that of its name.
    pub fn shown_at(
        &self,
        rules: &Rules,
        value @ (document, node): ValueIn,
        path: &Path,
        kind: NameKind,
    ) -> ShownValue {
        if self.revealed.cover(path) {
            return shown_value(document, node, false, None);
        }
        if self.withholds_at(rules, value, path) {
            return shown_value(document, node, false, Some(MaskReason::Declared));
        }
        let kind = kind.max(self.kind_of_property(|| path.first_name()));
        let masked = self.content_reason(&[value], kind);
        let [redacted_text, _] =
            masked.and_then(|_| self.redacted([Some(value), None], kind)).unwrap_or_default();
        ShownValue { redacted_text, ..shown_value(document, node, false, masked) }
    }

    /// Whether an unchanged value inside a list element may be printed to identify it. `reveal` does not apply.
    pub fn shows_unchanged(
        &self,
        rules: &Rules,
        element: Cursor,
        element_path: &Path,
        inside: &[Step],
    ) -> bool {
        let (document, element) = element.location();
        let Some(node) = Path(inside.to_vec()).find_in(document, element) else { return false };

        let path = Path([&element_path.0, inside].concat());
        let kind = self.kind_at(document, &path);
        !kind.is_secret()
            && !self.withholds_at(rules, (document, node), &path)
            && self.content_reason(&[(document, node)], kind).is_none()
    }

    /// An added or removed object as JSON, with a placeholder for each masked member. `None` if even its keys are sensitive.
    pub fn by_member(&self, context: &SiteContext, object: Cursor, omits_empty: bool) -> Option<String> {
        let (rules, path, kind) = (context.differences.rules(), context.path(), self.kind_of(context));
        let (document, node) = object.location();
        if !object.is_map() || kind == NameKind::Data || self.redacts_structure(rules, document, node, &path)
        {
            return None;
        }

        let mut members = Vec::new();
        for (key, value) in object.members() {
            let path = path.join(Step::Key(key.clone()));
            let shown = self.shown_at(rules, value.location(), &path, kind.member_in(document, node, &key));
            let text = shown.text.or(shown.redacted_text).unwrap_or_else(|| json::quoted(REDACTED));
            if !omits_empty || !matches!(text.as_str(), "null" | "\"\"" | "[]") {
                members.push(format!("{}:{text}", json::quoted(&key)));
            }
        }
        Some(format!("{{{}}}", members.join(",")))
    }

    pub fn resource_type(&self) -> &str {
        &self.r#type
    }

    /// The paths that the input marks as sensitive, or that its tool does not display.
    pub fn marks(&self) -> impl Iterator<Item = &Path> {
        self.declared.list().iter().chain(self.undisplayed.list())
    }

    /// Whether the input or a rule hides a value in a single document. Otherwise, only its content can have it redacted.
    pub fn withholds_at(&self, rules: &Rules, (document, node): ValueIn, path: &Path) -> bool {
        let state = rules.at(path);
        self.is_marked(document, node, path)
            || self.undisplayed.meet(path)
            || state.resolved.is_secret
            || state.resolved.scope(Scope::Hashed).is_some()
            || rules.have_below(state.level(), redacts)
    }

    /// The same for a site's values.
    pub fn withholds(&self, context: &SiteContext) -> bool {
        self.whole_reason(context) == Some(MaskReason::Declared)
    }

    /// A site's old and new values for display, without source ranges. Whatever surrounds an unmarked secret stays readable.
    pub fn shown(&self, context: &SiteContext) -> [Option<ShownValue>; 2] {
        let masked = self.unrevealed_reason(context);
        let mut shown = shown_values(context, masked);
        if masked.is_some()
            && self.whole_reason(context).is_none()
            && let Some(texts) = self.redacted(sides(context), self.kind_of(context))
        {
            for (shown, text) in shown.iter_mut().zip(texts) {
                if let Some(shown) = shown {
                    shown.redacted_text = text;
                }
            }
        }
        shown
    }

    /// Why a site's values must be redacted, wholly or in part. A marker on one side covers both, because the other may hold
    /// the same value in plain text.
    pub fn unrevealed_reason(&self, context: &SiteContext) -> Option<MaskReason> {
        if self.is_revealed(context) { None } else { self.reason(context) }
    }

    pub fn is_revealed(&self, context: &SiteContext) -> bool {
        if self.revealed_texts.is_empty() {
            return false;
        }

        let path = context.path();
        self.revealed.cover(&path)
            || (path.has_hidden_parent() && self.revealed_texts.contains(&path.to_string()))
    }

    /// The same, ignoring `reveal`.
    pub fn reason(&self, context: &SiteContext) -> Option<MaskReason> {
        self.whole_reason(context).or_else(|| {
            let values: Vec<_> = sides(context).into_iter().flatten().collect();
            self.content_reason(&values, self.kind_of(context))
        })
    }

    /// Whether a site's values are redacted whole and unrevealed, so that not even their keys may be shown.
    pub fn redacts_whole(&self, context: &SiteContext) -> bool {
        self.shown(context)
            .iter()
            .flatten()
            .any(|shown| shown.masked.is_some() && shown.redacted_text.is_none())
    }

    /// Whether the input or a rule marks a site's values, or a part of them.
    pub fn is_marked_site(&self, context: &SiteContext) -> bool {
        // A site above a declared secret contains that secret, so it counts as marked too.
        let is_declared = !self.declared.is_empty() && {
            let path = if self.follows_moves { context.path() } else { stable_path(context) };
            self.declared_for(&path).meet(&path)
        };
        is_declared
            || context.resolved().is_secret
            || sides(context).into_iter().flatten().any(|(document, node)| holds_secret(document, node))
    }

    /// Whether a difference is one of a secret or a credential. Unlike `reason`, this does not depend on the rest of the plan, so
    /// a diagnosis may use it.
    pub fn is_of_secret(&self, context: &SiteContext) -> bool {
        if self.is_marked_site(context) || rules_reason(context).is_some() {
            return true;
        }
        if context.has_key(&|key| key == PROVIDER_CODE) {
            return false;
        }

        let kind = self.kind_of(context);
        // A name that is related to a credential, such as `password_encryption`, counts even
        // if its value is shown.
        if kind.is_related() {
            return true;
        }

        let [old, new] = sides(context)
            .map(|side| side.map_or_default(|(document, node)| credentials_in(document, node, kind)));
        let is_named_credential = !old.is_empty() && kind.is_secret();
        is_named_credential || old != new
    }

    fn whole_reason(&self, context: &SiteContext) -> Option<MaskReason> {
        if self.is_marked_or_undisplayed(context) {
            return Some(MaskReason::Declared);
        }
        rules_reason(context).or_else(|| is_stored_as_hash(context).then_some(MaskReason::Guessed))
    }

    fn is_marked_or_undisplayed(&self, context: &SiteContext) -> bool {
        self.is_marked_site(context)
            || (!self.undisplayed.is_empty() && self.undisplayed.meet(&stable_path(context)))
    }

    /// The JSON of two strings that are hidden only because of a rule for a path inside them. It is not for
    /// display: the caller compares their documents, in which that rule then hides its own path.
    pub fn strings_around_secret(&self, context: &SiteContext) -> Option<[String; 2]> {
        let is_decoded_by_rule = !context.resolved().equalities().is_empty();
        let is_hashed = context.resolved().scope(Scope::Hashed).is_some();
        if is_decoded_by_rule || is_hashed || self.is_marked_or_undisplayed(context) {
            return None;
        }

        rules_reason(context)?;
        let [old, new] = self.redacted(sides(context), self.kind_of(context))?;
        Some([old?, new?])
    }

    /// Why values without a mark must be redacted: they have a copy of a secret, or a credential.
    fn content_reason(&self, values: &[ValueIn], kind: NameKind) -> Option<MaskReason> {
        let copies: Vec<_> =
            values.iter().filter_map(|(document, node)| self.texts.reason_in(document, *node)).collect();
        if copies.contains(&MaskReason::Declared) {
            return Some(MaskReason::Declared);
        }
        let has_credential = |(document, node): &ValueIn| !credentials_in(document, *node, kind).is_empty();
        (!copies.is_empty() || values.iter().any(has_credential)).then_some(MaskReason::Guessed)
    }

    /// Both values with a placeholder for each secret. Returns `None` if that leaves nothing to read, or hides their difference.
    fn redacted(&self, values: [Option<ValueIn>; 2], kind: NameKind) -> Option<[Option<String>; 2]> {
        // Collect the credentials of both sides first, so that a copy under another name is redacted too.
        let mut credentials = SecretTexts::default();
        for (document, node) in values.into_iter().flatten() {
            for (credential, _) in credentials_in(document, node, kind) {
                credentials.add_credential(&credential);
            }
        }
        let copies =
            &|text: &str| [self.texts.spellings.copies(text), credentials.spellings.copies(text)].concat();

        let mut old_secrets = BTreeSet::new();
        let mut texts = [None, None];
        for (side, value) in values.into_iter().enumerate() {
            let Some((document, node)) = value else { continue };
            let replace = &mut |secret: &str, _| {
                let is_old = side == 0;
                if is_old {
                    old_secrets.insert(secret.to_owned());
                }
                if old_secrets.is_empty() || old_secrets.contains(secret) { REDACTED } else { CHANGED }
            };
            let text = CredentialSearch { copies: Some(copies), replace }.redacted(document, node, kind);
            let text = text.unwrap_or_else(|| document.raw(node).to_owned());

            let rest = text.replace(REDACTED, "").replace(CHANGED, "");
            let has_only_placeholders = rest.len() < text.len() && !rest.contains(char::is_alphanumeric);
            if has_only_placeholders || self.texts.spellings.is_in(&text) {
                return None;
            }
            texts[side] = Some(text);
        }

        let [old, new] = values.map(|value| value.map(|(document, node)| document.bytes(node)));
        let hides_difference =
            texts[0] == texts[1] && !old.zip(new).is_some_and(|(old, new)| json::are_same(old, new));
        if hides_difference { None } else { Some(texts) }
    }

    fn kind_of_property(&self, name: impl FnOnce() -> String) -> NameKind {
        let is_data = !self.r#type.is_empty() && is_value_of_secret(&self.r#type, &name());
        if is_data { NameKind::Data } else { NameKind::Plain }
    }

    fn kind_of(&self, context: &SiteContext) -> NameKind {
        site_kind(context, self.root_kind).max(self.kind_of_property(|| context.property()))
    }

    fn kind_at(&self, document: &Document, path: &Path) -> NameKind {
        let steps = path.0.iter().enumerate();
        steps.fold(self.kind_of_property(|| path.first_name()).max(self.root_kind), |kind, (depth, step)| {
            let node = |depth| node_at(document, &Path(path.0[..depth].to_vec()));
            match step {
                Step::Key(key) if NameKind::depends_on_siblings(key) => {
                    node(depth).map_or_else(|| kind.member(key), |map| kind.member_in(document, map, key))
                }
                Step::Key(key) => kind.member(key),
                _ if depth + 1 == path.0.len() => {
                    node(depth + 1).map_or(kind.unnamed_part(), |element| kind.element(document, element))
                }
                _ => kind.unnamed_part(),
            }
        })
    }
}

fn sides<'d>(context: &SiteContext<'d>) -> [Option<ValueIn<'d>>; 2] {
    [(context.documents.old, context.old), (context.documents.new, context.new)]
        .map(|(document, node)| Some((document, node?)))
}

/// Classifies a site by the names on its path, and takes the stricter of the two sides.
fn site_kind(context: &SiteContext, root_kind: NameKind) -> NameKind {
    let (paths, pairs) = (&context.differences.paths, &context.differences.pairs);
    let mut kind = paths.path(pairs, PathId::ROOT).0.iter().fold(root_kind, |kind, step| match step {
        Step::Key(key) => kind.member(key),
        _ => kind.unnamed_part(),
    });

    let mut ancestors = Vec::new();
    paths.up(context.site.path, |path| {
        ancestors.push(path);
        true
    });

    for path in ancestors.into_iter().rev().skip(1) {
        let key = paths.key(pairs, path);
        if let Some(key) = key.as_ref().filter(|key| !NameKind::depends_on_siblings(key)) {
            kind = kind.member(key);
            continue;
        }

        let holder = if key.is_some() { paths.parent(path) } else { path };
        let documents = pairs.documents(paths.pair_of(holder));
        let nodes = paths.values(holder);
        let [old_kind, new_kind] =
            [(documents.old, nodes.old), (documents.new, nodes.new)].map(|(document, node)| {
                match (&key, node) {
                    (Some(key), Some(map)) => kind.member_in(document, map, key),
                    (Some(key), None) => kind.member(key),
                    (None, Some(element)) => kind.element(document, element),
                    (None, None) => kind.unnamed_part(),
                }
            });
        kind = old_kind.max(new_kind);
    }
    kind
}

/// The part of a path that means the same on both sides. In a shifted list, indexes do not.
fn stable_path(context: &SiteContext) -> Path {
    let SiteContext { differences, site, .. } = context;
    differences.paths.path(&differences.pairs, differences.shifted_list(site.path).unwrap_or(site.path))
}

/// Whether one side stores only a hash of the other, which is then probably a secret.
fn is_stored_as_hash(context: &SiteContext) -> bool {
    if has_equality(context.resolved().equalities(), EqualityWord::HashOf) {
        return true;
    }

    let texts = sides(context).map(|side| side.and_then(|(document, node)| Scalar::text_at(document, node)));
    let [Some(old), Some(new)] = texts else { return false };
    normalize::is_any_hash_of(&old, &new) || normalize::is_any_hash_of(&new, &old)
}

pub(super) fn redacts(word: Word) -> bool {
    matches!(word, Word::Scope(Scope::Secret | Scope::Hashed))
}

/// The reason to redact that the rules for a site and its descendants give. A value is redacted if it contains a secret
/// or hashed value, and so is a string whose decoded document would be.
fn rules_reason(context: &SiteContext) -> Option<MaskReason> {
    let differences = context.differences;
    let state = differences.rule_state(context.site.path);
    let pair = differences.pair_at(context.site.path);

    let [old, new] = [(&pair.old, context.old), (&pair.new, context.new)]
        .map(|(document, node)| rules_reason_for(differences.rules(), state, document, node?));
    if new == Some(MaskReason::Declared) { new } else { old.or(new) }
}

/// The same for one value, whose path has this `state`.
fn rules_reason_for(
    rules: &Rules,
    state: &RuleState,
    document: &Rc<Document>,
    node: NodeId,
) -> Option<MaskReason> {
    let is_container = matches!(document.kind(node), NodeKind::List | NodeKind::Map);
    if is_container && state.resolved.scope(Scope::Hashed).is_some() {
        return Some(MaskReason::Declared);
    }

    let mut reason = embedded_reason(rules, (document, node), state.level(), state.resolved.equalities());
    reach_into_strings(rules, document, node, state.level().into(), &mut |document, node, level| {
        if rules.hide_at(level) {
            reason = Some(MaskReason::Declared);
        } else if reason != Some(MaskReason::Declared) {
            reason = embedded_reason(rules, (document, node), level, rules.equalities_at(level)).or(reason);
        }
    });
    reason
}

/// The reason to redact a string, judging by the document that `terms` decode it to.
fn embedded_reason(
    rules: &Rules,
    (document, node): ValueIn,
    level: &[u32],
    terms: &[Term],
) -> Option<MaskReason> {
    if document.kind(node) != NodeKind::String {
        return None;
    }
    if terms.is_empty() {
        let may_hold_secret =
            rules.have_below(level, redacts) && may_hold_unreached_secret(rules, (document, node), level);
        return may_hold_secret.then_some(MaskReason::Declared);
    }

    let normalized = Scalar::at(document, node)
        .map(|text| normalize::as_written(terms, normalize::NormalValue::Scalar(text)));
    let Some(Ok(normalize::NormalValue::Container(inner, root))) = normalized else {
        // The string does not decode, so redact all of it if a rule marks a secret anywhere inside it.
        return rules.have_below(level, redacts).then_some(MaskReason::Declared);
    };
    if holds_secret(&inner, root) {
        return Some(MaskReason::Declared);
    }

    // If a credential shows only after decoding with `terms`, the usual search of the string would miss it,
    // so redact the whole string.
    let has_credential = |document, node| !credentials_in(document, node, NameKind::Plain).is_empty();
    (has_credential(&inner, root) && !has_credential(document, node)).then_some(MaskReason::Guessed)
}

/// Whether a `secret` rule points into a string that cannot be parsed, and that has the rule's last key.
fn may_hold_unreached_secret(rules: &Rules, (document, node): ValueIn, level: &[u32]) -> bool {
    let text = document.str(node);
    let plain = decoded(&text).unwrap_or_default();
    let has_text = |part: &String| text.contains(part.as_str()) || plain.contains(part.as_str());
    let may_match = |index: usize| {
        let rule = &rules.rules()[index];
        rule.has(Word::Scope(Scope::Secret)) && last_key_below(rules, index, level).iter().all(has_text)
    };
    let mut inside = rules.patterns().inside(level).chain(rules.patterns().inside_unquoted(level));
    inside.any(may_match) && normalize::document_in(&text).is_none()
}

/// The last key that a rule names below a level, as its parts between wildcards. There are none if only
/// indexes and wildcards follow, as in `config.*`.
fn last_key_below<'r>(rules: &'r Rules, index: usize, level: &[u32]) -> &'r [String] {
    let (patterns, steps) = (rules.patterns(), &rules.rules()[index].pattern.0);
    for (start, step) in steps.iter().enumerate().rev() {
        match step {
            Step::Key(key) => return std::slice::from_ref(key),
            Step::KeyLike(parts) => return parts,
            _ => {}
        }

        let end = steps[start..].iter().fold(Level::from(level), |at, step| patterns.next_step(&at, step));
        if patterns.ending_at(&end).chain(patterns.ending_unquoted_at(&end)).any(|each| each == index) {
            break;
        }
    }
    &[]
}

/// A site's old and new values for display, without source ranges.
pub fn shown_values(context: &SiteContext, masked: Option<MaskReason>) -> [Option<ShownValue>; 2] {
    let is_hashed = context.resolved().scope(Scope::Hashed).is_some();
    [(context.documents.old, context.old), (context.documents.new, context.new)]
        .map(|(document, node)| node.map(|node| shown_value(document, node, is_hashed, masked)))
}

/// One value for display, without a source range. A hashed string is shown as its hash.
pub fn shown_value(
    document: &Document,
    node: NodeId,
    is_hashed: bool,
    masked: Option<MaskReason>,
) -> ShownValue {
    let r#type = pulumi_value::opened(document, node, pulumi_value::type_of).unwrap_or(ValueType::Secret);
    let text = || {
        if is_hashed
            && let Some(value) = Scalar::at(document, node)
            && let Some(hash) = normalize::hash_form(&value)
        {
            return Some(format!("\"{hash}\""));
        }
        pulumi_value::opened(document, node, |document, node| document.raw(node).to_owned())
    };

    let is_plain = masked.is_none() && !is_hashed;
    ShownValue {
        r#type,
        text: if masked.is_none() { text() } else { None },
        redacted_text: None,
        spelled_text: if is_plain { with_spelled_numbers(Cursor::at(document, node)) } else { None },
        masked,
        is_excerpt: None,
        range: None,
    }
}

/// Whether a value is or contains a secret.
pub fn holds_secret(document: &Document, node: NodeId) -> bool {
    let is_secret = |node| {
        pulumi_value::is_declared_secret(document, node) || pulumi_value::is_literal_mask(document, node)
    };
    document.descendants(node).any(is_secret)
}

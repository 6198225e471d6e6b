//! Places the hunks of a diff in one pair of documents, without joining any two.
//!
//! A hunk at the top level keeps its keys, unless an earlier hunk has one of them. Any other hunk gets a hidden parent of its own.
//! If several files differ, each is a top-level key. A created or deleted file is absent from one side.

use super::files::DiffFile;
use super::hunks::Hunk;
use super::tree::{HunkNode, HunkTrees};
use crate::read::excerpt::header::DiffSource;
use crate::read::excerpt::secrets::{ObjectKind, SecretScope};
use crate::secrets::{NameKind, is_secret_data};
use indexmap::IndexMap;
use json_diff::diagnostic::Problem;
use json_diff::diff::Side;
use json_diff::path::{HIDDEN_PARENT, Path, Step, hidden_parent};
use json_diff::sort::Gather;
use std::collections::BTreeMap;
use std::rc::Rc;

type NodeMembers = IndexMap<String, HunkNode>;
type ReadHunk<'h, 't> = (&'h Hunk<'t>, HunkTrees);

/// A file with the hunks that could be read.
pub struct ParsedFile<'d, 't> {
    pub file: &'d DiffFile<'t>,
    /// Its key among several files.
    pub key: String,
    pub hunks: Vec<ReadHunk<'d, 't>>,
    /// One for each change that was not read.
    pub warnings: Vec<Problem>,
    pub changed_comments: usize,
    pub unread_secrets: Vec<String>,
    /// The [parts](Hunk::parts) of the hunks that were not read.
    pub unread_parts: Vec<Hunk<'t>>,
}

impl<'d, 't> ParsedFile<'d, 't> {
    pub fn new(file: &'d DiffFile<'t>) -> Self {
        ParsedFile {
            file,
            key: String::new(),
            hunks: Vec::new(),
            warnings: Vec::new(),
            changed_comments: 0,
            unread_secrets: Vec::new(),
            unread_parts: Vec::new(),
        }
    }
}

#[derive(Default)]
pub struct HunkLayout {
    pub roots: [Option<HunkNode>; 2],
    /// The secret scope of each hunk, under the paths of its keys.
    pub scopes: BTreeMap<Path, Rc<SecretScope>>,
    /// The key of each file. Empty for a single one.
    pub keys: Vec<String>,
    pub hidden_parents: Vec<Path>,
    /// See [`Excerpt::generation`](crate::read::excerpt::pair::Excerpt::generation).
    pub generation: Option<Path>,
}

impl HunkLayout {
    pub fn new(files: &[ParsedFile]) -> HunkLayout {
        let read: Vec<&ParsedFile> =
            files.iter().filter(|file| !file.hunks.is_empty() || files.len() == 1).collect();
        let mut layout = HunkLayout::default();
        if let [ParsedFile { file, hunks, .. }] = read[..] {
            layout.roots = existing(layout.place(file, hunks.clone(), &[]), file.absent_side);
            return layout;
        }

        let mut of_files = [NodeMembers::new(), NodeMembers::new()];
        for ParsedFile { file, key, hunks, .. } in read {
            let sides = layout.place(file, hunks.clone(), &[Step::Key(key.clone())]);
            for (members, side) in of_files.iter_mut().zip(existing(sides, file.absent_side)) {
                if let Some(side) = side {
                    members.insert(key.clone(), side);
                }
            }
            layout.keys.push(key.clone());
        }

        layout.roots = of_files.map(|members| Some(HunkNode::Map(members, None)));
        layout
    }

    /// Returns both sides of one file, which is at `prefix`.
    fn place(&mut self, file: &DiffFile, mut hunks: Vec<ReadHunk>, prefix: &[Step]) -> [HunkNode; 2] {
        let is_single = hunks.len() == 1;
        let is_whole = |(_, trees): &mut ReadHunk| {
            is_single
                && trees.is_rooted
                && trees.sides.iter().all(|side| side.member(HIDDEN_PARENT).is_none())
        };
        if let Some((hunk, trees)) = hunks.pop_if(is_whole) {
            self.scopes.insert(Path(prefix.to_vec()), secret_scope(file, hunk, &trees));
            return trees.sides;
        }

        let mut placed = [NodeMembers::new(), NodeMembers::new()];
        let mut expects_generation = file.header.source == DiffSource::Kubectl;
        for (hunk, trees) in hunks {
            let scope = secret_scope(file, hunk, &trees);
            let hidden = hidden_parent(self.hidden_parents.len());
            let mut sides = top_level_members(trees, &placed, &hidden);

            // A file of unknown kind may have several manifests. Drop an unchanged `apiVersion`, so that the
            // facts for one hunk's kind are not applied to the other hunks.
            if !is_single && file.kind().is_none() {
                remove_unchanged_version(&mut sides);
            }

            let path_of = |key: &String| Path([prefix, &[Step::Key(key.clone())]].concat());
            if sides[0].contains_key(&hidden) {
                self.hidden_parents.push(path_of(&hidden));
            }
            if expects_generation && hunk.raises_generation() {
                expects_generation = false;
                self.generation =
                    Some(Path(vec![Step::Key(hidden.clone()), Step::Key("generation".to_owned())]));
            }
            for (all, members) in placed.iter_mut().zip(sides) {
                self.scopes.extend(members.keys().map(|key| (path_of(key), Rc::clone(&scope))));
                all.extend(members);
            }
        }
        placed.map(|members| HunkNode::Map(members, None))
    }
}

/// `None` for the side on which a file does not exist.
fn existing([old, new]: [HunkNode; 2], absent_side: Option<Side>) -> [Option<HunkNode>; 2] {
    [(Side::Old, old), (Side::New, new)]
        .map(|(side, root)| if absent_side == Some(side) && has_no_value(&root) { None } else { Some(root) })
}

/// Both sides have the hidden parents of either.
fn has_no_value(node: &HunkNode) -> bool {
    match node {
        HunkNode::Map(members, None) => members.values().all(has_no_value),
        HunkNode::List(elements, None) => elements.iter().all(has_no_value),
        _ => false,
    }
}

fn secret_scope(file: &DiffFile, hunk: &Hunk, trees: &HunkTrees) -> Rc<SecretScope> {
    let top_level = trees.sides.iter().filter(|_| trees.is_rooted).filter_map(|side| side.json_of("kind"));
    let kinds: Vec<&str> = top_level.map(|json| json.trim_matches('"')).chain(file.kind()).collect();

    let section = hunk.section().unwrap_or_default();
    let by_other_signs = if file.shows_secret || section == "stringData" {
        ObjectKind::Secret
    } else if is_secret_data(section) || file.name.to_ascii_lowercase().contains("secret") {
        ObjectKind::LikelySecret
    } else {
        ObjectKind::Unknown
    };

    Rc::new(SecretScope {
        kind: ObjectKind::stated(&kinds).unwrap_or(by_other_signs),
        section: NameKind::of(section),
        is_in_data: is_secret_data(section),
        second_level_keys: hunk.second_level_keys().map(str::to_owned).gather(),
    })
}

/// The members that a hunk adds to the top level. `hidden` is the key for its hidden parent.
fn top_level_members(trees: HunkTrees, placed: &[NodeMembers; 2], hidden: &str) -> [NodeMembers; 2] {
    let is_taken = |key: &String| placed.iter().any(|members| members.contains_key(key));
    let has_own_keys =
        |side: &HunkNode| matches!(side, HunkNode::Map(members, _) if !members.keys().any(is_taken));
    let keeps_keys = trees.is_rooted && trees.sides.iter().all(has_own_keys);

    let renamed = |(key, value): (String, HunkNode)| {
        (if key == HIDDEN_PARENT { hidden.to_owned() } else { key }, value)
    };
    trees.sides.map(|side| match side {
        HunkNode::Map(members, _) if keeps_keys => members.into_iter().map(renamed).collect(),
        side => NodeMembers::from([(hidden.to_owned(), side)]),
    })
}

fn remove_unchanged_version(sides: &mut [NodeMembers; 2]) {
    const KEY: &str = "apiVersion";
    if let [Some(HunkNode::Leaf(old)), Some(HunkNode::Leaf(new))] =
        sides.each_ref().map(|members| members.get(KEY))
        && old.json == new.json
    {
        for members in sides {
            members.shift_remove(KEY);
        }
    }
}

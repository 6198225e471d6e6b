//! Builds the documents of a line diff: one pair for all of it and, if it has several objects, one pair for each.

use super::files::DiffFile;
use super::hunks::{Hunk, Unread};
use super::layout::{HunkLayout, ParsedFile};
use super::split::LineDiff;
use super::strays::StrayChange;
use super::tree::{HunkNode, HunkTrees};
use crate::read::excerpt::header::DiffSource;
use crate::read::excerpt::pair::{Excerpt, ExcerptPair, InputObject, UnreadPart, note};
use crate::read::excerpt::secrets;
use crate::schema::Input;
use crate::schema::diagnostics::first_of;
use crate::secrets::{NameKind, SecretList};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, Limits, ParseFailure, Source, quoted};
use json_diff::pulumi_value;
use json_diff::sort::Gather;
use resource_diff::syntax::{Annotations, point};
use std::collections::BTreeSet;
use std::rc::Rc;

const MOVED_MANIFEST: Unread = "a `---` line of its file is added or removed";
const HASH_OUTSIDE_YAML: Unread = "the text after a `#` changes in a file that may not be YAML";

pub fn read_documents(
    diff: &LineDiff,
    annotations: Annotations,
    source: &Source,
    limits: Limits,
) -> Result<ExcerptPair, ParseFailure> {
    if let Some(hunk) = diff.hunks.iter().find(|hunk| hunk.is_of_merge()) {
        return Err(refusal(source, hunk, "it compares a merge with several parents"));
    }
    let files = read_files(diff, annotations).map_err(|(hunk, reason)| refusal(source, hunk, reason))?;

    let mut warnings: Vec<Problem> = files.iter().flat_map(|file| file.warnings.iter().cloned()).collect();
    warnings.extend(diff.strays.iter().filter(|stray| stray.file.is_none()).map(stray_warning));
    let mut whole = pair_of(&files, warnings, source, limits)?;

    if files.len() > 1 {
        whole.objects = objects_of(&files, source, limits)?;
        whole.excerpt.object_sources = files.iter().map(|each| each.file.header.source).collect();
    }
    Ok(whole)
}

fn objects_of(
    files: &[ParsedFile],
    source: &Source,
    limits: Limits,
) -> Result<Vec<InputObject>, ParseFailure> {
    let mut objects = Vec::new();
    for file in files {
        let pair = pair_of(std::slice::from_ref(file), file.warnings.clone(), source, limits)?;
        let excerpt = Excerpt { object_key: Some(file.key.clone()), ..pair.excerpt };
        let documents = pair.documents.map(Rc::new);
        objects.push(InputObject { name: file.key.clone(), documents, excerpt: Some(Rc::new(excerpt)) });
    }
    Ok(objects)
}

/// Returns the files that have a change, or the first hunk if nothing can be read.
fn read_files<'d, 't>(
    diff: &'d LineDiff<'t>,
    annotations: Annotations,
) -> Result<Vec<ParsedFile<'d, 't>>, (&'d Hunk<'t>, Unread)> {
    let mut files: Vec<ParsedFile> = diff.files.iter().map(ParsedFile::new).collect();
    let mut first_unread = None;
    let misaligned: BTreeSet<usize> =
        diff.hunks.iter().filter(|hunk| hunk.moves_manifest()).map(|hunk| hunk.file).gather();
    for hunk in &diff.hunks {
        let read = if misaligned.contains(&hunk.file) {
            Err(MOVED_MANIFEST)
        } else {
            HunkTrees::read(hunk, annotations)
        };
        match read {
            Ok(trees) => add_hunk(&mut files[hunk.file], hunk, trees),
            Err(reason) => {
                first_unread.get_or_insert((hunk, reason));
                add_unread(&mut files[hunk.file], hunk, reason);
            }
        }
    }
    for stray in &diff.strays {
        if let Some(index) = stray.file {
            files[index].warnings.push(stray_warning(stray));
        }
    }

    let has_result = |file: &ParsedFile| !file.hunks.is_empty() || is_stated_by_helm(file.file);
    if let Some(unread) = first_unread
        && !files.iter().any(has_result)
    {
        return Err(unread);
    }

    files.retain(|file| has_result(file) || !file.warnings.is_empty());
    assign_keys(&mut files);
    Ok(files)
}

/// Whether Helm says what happens to an object, so that it gets a report even if no line can be read.
fn is_stated_by_helm(file: &DiffFile) -> bool {
    let is_added_or_removed = file.header.source == DiffSource::Helm && file.absent_side.is_some();
    is_added_or_removed || file.notice.is_some()
}

fn add_hunk<'d, 't>(file: &mut ParsedFile<'d, 't>, hunk: &'d Hunk<'t>, trees: HunkTrees) {
    let comments = trees.comments;
    if comments.count > 0 && !file.file.may_be_yaml() {
        file.warnings.push(unread_warning("a part of this hunk", HASH_OUTSIDE_YAML, hunk.offset()));
    } else if file.file.absent_side.is_none() {
        file.changed_comments += comments.count;
    }

    if let Some((offset, reason)) = comments.ambiguous_line {
        file.warnings.push(unread_warning("a part of this hunk", reason, offset));
    }
    file.hunks.push((hunk, trees));
}

fn add_unread<'t>(file: &mut ParsedFile<'_, 't>, hunk: &Hunk<'t>, reason: Unread) {
    file.unread_parts.extend(hunk.parts());
    file.warnings.push(unread_warning("this hunk", reason, hunk.offset()));
    if file.file.shows_secret || file.file.kind() == Some("Secret") {
        file.unread_secrets.extend(hunk.data_values().into_iter().map(str::to_owned));
    }
}

/// Gives each file a key of its own. Only the files with a hunk are in the whole documents, so they are numbered first.
fn assign_keys(files: &mut [ParsedFile]) {
    let (read, unread): (Vec<_>, Vec<_>) = files.iter_mut().partition(|file| !file.hunks.is_empty());
    let mut used = BTreeSet::from([String::new()]);
    for (number, file) in (1..).zip(read.into_iter().chain(unread)) {
        file.file.name.clone_into(&mut file.key);
        while !used.insert(file.key.clone()) {
            file.key = format!("{} (file {number})", file.key).trim_start().into();
        }
    }
}

/// `warnings` has one for each change in these files that was not read.
fn pair_of(
    files: &[ParsedFile],
    warnings: Vec<Problem>,
    source: &Source,
    limits: Limits,
) -> Result<ExcerptPair, ParseFailure> {
    let HunkLayout { roots, scopes, keys, hidden_parents, generation } = HunkLayout::new(files);
    let [old, new] = roots.each_ref().map(|root| document_of(root.as_ref(), source, limits));
    let documents = [old?, new?];

    let only = if let [only] = files { Some(only.file) } else { None };
    let mut notes = vec![description(files, !hidden_parents.is_empty())];
    if let Some(file) = only
        && roots.iter().any(Option::is_none)
        && !file.name.is_empty()
        && file.kind().is_none()
    {
        notes.push(note(&format!("the document is `{}`", file.name)));
    }
    let unread_hunks = warnings.len();
    notes.extend(first_of(warnings.into_iter(), "hunks were not read."));

    let excerpt = Excerpt {
        notes: notes.into_iter().map(|note| (Input::Old, note)).collect(),
        source: source.clone(),
        header: only.map(|file| file.header.clone()),
        unread_hunks,
        changed_comments: files.iter().map(|file| file.changed_comments).sum(),
        secrets: secrets::paths(documents.each_ref(), &scopes),
        unread_secrets: files.iter().flat_map(|file| file.unread_secrets.clone()).collect(),
        unread_parts: files.iter().flat_map(|file| unread_parts(file, source, limits)).collect(),
        file_kind: if keys.is_empty() { kind_of_sole_file(files) } else { NameKind::Plain },
        files: keys,
        hidden_parents,
        generation: only.and(generation),
        ..Excerpt::default()
    };
    Ok(ExcerptPair { documents, excerpt, objects: Vec::new() })
}

/// Among several files, the name is a key of the documents instead.
fn kind_of_sole_file(files: &[ParsedFile]) -> NameKind {
    files.iter().find(|file| !file.hunks.is_empty()).map_or(NameKind::Plain, |file| file.file.name_kind())
}

/// Prepares a file's unread hunks for the search for secrets. Each is also kept as text, because a template parses only in part.
fn unread_parts(file: &ParsedFile, source: &Source, limits: Limits) -> Vec<UnreadPart> {
    let parsed = file.unread_parts.iter().filter_map(|part| parsed_part(file.file, part, source, limits));
    parsed.chain(file.unread_parts.iter().filter_map(|part| text_part(part, limits))).collect()
}

fn text_part(part: &Hunk, limits: Limits) -> Option<UnreadPart> {
    let lines: Vec<&str> = part.lines.iter().map(|line| line.text).collect();
    let document = pulumi_value::read(quoted(&lines.join("\n")).into_bytes(), limits).ok()?;
    Some(UnreadPart {
        document: Rc::new(document),
        secrets: SecretList::default(),
        file_kind: NameKind::Plain,
    })
}

fn parsed_part(file: &DiffFile, part: &Hunk, source: &Source, limits: Limits) -> Option<UnreadPart> {
    let hunks = vec![(part, HunkTrees::read(part, Annotations::Drop).ok()?)];
    let alone = [ParsedFile { hunks, ..ParsedFile::new(file) }];
    let ExcerptPair { documents: [document, _], excerpt, .. } =
        pair_of(&alone, Vec::new(), source, limits).ok()?;
    Some(UnreadPart {
        document: Rc::new(document),
        secrets: excerpt.secrets.into(),
        file_kind: excerpt.file_kind,
    })
}

fn document_of(root: Option<&HunkNode>, input: &Source, limits: Limits) -> Result<Document, ParseFailure> {
    let Some(root) = root else { return pulumi_value::read(b"null".to_vec(), limits) };

    let writer = root.to_json();
    let source = Source::converted(writer.json, input.clone(), writer.offsets);
    let warnings = first_of(writer.warnings.into_iter(), "values are affected.");
    Ok(pulumi_value::read_part(&source, source.whole(), limits)?.with_problems(warnings))
}

/// Names both sides of a single file, because a tool may print them in either order.
fn description(files: &[ParsedFile], has_hidden_parents: bool) -> Problem {
    let sides = match files {
        [ParsedFile { file: DiffFile { paths: Some([old, new]), .. }, .. }] => format!("`{old}` to `{new}`"),
        _ => "the removed to the added lines".to_owned(),
    };

    let description = note(&format!("read as a diff from {sides}. It may omit lines"));
    if !has_hidden_parents {
        return description;
    }
    description
        .with_note("`…` is a parent that the diff does not show. Below it, a key on one side may have moved.")
}

fn unread_warning(subject: &str, reason: Unread, offset: usize) -> Problem {
    Problem::new(Code::HunkUnread, format!("{subject} was not read, because {reason}"), point(offset))
}

fn stray_warning(stray: &StrayChange) -> Problem {
    unread_warning("this change", stray.reason, stray.offset)
}

fn refusal(source: &Source, hunk: &Hunk, reason: Unread) -> ParseFailure {
    let message = format!("this line diff cannot be read, because {reason}");
    let problem = Problem::new(Code::DiffUnreadable, message, point(hunk.offset()));
    ParseFailure::new(source.clone(), problem.with_note("Pass the old and the new document."))
}

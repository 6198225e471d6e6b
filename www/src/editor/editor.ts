// A CodeMirror editor with line numbers, highlighting and marks.

import { history, historyKeymap, standardKeymap, undo } from "@codemirror/commands";
import { EditorState, StateEffect, StateField, type Text } from "@codemirror/state";
import {
  Decoration,
  type DecorationSet,
  EditorView,
  highlightSpecialChars,
  keymap,
  lineNumbers,
  MatchDecorator,
  placeholder,
  ViewPlugin,
} from "@codemirror/view";
import type { Position, Range } from "whyreplace";
import type { EditorOptions, Mark, TextField } from "./types.js";

/** Tokens instead of a grammar, so that YAML, printed literals and invalid JSON are highlighted too. */
const TOKENS = new MatchDecorator({
  regexp:
    /(?:"(?:[^"\\]|\\.)*"|(?<!\w)'[^']*')(\s*:)?|(?<![\w./-]|\w:)(-?\d+(?:\.\d+)?(?:e[+-]?\d+)?|true|false|null)(?![\w.:/-])|(?<!\S)(#|\/\/).*/gi,
  decoration: ([, key, literal, comment]) =>
    key ? null : Decoration.mark({ class: literal ? "literal" : comment ? "comment" : "string" }),
});

const highlighting = ViewPlugin.define(
  (view) => ({
    tokens: TOKENS.createDeco(view),
    update(update) {
      this.tokens = TOKENS.updateDeco(update, this.tokens);
    },
  }),
  { decorations: ({ tokens }) => tokens },
);

const setMarks = StateEffect.define<Mark[]>();

const marksField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(current, { effects, changes, newDoc }) {
    const marks = effects.find((effect) => effect.is(setMarks))?.value as Mark[] | undefined;
    const decorations = marks?.flatMap((mark) => decorationsOf(newDoc, mark));
    return decorations ? Decoration.set(decorations, true) : current.map(changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** The core's offsets count CRLF as two characters, and CodeMirror's as one. */
function offsetOf(doc: Text, { line, column }: Position): number {
  const { from, to } = doc.line(Math.min(line, doc.lines));
  return Math.min(from + column - 1, to);
}

/** Marks whole lines, unless the value shares a line with others, as in minified JSON. */
function decorationsOf(doc: Text, { range, className, title, path }: Mark) {
  const [from, to] = [offsetOf(doc, range.start), offsetOf(doc, range.end)];
  const [first, last] = [doc.lineAt(from), doc.lineAt(to)];
  const spec = { class: `marked ${className}`, attributes: { title }, path };
  const before = doc.sliceString(Math.max(first.from, from - 200), from);
  const start = from - (/(?:"[^"]*"|'[^']*'|[\w.-]+)\s*:\s*$/.exec(before)?.[0].length ?? 0);
  const others = doc.sliceString(first.from, start) + doc.sliceString(to, last.to);
  if (start < to && !/^[\s,-]*(?:#|\/\/|$)/.test(others)) return Decoration.mark(spec).range(start, to);
  const lines = Array.from({ length: last.number - first.number + 1 }, (_, at) =>
    doc.line(first.number + at),
  );
  return lines.map((line) => Decoration.line(spec).range(line.from));
}

export class Editor implements TextField {
  readonly #view: EditorView;
  #options: EditorOptions;
  /** The text as the owner has it, which may have other line endings. */
  #text: string;
  #marks = "";
  /** Whether the first mark of a new text has yet to be scrolled into view. */
  #isNew = true;

  constructor(parent: Element, root: ShadowRoot, options: EditorOptions) {
    this.#options = options;
    this.#text = options.text;
    this.#view = new EditorView({ parent, root, state: this.#newState() });
    this.update(options);
  }

  get value(): string {
    return this.#view.state.doc.toString();
  }

  get selectionStart(): number {
    return this.#view.state.selection.main.from;
  }

  get selectionEnd(): number {
    return this.#view.state.selection.main.to;
  }

  select(range?: Range): void {
    const { doc } = this.#view.state;
    const [anchor, head] = range ? [offsetOf(doc, range.start), offsetOf(doc, range.end)] : [0, doc.length];
    this.#view.focus();
    const selection = { anchor, head: Math.min(Math.max(head, anchor + 1), doc.length) };
    this.#view.dispatch({ selection, effects: range ? EditorView.scrollIntoView(anchor) : [] });
  }

  /** Replaces the text as an edit that can be undone. */
  replace(insert: string): void {
    this.#view.dispatch({ changes: { from: 0, to: this.#view.state.doc.length, insert } });
  }

  update(options: EditorOptions): void {
    const view = this.#view;
    const isReplaced = options.text !== this.#text;
    const signature = JSON.stringify([options.marks, options.attributes]);
    this.#options = options;
    this.#text = options.text;
    if (isReplaced) view.setState(this.#newState());
    this.#isNew ||= isReplaced;
    if (signature === this.#marks && !isReplaced) return;
    this.#marks = signature;
    view.dispatch({ effects: options.marks ? setMarks.of(options.marks) : [] });
    const linked = options.marks?.find(({ className }) => className.includes("linked"));
    const target = linked ?? (this.#isNew ? options.marks?.[0] : undefined);
    if (target !== undefined) this.#isNew = false;
    if (target === undefined || view.hasFocus) return;
    // Unlike `scrollIntoView`, this leaves the page where it is.
    const { top } = view.lineBlockAt(offsetOf(view.state.doc, target.range.start));
    view.scrollDOM.scrollTop = top - view.scrollDOM.clientHeight / 3;
  }

  destroy(): void {
    this.#view.destroy();
  }

  #newState(): EditorState {
    const undoOutside = (view: EditorView) => {
      if (!undo(view)) this.#options.onUndo();
      return true;
    };
    const click = (_view: EditorView, { from }: { from: number }) => {
      this.#options.onMark(this.#pathAt(from), true);
      return true;
    };
    const extensions = [
      [highlighting, marksField, highlightSpecialChars(), EditorView.lineWrapping, history()],
      [lineNumbers({ domEventHandlers: { click } }), placeholder(this.#options.placeholder)],
      keymap.of([{ key: "Mod-z", run: undoOutside }, ...standardKeymap, ...historyKeymap]),
      EditorView.contentAttributes.of(() => this.#options.attributes),
      EditorView.domEventHandlers({
        paste: ({ clipboardData }) => clipboardData !== null && this.#options.onPaste(this, clipboardData),
        blur: () => this.#options.onBlur(),
      }),
      EditorView.updateListener.of(({ docChanged, view }) => {
        if (docChanged) this.#text = this.value;
        if (docChanged) this.#options.onInput(this.#text);
        if (view.hasFocus) this.#options.onMark(this.#pathAt(this.selectionStart), false);
      }),
    ];
    return EditorState.create({ doc: this.#text, extensions });
  }

  #pathAt(offset: number): string | undefined {
    const { state } = this.#view;
    let path: string | undefined;
    state.field(marksField).between(state.doc.lineAt(offset).from, offset, (from, to, { spec }) => {
      if (from === to || offset <= to) path = spec.path;
    });
    return path;
  }
}

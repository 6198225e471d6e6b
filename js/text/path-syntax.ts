// The syntax of printed paths, for code that runs without the core: `env[name="PORT"].values[0]`.

const STRING = String.raw`"(?:[^"\\]|\\.)*"`;

/** Captures a name, or else the text between brackets. */
export const SEGMENT = /* @__PURE__ */ new RegExp(
  String.raw`\.?([^.[]+)|\.?\[((?:${STRING}|[^"\]])*)\]`,
  "gs",
);

export const segmentsOf = (path: string): string[] => path.match(SEGMENT) ?? [];

/** A negative count drops segments from the end. */
export const firstSegments = (path: string, count: number): string =>
  segmentsOf(path).slice(0, count).join("");

/** For `a.b[0]`, returns `a` and `a.b`. */
export function ancestorsOf(path: string): string[] {
  const starts = Array.from(path.matchAll(SEGMENT), ({ index }) => index);
  return starts.slice(1).map((end) => path.slice(0, end));
}

/** Captures the key and the value of one `key=value` in a list selector. Either may be quoted. */
export const SELECTOR_MEMBER = /* @__PURE__ */ new RegExp(
  `(${STRING}|[^"=, ][^"=,]*)=(${STRING}|[^,]*)`,
  "gs",
);

/** Matches a quoted key. */
export const QUOTED_KEY = /* @__PURE__ */ new RegExp(`^${STRING}$`, "s");

/** Whether a segment selects one list element, by its index or its members. */
export const isElementSegment = (segment: string): boolean =>
  segment.startsWith("[") && !QUOTED_KEY.test(segment.slice(1, -1));

/** Removes the dots and quotes of keys: `a["b"][0]` and `a.b[0]` both give `a`, `b` and `[0]`. */
export const plainSegmentsOf = (path: string): string[] =>
  segmentsOf(path).map((segment) => segment.replace(/^\./, "").replace(/^\["(.*)"\]$/s, "$1"));

const LEADING_PATH = /* @__PURE__ */ new RegExp(String.raw`^(?:[^\s[]|\[(?:${STRING}|[^"\]])*\])*`, "s");

/** The path that some code starts with: `tags["a b"]` in `tags["a b"] = "c"`. */
export const leadingPath = (code: string): string => LEADING_PATH.exec(code)?.[0] ?? "";

export const endsInElement = (path: string): boolean => isElementSegment(segmentsOf(path).at(-1) ?? "");

/** Whether a path's last key is one of some names that need no quotes. */
export const endsInKey = (path: string, names: readonly string[]): boolean =>
  names.some((name) => path === name || path.endsWith(`.${name}`));

/** Selects every element where a path selects one: `listeners[*].port`. */
export const withWildcards = (path: string): string =>
  segmentsOf(path)
    .map((segment) => (isElementSegment(segment) ? "[*]" : segment))
    .join("");

/** Whether a path leads through a parent that a line diff does not show. No rule matches such a path. */
export const hasHiddenParent = (path: string): boolean =>
  segmentsOf(path).some((segment) => segment === "…" || segment === ".…");

/** Like `covers`, for many outer paths at once: returns a test for whether a path is one of them, or below one. */
export function coveredBy(paths: readonly string[]): (path: string) => boolean {
  const outer = new Set(paths);
  return (path) => ["", path, ...ancestorsOf(path)].some((each) => outer.has(each));
}

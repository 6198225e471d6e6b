// Generates pairs of documents, with rules, whose keys can be renamed. Each key is a stem such as `kqab` and a `§`,
// which `named` replaces with a suffix.

type Random = (limit: number) => number;

/** A key, or null for every element. */
type Step = string | null;
export type Rule = [steps: Step[], keyword: string];

export interface NamedPair {
  old: object;
  now: object;
  rules: Rule[];
}

type Shape =
  | { kind: "leaf" }
  | { kind: "map"; members: [string, Shape][] }
  | { kind: "list" | "keyed" | "text"; of: Shape };

/** A value in New, with the rules that a rule for it needs. */
interface Site {
  shape: Shape;
  parent: object;
  at: string | number;
  steps: Step[];
  needs: Rule[];
}

const MAX_BYTES = 700;

export const times = <Each>(count: number, make: (index: number) => Each): Each[] =>
  Array.from({ length: count }, (_, index) => make(index));

export const pick = <Each>(random: Random, all: readonly Each[]): Each => all[random(all.length)] as Each;

export const isContainer = (value: unknown): value is object => value !== null && typeof value === "object";

/** Replaces each `§`, and writes each `{ $text }` as a JSON string. */
export function named<Value>(value: Value, suffix: string): Value;
export function named(value: unknown, suffix: string): unknown {
  if (typeof value === "string") return value.replaceAll("§", () => suffix);
  if (!isContainer(value)) return value;
  if (Array.isArray(value)) return value.map((each) => named(each, suffix));
  if ("$text" in value) return JSON.stringify(named(value.$text, suffix), null, "isSpaced" in value ? 1 : 0);
  return Object.fromEntries(named(Object.entries(value), suffix));
}

export function patternOf(steps: readonly Step[]): string {
  const segments = steps.map((step) => {
    if (step === null) return "[*]";
    return /^\w+$/.test(step) ? `.${step}` : `["${step.replace(/["\\*]/g, "\\$&")}"]`;
  });
  return segments.join("").replace(/^\./, "");
}

export function ruleSet(rules: readonly Rule[]): string {
  const byPattern: Record<string, string[]> = {};
  for (const [steps, keyword] of rules) {
    const pattern = patternOf(steps);
    byPattern[pattern] = [...new Set([...(byPattern[pattern] ?? []), keyword])];
  }
  return JSON.stringify({ "*": byPattern });
}

/** Maps, lists, lists of named objects and JSON strings, with one to four edits and up to three rules. */
export function editedPair(random: Random): NamedPair {
  const values = new Values(random);
  const shape = values.mapShape(2, 3);
  const old = values.of(shape) as object;
  const now = structuredClone(old);

  const sites = () => sitesOf({ shape, parent: { now }, at: "now", steps: [], needs: [] });
  const edited = times(1 + random(4), () => values.edit(pick(random, sites())));
  const ruled = times(random(4), () => pick(random, random(3) > 0 ? edited : sites()));

  const rules = ruled
    .filter(({ steps }) => steps.length > 0)
    .flatMap(({ shape, steps, needs }): Rule[] => {
      const normalizer = { leaf: "string", list: "set" }[shape.kind as string];
      return [...needs, [steps, normalizer && random(4) === 0 ? normalizer : "immutable"]];
    });

  const text = JSON.stringify(old);
  return text.length > MAX_BYTES || text === JSON.stringify(now) ? editedPair(random) : { old, now, rules };
}

function sitesOf(site: Site): Site[] {
  const { shape, steps, needs } = site;
  if (shape.kind === "leaf") return [site];

  const value = Reflect.get(site.parent, site.at);
  const inner = (of: Shape, at: string | number, below: Step[], keyword?: string) =>
    sitesOf({
      shape: of,
      parent: value,
      at,
      steps: [...steps, ...below],
      needs: keyword ? [...needs, [steps, keyword]] : needs,
    });

  if (shape.kind === "map") {
    const members = shape.members.filter(([name]) => name in value);
    return [site, ...members.flatMap(([name, of]) => inner(of, name, [name]))];
  }
  if (shape.kind === "text") return [site, ...inner(shape.of, "$text", [], "json")];

  const keyword = shape.kind === "keyed" ? "keyed(name)" : undefined;
  return [site, ...times(value.length, (index) => inner(shape.of, index, [null], keyword)).flat()];
}

/** Draws shapes, and values that never repeat. */
class Values {
  readonly #random: Random;
  #keys = 0;
  #leaves = 0;

  constructor(random: Random) {
    this.#random = random;
  }

  mapShape(depth: number, least = 1): Shape {
    return { kind: "map", members: times(least + this.#random(3), () => [this.#key(), this.#shape(depth)]) };
  }

  of(shape: Shape): unknown {
    if (shape.kind === "leaf") return this.#leaf();
    if (shape.kind === "map") return Object.fromEntries(shape.members.map(([key, of]) => [key, this.of(of)]));
    if (shape.kind === "text") return { $text: this.of(shape.of) };
    return times(2 + this.#random(2), () => this.#element(shape));
  }

  edit(site: Site): Site {
    const { shape, parent, at } = site;
    const value = Reflect.get(parent, at);

    if (shape.kind === "map") value[this.#key()] = this.#leaf();
    else if (shape.kind === "text") value.isSpaced = true;
    else if (shape.kind !== "leaf") this.#editList(value, this.#element(shape));
    else if (this.#random(5) === 0 && !Array.isArray(parent)) Reflect.deleteProperty(parent, at);
    else if (this.#random(2) === 0 || !/^\d+$/.test(value)) Reflect.set(parent, at, this.#leaf());
    else Reflect.set(parent, at, typeof value === "number" ? `${value}` : Number(value));
    return site;
  }

  #editList(list: unknown[], added: unknown): void {
    const edit = pick(this.#random, ["reverse", "insert", "remove"]);
    if (edit === "reverse") list.reverse();
    else if (edit === "insert") list.splice(this.#random(list.length + 1), 0, added);
    else if (list.length > 1) list.splice(this.#random(list.length), 1);
  }

  #shape(depth: number): Shape {
    const kinds = ["leaf", "leaf", "leaf", "map", "map", "list", "list", "keyed", "text"] as const;
    const kind = depth > 0 ? pick(this.#random, kinds) : "leaf";
    if (kind === "leaf") return { kind };
    if (kind === "map") return this.mapShape(depth - 1);

    const hasLeaves = kind === "list" && this.#random(3) === 0;
    return { kind, of: hasLeaves ? { kind: "leaf" } : this.mapShape(depth - 1) };
  }

  #element({ kind, of }: { kind: string; of: Shape }): unknown {
    return kind === "keyed" ? { name: this.#key(), ...(this.of(of) as object) } : this.of(of);
  }

  #key(): string {
    const number = this.#keys++;
    return `kq${String.fromCharCode(97 + Math.floor(number / 26), 97 + (number % 26))}§`;
  }

  #leaf(): string | number {
    const number = this.#leaves++;
    return pick(this.#random, [`v${number}`, `w${number}`, 100 + number, `${100 + number}`]);
  }
}

/** One element gains a tag, and others get a new immutable ID, a new size, or both and more. */
export function taggedPair(random: Random): NamedPair {
  const old = times(2 + random(3), (index) => ({
    id: `id${index}`,
    size: 10 + index,
    zone: `z${index}`,
    tags: { app: `a${index}` },
  }));

  const now = structuredClone(old);
  for (const turn of times(1 + random(2), (index) => index)) {
    const [id, size] = [`n${turn}`, 500 + turn];
    const rewritten = { id, size, zone: `y${turn}`, tags: { app: `b${turn}` } };
    Object.assign(pick(random, now), pick<object>(random, [{ id }, { size }, rewritten]));
  }
  Object.assign(pick(random, now).tags, { "kqaa§": "ops" });

  return { old: { disks: old }, now: { disks: now }, rules: [[["disks", null, "id"], "immutable"]] };
}

/** A `set` with one edited element. */
export function pairWithSet(random: Random): NamedPair {
  const old = times(2 + random(3), (index) => ({
    id: `id${index}`,
    size: `${10 + index}`,
    zones: [`y${index}`, `z${index}`],
  }));

  const now = structuredClone(old);
  const edited = pick(random, now);
  if (random(3) === 0) edited.zones.reverse();
  else edited.size += pick(random, [".0", "0"]);

  const immutable: Rule = [["pools", null, pick(random, ["size", "zones"])], "immutable"];
  return { old: { pools: old }, now: { pools: now }, rules: [[["pools"], "set"], immutable] };
}

// Converts rules to a language-independent tree of normalization steps.

import { ANY, ELEMENT, type PatternStep, SOME } from "./pattern.js";
import type { PatternRule, Term } from "./terms.js";

/** The normalization steps for one path and its children. */
export interface PlannedPlace {
  /** Keywords applied before the children are normalized. */
  forms: readonly Term[];
  /** Keywords that sort the children after they are normalized. */
  orders: readonly Term[];
  /** Keywords that need both the old and the new value. */
  pairs: readonly Term[];
  /** Unsupported keywords. */
  left: readonly Term[];
  /** Keys that the rules name explicitly. */
  members: ReadonlyMap<string, PlannedPlace>;
  /** Elements of a list. */
  elements: PlannedPlace | null;
  /** All other children. */
  others: PlannedPlace | null;
}

export interface NormalizerPlan {
  root: PlannedPlace;
  /** The rules with unsupported keywords. */
  left: readonly PatternRule[];
}

/** A path's relation to its ancestors. */
interface Reached {
  last: PatternStep | null;
  /** Whether the path is inside a set, whose elements are not paired. */
  isInSet: boolean;
}

/** The context that affects a keyword's meaning. */
interface Surroundings extends Reached {
  /** The next segments and the keywords of nested rules. */
  next: ReadonlySet<PatternStep>;
  inside: readonly Term[];
}

/** A rule and the unmatched remainder of its pattern. */
interface OpenRule {
  rule: PatternRule;
  ahead: readonly PatternStep[];
}

const isOneOf =
  (...names: string[]) =>
  ({ name }: Term) =>
    names.includes(name);

const isOrder = isOneOf("set", "keyed", "keys-case-insensitive");
/** Whether a keyword can map a value to missing without seeing the other side. */
const isAbsence = isOneOf("ignore", "ignore-local", "null-is-missing");
const isDefault = isOneOf("default", "default-of-empty");
const isScope = ({ family }: Term) => family === "scope";
const isRelation = (term: Term) => term.kind === "relation" && !isAbsence(term);
const isPair = (term: Term) => isRelation(term) || (isScope(term) && !isAbsence(term));

/** Whether a keyword affects a two-way comparison. */
const counts = (term: Term) =>
  (isScope(term) || term.family === "equality") && !isOneOf("secret", "ignore-remote")(term);

/** Cases in which chained functions would not match the core's semantics. */
const OBSTACLES: readonly ((terms: readonly Term[], at: Surroundings) => boolean)[] = [
  // Set elements are not paired, so pairwise keywords cannot apply.
  (terms, { isInSet }) => isInSet && terms.some(isPair),
  // A relation must not see the output of later normalizers.
  (terms) =>
    terms
      .filter((term) => !isOrder(term))
      .slice(0, -1)
      .some(isRelation),
  // A relation must not see nested values that were added or removed.
  (terms, { inside }) => terms.some(isRelation) && inside.some((term) => isAbsence(term) || isDefault(term)),
  // A list element cannot be missing, even if it is null.
  (terms, { last }) => last === ELEMENT && terms.some((term) => isScope(term) || isAbsence(term)),
  // A wildcard provides no key under which to insert a default.
  (terms, { last }) => last === ANY && terms.some(isDefault),
  // Scalar normalizers would not reach a value that has been wrapped in a list.
  (terms) =>
    terms.some(isOneOf("one-or-many")) &&
    !terms.every((term) => isOneOf("one-or-many", "json")(term) || isOrder(term)),
  // Nested rules would have to match keys case-insensitively.
  (terms, { next }) => terms.some(isOneOf("keys-case-insensitive")) && [...next].some((step) => step !== ANY),
  // Rules for individual elements force a positional comparison.
  (terms, { next }) => terms.some(isOrder) && next.has(SOME),
  // A nested scope keyword can override an outer one.
  (terms, { inside }) => terms.some(isScope) && inside.some(isScope),
];

/** Plans a normalizer from the keywords that the language supports. */
export function planOf(rules: readonly PatternRule[], hasFunction: (term: Term) => boolean): NormalizerPlan {
  const left = new Map<string, PatternRule>();
  const open = rules.map((rule): OpenRule => ({ rule, ahead: rule.steps }));
  const root = placeOf(open, { last: null, isInSet: false });
  return { root, left: [...left.values()] };

  function placeOf(here: readonly OpenRule[], reached: Reached): PlannedPlace {
    const further = here.filter(({ ahead }) => ahead.length > 0);
    const next = new Set(further.flatMap(({ ahead }) => ahead.slice(0, 1)));
    const surroundings = { ...reached, next, inside: further.flatMap(({ rule }) => rule.terms) };
    const families = (["scope", "equality"] as const).map((family) => termsOf(here, family, surroundings));
    const terms = families.flatMap((family) => family.taken);
    const isInSet = reached.isInSet || terms.some(isOneOf("set"));
    const inside = (last: PatternStep) => placeOf(ledOn(further, last), { last, isInSet });
    // A wildcard excludes children that have their own rule, and only named keys can be excluded.
    const isFollowed = (step: PatternStep) =>
      next.has(step) && !next.has(SOME) && !(step === ANY && next.has(ELEMENT));
    for (const { rule, ahead } of further) {
      const [step = SOME] = ahead;
      if (!step.startsWith(".") && !isFollowed(step)) leave(rule, rule.terms.filter(counts));
    }
    return {
      forms: terms.filter((term) => !isOrder(term) && !isPair(term)),
      orders: terms.filter(isOrder),
      pairs: terms.filter(isPair),
      left: families.flatMap((family) => family.left),
      members: new Map(
        [...next].flatMap((step) => (step.startsWith(".") ? [[step.slice(1), inside(step)]] : [])),
      ),
      elements: isFollowed(ELEMENT) ? inside(ELEMENT) : null,
      others: isFollowed(ANY) ? inside(ANY) : null,
    };
  }

  /**
   * Returns the keywords of the first matching rule in a family. They are supported either all together or
   * not at all.
   */
  function termsOf(here: readonly OpenRule[], family: Term["family"], surroundings: Surroundings) {
    const isOfFamily = (term: Term) => term.family === family;
    const rule = here.find(({ rule, ahead }) => ahead.length === 0 && rule.terms.some(isOfFamily))?.rule;
    const terms = rule?.terms.filter((term) => isOfFamily(term) && counts(term)) ?? [];
    if (terms.every(hasFunction) && !OBSTACLES.some((isObstacle) => isObstacle(terms, surroundings))) {
      return { taken: terms, left: [] };
    }
    if (rule !== undefined) leave(rule, terms);
    return { taken: [], left: terms };
  }

  function leave(rule: PatternRule, terms: readonly Term[]) {
    const words = terms.map(({ written }) => written).join();
    if (terms.length > 0) left.set(`${rule.path}: ${words}`, { ...rule, terms });
  }
}

/** Advances the rules that match a segment, including wildcard rules. */
function ledOn(here: readonly OpenRule[], last: PatternStep): OpenRule[] {
  return here.flatMap(({ rule, ahead: [step, ...ahead] }) =>
    step === last || step === ANY ? [{ rule, ahead }] : [],
  );
}

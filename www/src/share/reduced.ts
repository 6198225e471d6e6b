// Reports as they may leave: without what tells of the documents more than they are meant to.

import type {
  Diagnostic,
  Finding,
  Group,
  InnerRule,
  MovedElement,
  PathStep,
  PlainReport,
  Resource,
  Settlement,
  ShownValue,
  Suggestion,
} from "whyreplace";
import type { ComparedResource, PlaceInPlan } from "#package/report.js";
import { isPlan } from "#package/resources.js";
import { LAZY_TEXT } from "../lazy/messages.js";

/** Where values stand says how long they are, and nothing to whom has no documents. */
export function withoutPlaces(report: PlainReport): PlainReport {
  const shown = (value: ShownValue | null) => value && { ...value, range: null };
  const reduced = ofResources(
    report,
    (resource) => resource,
    (resource) => ({
      ...resource,
      findings: resource.findings.map((finding) => ({
        ...finding,
        old: shown(finding.old),
        new: shown(finding.new),
        remote: shown(finding.remote),
      })),
      groups: resource.groups.map((group) => ({ ...group, old: shown(group.old), new: shown(group.new) })),
    }),
  );
  if (isPlan(reduced) || reduced.spellings === undefined) return reduced;
  const spellings = reduced.spellings.map((change) => ({
    ...change,
    old: shown(change.old),
    new: shown(change.new),
  }));
  return { ...reduced, spellings };
}

/**
 * The report with no value of the documents in it: not in a text, in a path, in a rule's arguments, or in a sentence. Keys,
 * types, causes and the names of words stay. What is kept is listed here, so that what a report has one day is left out.
 */
export function typesOnly(report: PlainReport): PlainReport {
  const names = new Names();
  const bare = ofResources(
    report,
    (resource) => barePlace(resource, names),
    (resource) => bareResource(resource, names),
  );
  const diagnostics = bare.diagnostics.map(bareDiagnostic);
  if (!isPlan(bare)) return { ...bare, diagnostics };
  return { ...bare, diagnostics, stacks: bare.stacks.map((stack) => ({ ...stack, version: null })) };
}

/** The report with its resources reduced: what they have in a plan, and what their values come to. */
function ofResources(
  report: PlainReport,
  place: (resource: Resource) => Pick<Resource, PlaceInPlan>,
  compared: (resource: ComparedResource) => ComparedResource,
): PlainReport {
  const diagnostics = report.diagnostics.map((diagnostic) => ({ ...diagnostic, range: null }));
  if (!isPlan(report)) {
    const { schema, format, identical } = report;
    return { ...compared(report), schema, format, identical, diagnostics };
  }
  const { schema, format, summary, stacks } = report;
  const reduced = (resource: Resource): Resource => ({ ...place(resource), ...compared(resource) });
  return {
    schema,
    format,
    summary,
    stacks,
    diagnostics,
    resources: report.resources.map(reduced),
    drift: report.drift.map(reduced),
    outputs: report.outputs.map(reduced),
  };
}

/** Values in names become numbers, the same for the same value, so that what was one name is one still. */
class Names {
  readonly #numbers = new Map<string, number>();

  /** A path with the keys that are in it, and without what elements of lists are known by: `env[name=…1].value`. */
  path(path: string): string {
    return path.replace(BRACKET, (bracket: string, inner: string) =>
      IS_PLAIN.test(inner)
        ? bracket
        : `[${inner.replace(MEMBER, (_, key: string, value: string) => `${key}=${this.#number(value)}`)}]`,
    );
  }

  /** An address without the keys of its instances, which often are values too. */
  address(address: string): string {
    return address.replace(INSTANCE, (_, key: string) => `[${this.#number(key)}]`);
  }

  /** A step of a path; what an element is known by keeps its keys. */
  step(step: PathStep): PathStep {
    if (typeof step !== "object") return step;
    const members = Object.entries(step).map(([key, value]) => [key, this.#number(JSON.stringify(value))]);
    return Object.fromEntries(members) as PathStep;
  }

  #number(value: string): string {
    const number = this.#numbers.get(value) ?? this.#numbers.size + 1;
    this.#numbers.set(value, number);
    return `…${number}`;
  }
}

const QUOTED = /"(?:[^"\\]|\\.)*"/gs;
const BRACKET = /\[((?:"(?:[^"\\]|\\.)*"|[^"\]])*)\]/gs;
/** What names one place or any: a position, a star, a quoted key. */
const IS_PLAIN = /^(?:-?\d+|\*|"(?:[^"\\]|\\.)*")$/s;
/** A member that an element is known by. Its key is quoted where it is no plain name. */
const MEMBER = /((?:"(?:[^"\\]|\\.)*"|[^"=])+)=("(?:[^"\\]|\\.)*"|[^,]*)/gs;
const INSTANCE = /\[("(?:[^"\\]|\\.)*")\]/gs;

/** The words of a rule, `immutable, default(…)` or `a.b: immutable`, without their arguments. */
function wordsIn(rule: string): string[] {
  let text = rule.replace(QUOTED, "");
  // From the inside: one may stand in another.
  for (let before = ""; before !== text; ) [before, text] = [text, text.replace(/\([^()]*\)/g, "")];
  const words = text.slice(text.indexOf(": ") + 1).split(",");
  return words.map((word) => word.trim()).filter((word) => /^[a-z][a-z0-9-]*$/.test(word));
}

function barePlace(resource: Resource, names: Names): Pick<Resource, PlaceInPlan> {
  const { id, address, previousAddress, deposed, deferred, because, atStake, causedBy, affects } = resource;
  return {
    id,
    deferred,
    address: names.address(address),
    stack: resource.stack,
    ...(resource.qualifiedAddress && { qualifiedAddress: names.address(resource.qualifiedAddress) }),
    previousAddress: previousAddress && names.address(previousAddress),
    deposed: deposed && LAZY_TEXT.leftOut,
    because: because.map(({ event, by, ...cause }) => ({
      event,
      by,
      path: cause.path && names.path(cause.path),
      of: cause.of && names.address(cause.of),
    })),
    impact: resource.impact,
    atStake: atStake && { ...atStake, snapshot: null },
    // What they tell to copy is made of values.
    fixes: [],
    // So is what a provider got and gave.
    conversation: [],
    causedBy: causedBy && {
      address: names.address(causedBy.address),
      property: causedBy.property && names.path(causedBy.property),
    },
    affects: {
      total: affects.total,
      hasMore: affects.hasMore,
      listed: affects.listed.map(({ address, action, via }) => ({
        address: names.address(address),
        action,
        via: via.map(({ from, property, kind }) => ({
          from: names.address(from),
          property: property && names.path(property),
          kind,
        })),
      })),
    },
  };
}

function bareResource(resource: ComparedResource, names: Names): ComparedResource {
  const { type, happens, plain, verdict, suggested, reallyChanges, counts, updateBody } = resource;
  const path = (path: string) => names.path(path);
  return {
    type,
    plain,
    reallyChanges,
    suggested,
    counts,
    happens: happens && { ...happens, reasons: happens.reasons.map(path) },
    verdict: {
      ...verdict,
      detailedDiff: verdict.detailedDiff.map((entry) => ({ ...entry, path: path(entry.path) })),
    },
    findings: resource.findings.map((finding) => bareFinding(finding, names)),
    groups: resource.groups.map((group) => bareGroup(group, names)),
    updateBody: updateBody && {
      set: updateBody.set.map(path),
      unset: updateBody.unset.map(path),
      withheld: updateBody.withheld.map(path),
    },
  };
}

function bareFinding(finding: Finding, names: Names): Finding {
  const { id, kind, side, cause, action, forcesReplace, consequence, embedded, group } = finding;
  const path = names.path(finding.path);
  const [old, now, remote] = [finding.old, finding.new, finding.remote].map(bareValue);
  return {
    ...{
      id,
      path,
      kind,
      side,
      class: finding.class,
      cause,
      action,
      forcesReplace,
      consequence,
      embedded,
      group,
    },
    reallyChanges: finding.reallyChanges,
    evidence: null,
    steps: finding.steps.map((step) => names.step(step)),
    ...{ old: old ?? null, new: now ?? null, remote: remote ?? null },
    // The reason is the rule's, in the user's words.
    reason: null,
    settledBy: finding.settledBy && bareSettlement(finding.settledBy),
    message: LAZY_TEXT.types(path, finding.old?.type, finding.new?.type),
    suggestion: finding.suggestion && bareSuggestion(finding.suggestion, names),
  };
}

const bareValue = (shown: ShownValue | null): ShownValue | null =>
  shown && { type: shown.type, text: null, masked: shown.masked, range: null };

function bareGroup(group: Group, names: Names): Group {
  const { id, cause, findings, total, forcesReplace, keys } = group;
  const path = names.path(group.path);
  return {
    id,
    path,
    cause,
    findings,
    total,
    forcesReplace,
    keys,
    reallyChanges: group.reallyChanges,
    evidence: null,
    old: bareValue(group.old),
    new: bareValue(group.new),
    message: LAZY_TEXT.together(path),
    moved: group.moved && bareMoved(group.moved, names),
    suggestion: group.suggestion && bareSuggestion(group.suggestion, names),
  };
}

const bareMoved = ({ from, to, matchedBy }: MovedElement, names: Names): MovedElement => ({
  from: names.path(from),
  to: names.path(to),
  matchedBy,
});

const bareSettlement = ({ kind, text }: Settlement): Settlement => ({
  kind,
  text: wordsIn(text).join(", ") || LAZY_TEXT.settled[kind],
});

function bareSuggestion(
  { grade, path, rule, sameIf, inside, left, outcome }: Suggestion,
  names: Names,
): Suggestion {
  const bare = ({ path, rule, sameIf }: InnerRule): InnerRule => ({
    path: names.path(path),
    rule: rule.flatMap(wordsIn),
    sameIf: sameIf && LAZY_TEXT.sameIf,
  });
  return { grade, ...bare({ path, rule, sameIf }), inside: inside.map(bare), left, outcome };
}

const bareDiagnostic = ({ code, severity, document }: Diagnostic): Diagnostic => ({
  code,
  severity,
  document,
  message: code.replaceAll("-", " "),
  range: null,
  notes: [],
});

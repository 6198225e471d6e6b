// Compares the policy documents that are read during apply with the old policies, which are all that a plan has of their past.

import type { AttributeValue } from "../../../generated/types.js";
import { happensTo, modifiesObject } from "../../../model/actions.js";
import type { Resource } from "../../../model/report.js";
import { groupBy } from "../../../text/collections.js";
import { modulesOf } from "../../../text/names.js";
import { isUnknown } from "../../values/fold.js";
import { parseJson, UNKNOWN_VALUE, withUnknownValues } from "../../values/json-format.js";

/** The strings of each member, by a path such as `Principal.AWS`. A string can be {@link UNKNOWN_VALUE}. */
type Statement = Map<string, string[]>;

const MEMBER_NAMES: Record<string, string> = {
  sid: "Sid",
  effect: "Effect",
  actions: "Action",
  not_actions: "NotAction",
  resources: "Resource",
  not_resources: "NotResource",
};

/** Whether a policy document is read during apply. Its known statements are all that a plan shows of the new policy. */
export const isDeferredDocument = (resource: Resource): boolean =>
  happensTo(resource).action === "read" && resource.values.length > 0;

/** The documents that have a statement which the old policies lack, or that lack one of their Deny statements. */
export function editedDocuments(documents: readonly Resource[], resources: readonly Resource[]): Resource[] {
  if (documents.length === 0) return [];

  const policies = new OldPolicies(resources);
  const statements = new Map(documents.map((each) => [each, newStatements(each)]));
  const allNew = new StatementSet([...statements.values()].flatMap((all) => all ?? []));

  // Cache the result for each set of old policies, because many documents share one.
  const lostDenials = new Map<StatementSet, boolean>();
  const losesDenial = (old: StatementSet): boolean => {
    const isLostDeny = (before: Statement) =>
      before.get("Effect")?.[0] === "Deny" && !allNew.hasSuccessorOf(before);
    if (!lostDenials.has(old)) lostDenials.set(old, old.all.some(isLostDeny));
    return lostDenials.get(old) === true;
  };

  return documents.filter((document) => {
    const own = statements.get(document);
    if (!own) return true;

    const old = policies.nearestTo(document);
    return own.some((statement) => !old.hasPredecessorOf(statement)) || (own.length > 0 && losesDenial(old));
  });
}

/** Finds an equal statement by its key, and compares one by one only if there is none. */
class StatementSet {
  readonly all: readonly Statement[];
  readonly #keys: Set<string>;

  constructor(all: readonly Statement[]) {
    this.all = all;
    this.#keys = new Set(all.map(keyOf));
  }

  hasPredecessorOf(now: Statement): boolean {
    return this.#keys.has(keyOf(now)) || this.all.some((old) => matches(now, old));
  }

  hasSuccessorOf(old: Statement): boolean {
    return this.#keys.has(keyOf(old)) || this.all.some((now) => matches(now, old));
  }
}

const keyOf = (statement: Statement): string =>
  JSON.stringify([...statement].map(([path, strings]) => JSON.stringify([path, [...strings].sort()])).sort());

/** Reads a resource's policies only when they are needed, because that builds its rows. */
class OldPolicies {
  readonly #modified: Resource[];
  readonly #byModule: Map<string, Resource[]>;
  readonly #byParent: Map<string, Resource[]>;
  readonly #statements = new Map<Resource, Statement[]>();
  readonly #sets = new Map<readonly Resource[], StatementSet>();

  constructor(resources: readonly Resource[]) {
    this.#modified = resources.filter(modifiesObject);
    this.#byModule = groupBy(this.#modified, ({ address }) => modulesOf(address));

    const links = this.#modified.flatMap((resource) =>
      resource.parents.map(({ from }) => ({ from, resource })),
    );
    const byParent = [...groupBy(links, ({ from }) => from)];
    this.#byParent = new Map(byParent.map(([parent, all]) => [parent, all.map(({ resource }) => resource)]));
  }

  /** The statements of the nearest policies that may come from a document. It can also reach one through other documents and modules. */
  nearestTo({ address }: Resource): StatementSet {
    for (const candidates of [this.#byParent.get(address), this.#byModule.get(modulesOf(address))]) {
      const statements = candidates && this.#setOf(candidates);
      if (statements && statements.all.length > 0) return statements;
    }
    return this.#setOf(this.#modified);
  }

  #setOf(resources: readonly Resource[]): StatementSet {
    const set = this.#sets.get(resources) ?? new StatementSet(resources.flatMap((each) => this.#of(each)));
    this.#sets.set(resources, set);
    return set;
  }

  #of(resource: Resource): Statement[] {
    const statements = this.#statements.get(resource) ?? oldStatements(resource);
    this.#statements.set(resource, statements);
    return statements;
  }
}

/** Whether the statements are equal in all that is known of the new one. */
function matches(now: Statement, old: Statement): boolean {
  return [...new Set([...now.keys(), ...old.keys()])].every((path) => {
    const [after = [], before = []] = [now.get(path), old.get(path)];
    const known = after.filter((text) => text !== UNKNOWN_VALUE);
    const isOpen = known.length < after.length;
    return (
      known.every((text) => before.includes(text)) && (isOpen || before.every((text) => after.includes(text)))
    );
  });
}

/** The statements of the policies that become unknown. */
const oldStatements = (resource: Resource): Statement[] =>
  resource.rows
    .filter((row) => isUnknown(row) && row.old?.text?.includes("Statement"))
    .flatMap((row) => statementsIn(parseJson(row.old?.text ?? "")));

function statementsIn(policy: unknown): Statement[] {
  const document = typeof policy === "string" ? parseJson(policy) : undefined;
  if (!(document instanceof Object && "Statement" in document)) return [];

  return [document.Statement].flat().map((members) => {
    const statement: Statement = new Map();
    addMembers(statement, "", members);
    return statement;
  });
}

function addMembers(statement: Statement, path: string, value: unknown): void {
  if (!(value instanceof Object) || Array.isArray(value)) {
    const isEveryone = path.endsWith("Principal");
    if (value !== "") statement.set(isEveryone ? `${path}.*` : path, [value].flat().map(String));
    return;
  }
  for (const [key, member] of Object.entries(value))
    addMembers(statement, path ? `${path}.${key}` : key, member);
}

/** Returns null if a document has blocks other than statements, or a masked value. */
function newStatements({ values }: Resource): Statement[] | null {
  const blocks = groupBy(values, ({ path }) => /^\w+\[\d+\]/.exec(path)?.[0] ?? "");
  const topLevel = blocks.get("") ?? [];
  blocks.delete("");
  const isMasked = values.some(({ value }) => value.masked !== null);
  if (isMasked || [...blocks.keys()].some((block) => !block.startsWith("statement["))) return null;

  const merged = topLevel.flatMap(stringsOf).flatMap(statementsIn);
  return [...merged, ...[...blocks.values()].map(statementOf)];
}

/** Converts the values of a `statement` block. */
function statementOf(values: readonly AttributeValue[]): Statement {
  const byPath = new Map(values.map((each) => [each.path.replace(/^[^.]*\./, ""), stringsOf(each)]));
  const statement: Statement = new Map([["Effect", ["Allow"]]]);

  for (const [path, strings] of byPath) {
    const name = memberName(path, byPath);
    if (name === undefined || strings.length === 0) continue;
    statement.set(name, name === "Effect" ? strings : [...(statement.get(name) ?? []), ...strings]);
  }
  return statement;
}

/** The name in a policy of the value at a path. Undefined for a value that is part of another's name. */
function memberName(path: string, values: ReadonlyMap<string, string[]>): string | undefined {
  const [block = "", attribute] = path.split(".");
  const sibling = (name: string) => values.get(`${block}.${name}`)?.[0];
  if (attribute === "identifiers")
    return `${block.startsWith("not_") ? "Not" : ""}Principal.${sibling("type")}`;
  if (attribute === "values") return `Condition.${sibling("test")}.${sibling("variable")}`;
  return attribute === undefined ? (MEMBER_NAMES[path] ?? path) : undefined;
}

/** The provider turns `&{` into the `${` of a policy variable. */
function stringsOf({ value }: AttributeValue): string[] {
  if (value.type === "unknown") return [UNKNOWN_VALUE];

  const items = [parseJson(withUnknownValues(value.text ?? ""))].flat();
  return items.flatMap((item) =>
    typeof item === "string" && item !== "" ? item.replaceAll("&{", "${") : [],
  );
}

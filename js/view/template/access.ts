// Gives one row to each policy statement and security group rule that a template adds, removes or edits.

import type {
  AccessHolder,
  AttributeValue,
  DiffRow,
  ShownValue,
  StatementChange,
} from "../../generated/types.js";
import { hasAction, isInTemplate } from "../../model/actions.js";
import { isCleared } from "../../model/labels.js";
import type { Resource } from "../../model/report.js";
import { covers } from "../../model/rows.js";
import { groupBy } from "../../text/collections.js";
import { type JsonTree, jsonTree } from "../../text/json-tree.js";
import type { AttributeView, ViewOptions } from "../types.js";
import { securityAt } from "../values/attribute.js";
import { type AccessMembers, RULE_MEMBERS, ruleSentence, statementSentence } from "./access-sentences.js";
import { withReferenceNames } from "./references.js";

const STATEMENT = /^(?:.*\.)?\w*Policy\w*\.Statement(?:\[\d+\])?(?=\.|$)/;
const INLINE_RULE = /^SecurityGroup(?:In|E)gress\[\d+\]/;
const RULE_TYPE = /^AWS::EC2::SecurityGroup(?:In|E)gress$/;

/** The properties that say who may do what, and those that attach a policy. */
const ACCESS_PATH =
  /Policy\w*\.Statement\b|^(?:AssumeRolePolicyDocument|ManagedPolicyArns|Policies\[.*|PolicyDocument|SecurityGroup(?:In|E)gress)\b/;
const IAM_PATH = /^(?:Groups|Policies|Roles|Users)\b/;

/** Whether a template changes a resource's policy statements, managed policies or security group rules. */
export function changesAccess(resource: Resource): boolean {
  if (!isInTemplate(resource) || !hasAction(resource)) return false;

  const { type, values } = resource;
  const isAccess = ({ path }: { path: string }) =>
    ACCESS_PATH.test(path) ||
    (type.startsWith("AWS::IAM::") && IAM_PATH.test(path)) ||
    (RULE_TYPE.test(type) && path !== "Description" && RULE_MEMBERS.includes(path));
  if (values.length > 0) return values.some(isAccess);

  const regrouped = resource.statementChanges.filter(({ isRegrouped }) => isRegrouped);
  const isRegrouped = ({ path }: DiffRow) => regrouped.some(({ policy }) => isInDocument(policy, path));
  return resource.rows.some((row) => isAccess(row) && !isCleared(row) && !row.computed && !isRegrouped(row));
}

/** Whether a path is in the policy that has these statements. */
const isInDocument = (statements: string, path: string): boolean =>
  covers(statements.replace(/\.Statement$/, ""), path);

/** The sentence of a row that adds or removes a whole statement or rule. */
export function sentenceOf(row: DiffRow, resource: Resource, options: ViewOptions): string[] | null {
  const isWhole =
    row.class === "real" && (row.old === null || row.new === null) && placeOf(row.path) === row.path;
  const json = visibleJson(row.old ?? row.new);
  const members = isWhole && json !== null && isInTemplate(resource) ? membersOf(json) : null;
  return members && sentenceAt(row.path, members, resource, options);
}

/** Replaces the rows of each policy with edited statements by sentences, provided that they can say all of its changes. */
export function withStatementChanges(
  rows: readonly DiffRow[],
  resource: Resource,
  options: ViewOptions,
): { sentences: AttributeView[]; rest: readonly DiffRow[] } {
  const mayHavePolicy = isInTemplate(resource) || rows.some(({ path }) => path.includes(".Statement"));
  if (!mayHavePolicy) return { sentences: [], rest: rows };

  const sentences: AttributeView[] = [];
  let rest = rows;
  for (const [policy, entries] of groupBy(resource.statementChanges, ({ policy }) => policy)) {
    const changes = entries.filter(({ isRegrouped }) => !isRegrouped);
    const isEdit = (row: DiffRow) => covers(policy, row.path) && !isCleared(row);
    const isRewritten = rest.some((row) => isInDocument(policy, row.path) && !isCleared(row));
    if (changes.length < entries.length && isRewritten)
      sentences.push(regroupedRow(policy, changes.length > 0));

    const views = changes.flatMap((change) => statementRow(change, resource, options) ?? []);
    const isWorded = (row: DiffRow) => isEdit(row) && row.moves === undefined;
    const hasAllSentences = views.length > 0 && views.length === changes.length;
    if (!hasAllSentences || rest.some((row) => isWorded(row) && row.forcesReplace)) continue;

    sentences.push(...views);
    rest = rest.filter((row) => !isWorded(row));
  }
  return { sentences, rest };
}

function regroupedRow(policy: string, hasOtherChanges: boolean): AttributeView {
  const { sentence: _, ...row } = sentenceRow(policy, "~", []);
  return {
    ...row,
    summary: `${hasOtherChanges ? "other statements are " : ""}rewritten, with the same access`,
  };
}

function statementRow(
  change: StatementChange,
  resource: Resource,
  options: ViewOptions,
): AttributeView | null {
  const { policy, isAdded, members } = change;
  const sentence = sentenceAt(
    policy,
    new Map(members.map(({ path, text }) => [path, text])),
    resource,
    options,
  );
  if (sentence === null) return null;

  const security = securityAt(resource, policy);
  return { ...sentenceRow(policy, isAdded ? "+" : "-", sentence), ...(security && { security }) };
}

/** Whether a resource's sentences depend on more than its differences, so that another resource cannot stand for it. */
export const hasOwnSentences = (resource: Resource): boolean =>
  isInTemplate(resource) && (resource.accessHolders.length > 0 || resource.statementChanges.length > 0);

export const holdersOf = (resource: Resource): string[] =>
  isInTemplate(resource) ? resource.accessHolders.map(({ name }) => name) : [];

/** Replaces the values of each statement or rule with one row. Those of other attributes are passed through. */
export function withSentences(
  values: readonly AttributeValue[],
  resource: Resource,
  symbol: "+" | "-",
  options: ViewOptions,
): { sentences: AttributeView[]; rest: readonly AttributeValue[] } {
  if (!isInTemplate(resource)) return { sentences: [], rest: values };

  const isRule = RULE_TYPE.test(resource.type);
  const byPlace = groupBy(values, ({ path }) => (isRule && RULE_MEMBERS.includes(path) ? "" : placeOf(path)));

  const sentences: AttributeView[] = [];
  const worded = new Set<AttributeValue>();
  for (const [place, inside] of byPlace) {
    const members = place === null ? null : membersAt(place, inside);
    const sentence = members && sentenceAt(place ?? "", members, resource, options);
    if (!sentence) continue;

    const security = symbol === "+" ? securityAt(resource, place ?? "") : undefined;
    sentences.push({ ...sentenceRow(place ?? "", symbol, sentence), ...(security && { security }) });
    for (const value of inside) worded.add(value);
  }
  return { sentences, rest: values.filter((value) => !worded.has(value)) };
}

export const sentenceRow = (
  path: string,
  symbol: AttributeView["symbol"],
  sentence: string[],
): AttributeView => ({
  path,
  symbol,
  old: null,
  new: null,
  lines: null,
  sentence,
  forcesReplacement: false,
  label: "",
  notable: false,
  note: [],
});

/** The path of the statement or inline rule that a path is in. */
const placeOf = (path: string): string | null =>
  (STATEMENT.exec(path) ?? INLINE_RULE.exec(path))?.[0] ?? null;

const visibleJson = (value: ShownValue | null): string | null =>
  value !== null && value.masked === null && value.type !== "unknown" ? value.text : null;

/** `place` is empty for a rule that is a resource of its own. */
function sentenceAt(
  place: string,
  members: AccessMembers,
  resource: Resource,
  options: ViewOptions,
): string[] | null {
  const texts = withReferenceNames([...members.values()], options);
  const named = new Map([...members.keys()].map((path, index) => [path, texts[index] ?? ""]));
  const own = holdersOf(resource);
  const holders = own.length === 0 ? own : (options.holders ?? own);
  if (STATEMENT.test(place)) return statementSentence(named, holders);

  if (own.length !== 1) return null;
  return ruleSentence(named, holders.join(", "), (place || resource.type).includes("Ingress"));
}

/** Returns null if a value is masked or unknown. */
function membersAt(place: string, values: readonly AttributeValue[]): AccessMembers | null {
  const members = new Map<string, string>();
  for (const { path, value } of values) {
    const json = visibleJson(value);
    if (json === null) return null;
    members.set(path.slice(place.length).replace(/^\./, ""), json);
  }
  return members;
}

/** Splits an object as the values of a created resource are: by key, and a principal by its kind. */
function membersOf(json: string): AccessMembers | null {
  const tree = jsonTree(json);
  if (tree === null || typeof tree === "string" || tree.isList) return null;

  const members = new Map<string, string>();
  for (const [key, value] of tree.members) {
    const name = key.slice(1, -1);
    if (name === "Principal" && typeof value !== "string" && !value.isList && value.members.length > 0) {
      for (const [kind, names] of value.members) members.set(`${name}.${kind.slice(1, -1)}`, jsonOf(names));
    } else {
      members.set(name, jsonOf(value));
    }
  }
  return members;
}

function jsonOf(tree: JsonTree): string {
  if (typeof tree === "string") return tree;

  const items = tree.members.map(([key, value]) => (tree.isList ? jsonOf(value) : `${key}:${jsonOf(value)}`));
  return tree.isList ? `[${items.join(",")}]` : `{${items.join(",")}}`;
}

/** The roles, users and groups that exist already, and whose access a change of a template sets. */
export function existingHolders(resource: Resource): AccessHolder[] {
  if (!isInTemplate(resource) || resource.followsLatestValue) return [];

  const holders = resource.accessHolders.filter(({ isNew }) => !isNew);
  return holders.length > 0 && changesAccess(resource) ? holders : [];
}

// Lists the shapes that forcing rules need, so that generated code can refuse a rule that cannot match.
//
//   disks[*].type: immutable   needs a list at `disks`, and an object at `disks[*]`
//
// A false refusal blocks a deployment, so this covers a subset of crates/resource-diff/src/mistakes/dead_rules.rs.

import { firstSegments, segmentsOf } from "../text/path-syntax.js";
import { childrenOf } from "./implemented.js";
import type { Material } from "./material.js";
import { ANY, ELEMENT, isKey, type PatternStep, SOME_KEYS } from "./pattern.js";
import { forcesReplace, isWildcard, mayCover, type NormalizerPlan, type RuleNode } from "./plan.js";
import { isOneOf, type PatternRule, patternRule } from "./terms.js";

/** In `steps`, null stands for each element. `value` and `rule` are paths for the error message. */
export type NeededShape = [steps: (string | number | null)[], shape: string, value: string, rule: string];

/** Returns each shape once, with the first rule that needs it. */
export function neededShapes(
  { rules, wrappers }: Material,
  { root, omissions }: NormalizerPlan,
): NeededShape[] {
  const own = rules.filter(({ isFallback }) => !isFallback).map(patternRule);
  const isChecked = ({ steps: [first], terms }: PatternRule) =>
    terms.some(forcesReplace) &&
    isKey(first) &&
    ![wrappers.inputs[0], wrappers.response[0]].includes(first) &&
    // Under an unsupported rule, generated code may see a change where the core sees none.
    !omissions.some((each) => mayCover(each, first.slice(1)));

  const shapes = new Map<string, NeededShape>();
  for (const shape of own.filter(isChecked).flatMap((rule) => shapesFor(rule, root, own))) {
    const key = JSON.stringify(shape.slice(0, 2));
    if (!shapes.has(key)) shapes.set(key, shape);
  }
  return [...shapes.values()];
}

function shapesFor(
  { path, steps }: PatternRule,
  root: RuleNode,
  rules: readonly PatternRule[],
): NeededShape[] {
  const shapes: NeededShape[] = [];
  let node: RuleNode | null | undefined = root;
  for (const [index, step] of steps.slice(0, -1).entries()) {
    node = childAt(node, step);
    if (!node?.equality.every(keepsShape) || !canForce(node)) break;

    const [outer, inner] = [steps.slice(0, index + 1), steps.slice(index + 1)];
    if (rules.some((rule) => givesOwnCost(rule, outer))) continue;

    const value = firstSegments(path, segmentsOf(path).length - inner.length);
    shapes.push([outer.map(stepValue), shapeFor(inner[0]), value, path]);
  }
  return shapes;
}

const keepsShape = isOneOf("set", "keyed", "null-is-missing", "empty-is-missing");

/** Returns no node unless one applies to all the values that the step selects. */
function childAt(node: RuleNode, step: PatternStep): RuleNode | null | undefined {
  if (isKey(step)) return node.keys.get(step.slice(1));
  if (typeof step === "number") return node.at.get(step);
  return step === ELEMENT && node.at.size + node.named.size === 0 ? node.each : null;
}

/** False if another rule overrides the cost. The state then does not tell drift from an edit. */
const canForce = (node: RuleNode): boolean =>
  (node.cost ?? "mutable") !== "mutable" || childrenOf(node).some(([, child]) => canForce(child));

/** Whether a rule may give a value its own cost, which allows either shape. */
function givesOwnCost({ steps, terms }: PatternRule, value: readonly PatternStep[]): boolean {
  const mayMatch = (step: PatternStep, index: number) =>
    step === value[index] || isWildcard(step) || !(isKey(step) || isKey(value[index]));
  const hasCost = terms.some(({ family }) => family === "cost");
  return hasCost && steps.length === value.length && !isWildcard(steps.at(-1)) && steps.every(mayMatch);
}

function stepValue(step: PatternStep): string | number | null {
  if (isKey(step)) return step.slice(1);
  return step === ELEMENT ? null : step;
}

function shapeFor(step: PatternStep | undefined): string {
  if (step === ANY) return "an object or a list";
  return isKey(step) || step === SOME_KEYS ? "an object" : "a list";
}

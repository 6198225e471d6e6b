import type { ComparedPlans } from "../compared-plans.js";
import { planView } from "../compat/aliases.js";
import { isLive, releaseParts } from "../lazy-report.js";
import type { Report, Resource } from "../report.js";

/** List elements per write. */
const BATCH_SIZE = 16;
const LIST_END = "\n  ]";

/** Streams the output of `JSON.stringify`, which for a large plan exceeds the maximum string length. */
export function* asJson(report: Report | ComparedPlans): Generator<string> {
  const aliases = "verdict" in report ? planView(report) : {};
  let open = "{";
  for (const [name, value] of Object.entries({ ...report, ...aliases })) {
    yield `${open}\n  ${JSON.stringify(name)}: `;
    yield* Array.isArray(value) ? listOf(value) : [member(value)];
    open = ",";
  }
  yield "\n}\n";
}

function* listOf(elements: readonly unknown[]): Generator<string> {
  for (let start = 0; start < elements.length; start += BATCH_SIZE) {
    const batch = elements.slice(start, start + BATCH_SIZE);
    yield (start === 0 ? "[" : ",") + member(batch).slice("[".length, -LIST_END.length);
    for (const element of batch) if (isLive(Object(element))) releaseParts(element as Resource);
  }
  yield elements.length === 0 ? "[]" : LIST_END;
}

/** Serializes a value with the indentation of a top-level member. */
const member = (value: unknown): string =>
  JSON.stringify([value], null, 2).slice("[\n  ".length, -"\n]".length);

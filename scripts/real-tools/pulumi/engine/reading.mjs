// @ts-check
// Reads reports as the laws need them.

/** @typedef {import("../../../../js/model/report.js").Plan} Plan */
/** @typedef {import("../../../../js/model/report.js").Resource} Resource */
/** @typedef {Awaited<ReturnType<typeof import("../harness.mjs").builtPackage>>} Package */

const GATES = /** @type {const} */ (["replace", "destroy", "data-loss", "stateful"]);
const SECRET = "canary";

/** @type {(address: string) => string} */
export const nameOf = (address) => address.split("::").at(-1) ?? "";

/** The report on one output of Pulumi. */
export class Reading {
  #library;

  /**
   * @param {Package} library
   * @param {string} output
   */
  constructor(library, output) {
    this.#library = library;
    this.plan = library.review(output, { facts: library.facts });
  }

  /** @type {(name: string) => Resource | undefined} */
  resource(name) {
    const changes = this.plan.resources.filter(({ happens }) => happens?.action !== "no-op");
    return changes.find(({ address }) => nameOf(address) === name);
  }

  /** The totals, in the form of Pulumi's `changeSummary`. */
  get counts() {
    const totals = Object.entries(this.plan.summary.happens);
    return Object.fromEntries(totals.filter(([action, count]) => action !== "no-op" && count > 0));
  }

  get text() {
    const { gate, toText } = this.#library;
    return toText(this.plan, { gate: gate(this.plan, { failOn: ["stateful"] }) });
  }

  get printsSecret() {
    const { toMarkdown, toText } = this.#library;
    const outputs = [this.plan, this.text, toText(this.plan, { verbose: true }), toMarkdown(this.plan)];
    return JSON.stringify(outputs).includes(SECRET);
  }

  /**
   * The distinct results of the gates, on the whole plan or on one resource.
   * @type {(name?: string) => string[]}
   */
  gateResults(name) {
    return [...new Set(GATES.map((condition) => this.#gate(condition, name)))];
  }

  /**
   * The gates that do not fail for a resource that the update deleted.
   * @type {(calls: import("./stack.mjs").Calls) => string[]}
   */
  escapes(calls) {
    const deleted = Object.entries(calls).filter(([, operations]) => operations.includes("delete"));
    return deleted.flatMap(([name, operations]) => {
      const due = GATES.filter((condition) => condition !== "replace" || operations.includes("create"));
      const escaped = due.filter((condition) => this.#gate(condition, name) !== "failed");
      return escaped.map((condition) => `${name}: ${condition}`);
    });
  }

  /** @type {(condition: (typeof GATES)[number], name: string | undefined) => string} */
  #gate(condition, name) {
    const { gate } = this.#library;
    if (name === undefined) return gate(this.plan, { failOn: [condition] }).result;

    const resource = this.resource(name);
    if (resource === undefined) return "unlisted";
    return gate(this.plan, { failOn: [condition], only: [resource.address] }).result;
  }
}

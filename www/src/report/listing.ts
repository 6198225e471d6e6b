// Filters, searches and paginates the groups of a plan.

import { happensTo, isPast, isQuestion } from "#package/model/actions.js";
import { isLost } from "#package/model/impact.js";
import { isTypeMismatch } from "#package/model/labels.js";
import type { PlainPlan, Resource } from "#package/model/report.js";
import { qualifiedName } from "#package/model/stacks.js";
import { isLess } from "#package/model/verdict.js";
import { furtherAdvice } from "#package/view/plan/advice.js";
import { driftView, groupAdvice, groupView } from "#package/view/plan/change.js";
import { resourceHeading } from "#package/view/plan/heading.js";
import { causesHeadline } from "#package/view/plan/headline.js";
import { type ChangeGroup, groupOf, membersOf, stackOutlines } from "#package/view/plan/outline.js";
import { looksAvoidable } from "#package/view/plan/summary.js";
import { actionTotals } from "#package/view/plan/totals.js";
import { joinRich } from "#package/view/rich-text.js";
import type { ActionTotal, AdviceView, ChangeView } from "#package/view/types.js";
import { highlights } from "#package/view/values/highlights.js";
import { labeledCause } from "./cause.js";
import {
  type Filter,
  LIST_PAGE_SIZE,
  type ListPage,
  type ListRequest,
  type ListRow,
  type Section,
} from "./list-page.js";

interface ListEntry {
  section: Section;
  heading: string;
  group: ChangeGroup;
  /** The first resource that matches the filter and search. */
  match?: Resource;
  view?: ChangeView;
}

export class Listing {
  readonly causes: string;
  readonly #entries: ListEntry[];
  readonly #isQuestion: boolean;
  readonly #filters = new Map<Resource, Filter[]>();
  readonly #texts = new Map<Resource, string>();
  #last: { key: string; counts: ListPage["counts"]; entries: ListEntry[] } | undefined;

  constructor(private readonly plan: PlainPlan) {
    const outlines = stackOutlines(plan);
    const entries = (section: Section, heading: string, groups: ChangeGroup[]) =>
      groups.map((group): ListEntry => ({ section, heading, group }));
    this.#isQuestion = isQuestion(plan);
    this.causes = causesHeadline([...outlines.values()]);
    this.#entries = [
      ...[...outlines].flatMap(([stack, { destructive, updates, others, unchanged }]) => {
        const prefix = plan.stacks.length > 1 ? `${stack}: ` : "";
        return [
          ...entries("resources", `${prefix}Destructive, by cause`, destructive),
          ...entries("resources", prefix + (destructive.length > 0 ? "Other changes" : "Changes"), [
            ...updates,
            ...others,
          ]),
          ...entries("resources", `${prefix}Unchanged`, unchanged.map(groupOf)),
        ];
      }),
      ...entries("drift", "Drift", plan.drift.map(groupOf)),
      ...entries("outputs", "Outputs", plan.outputs.map(groupOf)),
    ];
    // The filter counts what the summary does, and offers the avoidable updates only if that is nothing.
    const all = plan.resources.filter(looksAvoidable);
    const destructive = all.filter((resource) => isLost(resource) && !isPast(resource));
    const avoidable = new Set(destructive.length > 0 ? destructive : all);
    for (const section of ["resources", "drift", "outputs"] as const) {
      for (const each of plan[section])
        this.#filters.set(each, section === "resources" ? filtersOf(each, avoidable.has(each)) : [section]);
    }
  }

  page(request: ListRequest): ListPage {
    const { query } = request;
    // A search for a whole address selects that resource, although longer addresses match too.
    const name = request.resource ?? (request.row === undefined ? query.trim() : "");
    const isWanted = ({ id, stack, address }: Resource) =>
      name !== "" && (name === id || name === address || name === qualifiedName(stack, address));
    const wanted = [...this.#filters.keys()].filter(isWanted);
    const filter = request.filter ?? this.#defaultFilter();
    const { counts, entries } = this.#find(filter, query);
    const rowOf = (list: (group: ChangeGroup) => Resource[]) =>
      entries.findIndex(({ group }) => list(group).some((each) => wanted.includes(each)));
    const rows = [request.row ?? -1, rowOf(({ roots }) => roots), rowOf(membersOf)];
    const [broadest] = (wanted[0] && this.#filters.get(wanted[0])) ?? [];
    if (request.reveals && rows.every((row) => row < 0) && broadest)
      return this.page({ ...request, filter: broadest, query: "", reveals: false });
    // Stacks are listed in input order, so the first row may not be the most dangerous.
    const lost = entries.findIndex(({ group }) =>
      membersOf(group).some(({ impact }) => impact.dataLoss === "yes"),
    );
    const selected = Math.min(rows.find((row) => row >= 0) ?? Math.max(lost, 0), entries.length - 1);
    const start = Math.max(selected - (selected % LIST_PAGE_SIZE), 0);
    const entry = entries[selected];
    const group = entry ? this.#view(entry) : null;
    const unusual = entry?.match === entry?.group.roots[0] ? group?.members.items[0] : undefined;
    const resource = entry && (membersOf(entry.group).find(isWanted) ?? unusual ?? entry.match);
    return {
      ...{ filter, query, counts, start, selected, total: entries.length },
      rows: entries.slice(start, start + LIST_PAGE_SIZE).map((each) => this.#row(each)),
      resource: resource?.id ?? null,
      group,
    };
  }

  #defaultFilter(): Filter {
    const used = new Set([...this.#filters.values()].flat());
    return (["changes", "outputs", "drift"] as const).find((filter) => used.has(filter)) ?? "changes";
  }

  /** A group keeps only its matching roots, unless it matches through a dependent. */
  #find(filter: Filter, query: string) {
    const key = `${filter} ${query}`;
    if (this.#last?.key === key) return this.#last;
    const words = query.toLowerCase().match(/\S+/g) ?? [];
    const counts: ListPage["counts"] = {};
    const matches = new Set<Resource>();
    for (const [resource, filters] of this.#filters) {
      if (!words.every((word) => this.#textOf(resource).includes(word))) continue;
      for (const each of filters) counts[each] = (counts[each] ?? 0) + 1;
      if (filters.includes(filter)) matches.add(resource);
    }
    const entries = this.#entries.flatMap((entry) => {
      const { group } = entry;
      const [first, ...others] = group.roots.filter((root) => matches.has(root));
      const match = first ?? membersOf(group).find((each) => matches.has(each));
      if (match === undefined) return [];
      if (first === undefined || others.length + 1 === group.roots.length)
        return Object.assign(entry, { match });
      return {
        section: entry.section,
        heading: entry.heading,
        match,
        group: group.narrowed([first, ...others]),
      };
    });
    this.#last = { key, counts, entries };
    return this.#last;
  }

  /** Masked values have no text. */
  #textOf(resource: Resource): string {
    let text = this.#texts.get(resource);
    if (text === undefined) {
      const { stack, address, constructPath, type, findings, values } = resource;
      const changed = findings.flatMap((finding) => [finding.path, finding.old?.text, finding.new?.text]);
      const set = values.flatMap(({ path, value }) => [path, value.text]);
      text = [stack, address, constructPath, type, ...changed, ...set].join(" ").toLowerCase();
      this.#texts.set(resource, text);
    }
    return text;
  }

  /** The advice for a selected resource: that of its row, with the resource first, or else that of the edits that affect it. */
  adviceOn(resource: Resource): { advice: AdviceView[]; otherAdvice: AdviceView[] } {
    const isSelected = ({ id }: Resource) => id === resource.id;
    const row = this.#entries.find(({ group }) => !group.isEdit && group.roots.some(isSelected))?.group;
    const causes = this.plan.causes.filter(({ affects }) => affects.includes(resource.id));
    const group: ChangeGroup = row
      ? { ...row, roots: [resource, ...row.roots.filter((root) => !isSelected(root))] }
      : { ...groupOf(resource), causes };
    const options = { isQuestion: this.#isQuestion, withAllCode: true };
    return { advice: groupAdvice(group, options), otherAdvice: furtherAdvice(group, options) };
  }

  #view(entry: ListEntry): ChangeView {
    const { section, group } = entry;
    const [root] = group.roots;
    const tool = this.plan.stacks.find(({ name }) => name === root.stack)?.tool;
    entry.view ??=
      section === "resources"
        ? groupView(group, {
            tool,
            isQuestion: this.#isQuestion,
            isReview: !this.#isQuestion,
            listsAll: true,
            withAllCode: group.roots.length === 1,
          })
        : sideView(section, root);
    return entry.view;
  }

  #row(entry: ListEntry): ListRow {
    const view = this.#view(entry);
    const { title, action, label, cause, causeIsInDiff } = view;
    const [root] = entry.group.roots;
    const members = entry.section === "resources" ? membersOf(entry.group) : [];
    const has = (filter: Filter) => members.some((each) => this.#filters.get(each)?.includes(filter));
    const totals = actionTotals(members);
    const modifies = action === "update" || action === "replace";
    // Alone, "Not stated in the plan" would seem to deny the action.
    const reason = root.because.length === 0 ? labeledCause(view) : cause;
    const badges = {
      "data loss": has("data-loss"),
      "possible data loss": !has("data-loss") && has("possible-data-loss"),
      "type mismatch": view.avoidable && root.findings.some(isTypeMismatch),
      avoidable: view.avoidable && looksAvoidable(root),
      "equivalent by your rules": entry.section === "resources" && isLess(root.verdict.action, action),
    };
    return {
      ...{ heading: entry.heading, title: view.edit ? cause : title, action },
      total: totals.sort((a, b) => rankOf(b) - rankOf(a))[0]?.text ?? label,
      summary: view.edit
        ? title
        : joinRich(
            [causeIsInDiff ? [] : reason, causeIsInDiff || !modifies ? highlights(view, 2) : []],
            ". ",
          ),
      badges: Object.entries(badges).flatMap(([name, isShown]) => (isShown ? name : [])),
      match: entry.match && entry.match !== root ? resourceHeading(entry.match).name : "",
    };
  }
}

const rankOf = ({ kind }: ActionTotal): number => ["update", "replace", "delete"].indexOf(kind);

/** The filters that include a planned resource, broadest first. */
function filtersOf(resource: Resource, isAvoidable: boolean): Filter[] {
  const kinds = actionTotals([resource]).map(({ kind }) => kind);
  if (kinds.length === 0) return [happensTo(resource).action];
  const { dataLoss } = resourceHeading(resource);
  const loss = dataLoss === "yes" ? "data-loss" : dataLoss === "possible" && "possible-data-loss";
  return (["changes", ...kinds, loss, isAvoidable && "avoidable"] as const).filter((each) => each !== false);
}

/** Describes a drift entry or an output. Neither destroys anything. */
export const sideView = (section: Section, resource: Resource): ChangeView => ({
  ...driftView(resource),
  ...(section === "outputs" && { label: "output" }),
});

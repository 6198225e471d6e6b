// Builds the data that the page displays from the view model. Runs in the worker, or in the page for a saved report.

import type { Finding, PlainReport, Resource, UnlistedKey, UnlistedKind } from "whyreplace";
import { conclusionOf } from "#package/compat/conclusion.js";
import type { DiffRow } from "#package/generated/types.js";
import { type Difference, differenceOf, differencesOf, isServerSet } from "#package/model/differences.js";
import { isOmitted } from "#package/model/labels.js";
import type { PlainPlan, Report } from "#package/model/report.js";
import { isPlan, isWholePlan, resourcesOf, spellingsOf, withOthers } from "#package/model/resources.js";
import { rowsByDifference, rowsOf } from "#package/model/rows.js";
import { engineKeys } from "#package/view/pair/conclusion.js";
import { keyEffects } from "#package/view/pair/effect.js";
import { pairDifferences, possiblyComputed } from "#package/view/pair/index.js";
import { EFFECTS, type KeyEffect, NOT_COMPARED, rowEffects } from "#package/view/pair/row-effects.js";
import { pairSummary } from "#package/view/pair/summary.js";
import { pairVerdict } from "#package/view/pair/verdict.js";
import { shownDiagnostics } from "#package/view/plan/fragment.js";
import { hasDiagnosis } from "#package/view/values/attribute.js";
import { foldedRows } from "#package/view/values/attributes.js";
import { PlanDocument } from "./document.js";
import type { Section } from "./document-types.js";
import { nestingOf } from "./nesting.js";
import { changeOf, valuesOf } from "./planned-detail.js";
import { rowDetail } from "./row-detail.js";
import { differenceRow, diffFields, findingRow, keepOrder, truncateValue } from "./rows.js";
import {
  PAGE_SIZE,
  type PairResult,
  type ResourceDetail,
  type Result,
  type Row,
  type Selection,
} from "./types.js";

/** Access to the core, which a saved report lacks. */
interface LiveReport {
  report: Report;
  withoutRules(): Report;
  /** The keys that only Old has and that the user treats as computed. The report has no findings for them. */
  computed: { kind: UnlistedKind; finding: Finding }[];
}

interface Entry {
  section: Section;
  resource: Resource;
}

interface OpenEntry extends Entry {
  /** The same resource without the user's rules, which never change what a plan does. */
  planned: Resource;
  differences: Difference[];
  rows: Map<Difference, DiffRow[]>;
  effects: Map<Difference, KeyEffect> | undefined;
  change: ResourceDetail["change"];
  rowDetails: Map<string, Row["detail"]>;
}

export class Presenter {
  readonly #entries: Map<number, Entry>;
  readonly #opened: Map<number, OpenEntry>;
  #document: PlanDocument | undefined;

  /** `previous` presents the same input under other rules. Its order of rows is kept. */
  constructor(
    private readonly report: PlainReport,
    private readonly live?: LiveReport,
    previous?: Presenter,
  ) {
    this.#entries = new Map(entriesOf(report).map((entry) => [entry.resource.id, entry]));
    this.#opened = new Map(previous ? previous.#opened : []);
  }

  get document(): PlanDocument {
    if (!isPlan(this.report)) throw new Error("the report is not a plan");
    this.#document ??= new PlanDocument(this.report);
    return this.#document;
  }

  result(selection: Selection): Result {
    const { report } = this;
    const detail = this.detail(selection);
    const result = { format: report.format, plan: null, pair: null, detail, problems: report.diagnostics };
    if (report.format === "refused") return result;

    if (!showsPlan(report)) {
      const opened = this.#opened.get(0);
      return { ...result, pair: opened ? this.#pair(opened) : null };
    }

    const plan = {
      ...this.document.overview(),
      counts: report.summary,
      names: withOthers(report).flatMap(({ type, address }) => [type, address]),
    };
    return { ...result, problems: shownDiagnostics(report), plan };
  }

  detail(selection: Selection): ResourceDetail | null {
    const entry = this.#entries.get(showsPlan(this.report) ? (selection.resource ?? -1) : 0);
    if (entry === undefined) return null;

    const known = this.#opened.get(entry.resource.id);
    const opened = known?.resource === entry.resource ? known : this.#open(entry, known?.differences);
    this.#opened.set(entry.resource.id, opened);

    const values = showsPlan(this.report) ? valuesOf(entry.resource, this.report, selection) : null;
    const listsUnchanged = values !== null && values.set.items.length + values.unset.items.length > 0;
    const unlisted = this.#unlisted(entry.resource, selection).filter(
      ({ kind }) => kind !== "unchanged" || !listsUnchanged,
    );

    const { findings, groups: _groups, values: _values, ...resource } = entry.resource;
    const removed = removedKeys(opened).map(({ path }) => path);
    return {
      resource,
      section: entry.section,
      change: opened.change,
      rows: this.#rows(opened, selection),
      values,
      isThreeWay: findings.some(({ action }) => action !== null),
      onlyInOld: { removed, computed: this.live?.computed.map(({ finding }) => finding.path) ?? [] },
      unlisted,
    };
  }

  #open(entry: Entry, previous: Difference[] | undefined): OpenEntry {
    const { report, live } = this;
    const { resource } = entry;
    const unruled = live && showsPlan(report) && resource.happens ? withOthers(live.withoutRules()) : [];
    const differences = showsPlan(report) ? differencesOf(resource) : pairDifferences(resource);
    const rows = rowsByDifference(rowsOf(resource), differences);
    const effects = showsPlan(report) ? undefined : effectsOf(resource, rows);
    const rank = (difference: Difference) => EFFECTS.indexOf(effects?.get(difference)?.kind ?? "ignored");
    differences.sort((a, b) => rank(a) - rank(b));
    return {
      ...entry,
      rows,
      effects,
      planned: unruled.find(({ id }) => id === resource.id) ?? resource,
      differences: previous ? keepOrder(previous, differences) : differences,
      change: showsPlan(report) ? changeOf(resource, entry.section, report) : null,
      rowDetails: new Map(),
    };
  }

  #pair({ resource, differences }: OpenEntry): PairResult {
    const { report } = this;
    const isLog = isPlan(report);
    const spellings = spellingsOf(this.report).map((row) => ({
      ...row,
      old: truncateValue(row.old),
      new: truncateValue(row.new),
    }));
    const coverage = "coverage" in this.report ? this.report.coverage : undefined;
    const { tool, fix, inferred, candidates = inferred ? [inferred.type] : [] } = conclusionOf(resource);
    const canCorrect = !isLog && (fix?.edits.some(({ kind }) => kind !== "restore-secret") ?? false);
    const verdict = pairVerdict(resource, differences, !isLog && report.identical, {
      surface: "page",
      isLog,
    });
    return {
      ...verdict,
      ...pairSummary(resource, verdict),
      coverage,
      inferred,
      candidates,
      spellings,
      isCustom: tool === null,
      canCorrect,
    };
  }

  #rows(opened: OpenEntry, selection: Selection): ResourceDetail["rows"] {
    const { openGroups, openRows, rowLimit, valueLimits } = selection;
    const { resource, planned, differences, change } = opened;

    const inPlan = planned === resource ? [] : [...planned.findings, ...planned.groups];
    const forces = new Map(inPlan.map(({ path, forcesReplace }) => [path, forcesReplace]));
    const shown = new Set(change ? foldedRows(resource, {}, { limit: Infinity }).shown : []);
    const diffRows = (difference: Difference) => opened.rows.get(difference) ?? [];

    const ofEngine = change ? new Set<string>() : engineKeys(conclusionOf(resource));

    const computed = (this.live?.computed ?? []).map(({ finding }) =>
      differenceOf({ ...finding, class: "ignored", forcesReplace: false }),
    );
    const onlyInOld = new Set([...removedKeys(opened), ...computed]);
    const ordered = [
      ...differences.filter((each) => !onlyInOld.has(each) && diffRows(each).length > 0),
      ...[...onlyInOld].sort(byOldOffset),
    ];
    const all = ordered.flatMap((difference) => {
      const members = difference.group && openGroups.includes(difference.path) ? difference.findings : [];
      return [undefined, ...members].map((member) => ({ difference, member }));
    });

    const items = all.slice(0, rowLimit).map(({ difference, member }): Row => {
      const row = member ? findingRow(member, valueLimits) : differenceRow(difference, selection);
      const answer = difference.class === "ignored" ? "computed" : "removed";
      if (onlyInOld.has(difference) && answer === "computed")
        return { ...row, onlyInOld: answer, effect: NOT_COMPARED };

      const fields = diffFields(member ? [] : diffRows(difference));
      const isNested = change === null && !onlyInOld.has(difference);
      return {
        ...row,
        nesting: isNested ? nestingOf(member ? difference.path : (fields.label ?? row.path)) : undefined,
        isEngineKey: ofEngine.has(row.path),
        onlyInOld: onlyInOld.has(difference) ? answer : undefined,
        forcesReplace: forces.get(row.path) ?? row.forcesReplace,
        collapsed:
          change === null ? isServerSet(difference) : !diffRows(difference).some((each) => shown.has(each)),
        isOrdinary: change !== null && !diffRows(difference).some(needsLabel),
        effect: member ? undefined : opened.effects?.get(difference),
        ...fields,
        detail: openRows.includes(row.path) ? this.#rowDetail(opened, row) : undefined,
      };
    });
    return { items, omitted: all.length - items.length };
  }

  #rowDetail({ rowDetails }: OpenEntry, { id, path, positions }: Row): Row["detail"] {
    if (!rowDetails.has(path)) {
      const detail = this.live?.report.detail(id) ?? null;
      rowDetails.set(path, detail && rowDetail(detail, positions !== undefined));
    }
    return rowDetails.get(path);
  }

  #unlisted({ id, counts, findings }: Resource, { keyLimits }: Selection): ResourceDetail["unlisted"] {
    const totals: [UnlistedKind, number][] = [
      ["unchanged", counts.unchanged + counts.spelling],
      ["ignored", counts.ignored - findings.filter((finding) => finding.class === "ignored").length],
      ["unmanaged", counts.unmanaged],
    ];
    return totals.flatMap(([kind, all]) => {
      const withRow = new Set(
        this.live?.computed.flatMap((key) => (key.kind === kind ? key.finding.path : [])),
      );
      const limit = Math.min(all, keyLimits[kind] ?? 0);
      const keys = unlistedKeys(this.live?.report, id, kind, limit).filter(({ path }) => !withRow.has(path));
      return all > withRow.size ? { kind, total: all - withRow.size, keys } : [];
    });
  }
}

/** A log of differences states no action, so one resource in it is shown as two documents. */
const showsPlan = (report: PlainReport): report is PlainPlan =>
  isPlan(report) && (report.resources.length !== 1 || isWholePlan(report));

export function unlistedKeys(
  report: Report | undefined,
  id: number,
  kind: UnlistedKind,
  limit: number,
): UnlistedKey[] {
  const keys: UnlistedKey[] = [];
  for (let from = 0; report !== undefined && from < limit; from += PAGE_SIZE) {
    keys.push(...(isPlan(report) ? report.keys(id, kind, from) : report.keys(kind, from)).keys);
  }
  return keys;
}

const needsLabel = (row: DiffRow): boolean => hasDiagnosis(row) || isOmitted(row);

const removedKeys = ({ resource, differences, change }: OpenEntry): Difference[] =>
  change ? [] : possiblyComputed(resource, differences).filter((each) => each.class !== "ignored");

const oldOffset = ({ finding }: Difference): number => finding?.old?.range?.start.offset ?? 0;
const byOldOffset = (a: Difference, b: Difference): number => oldOffset(a) - oldOffset(b);

function entriesOf(report: PlainReport): Entry[] {
  const sections = isPlan(report) ? report : { resources: resourcesOf(report), drift: [], outputs: [] };
  return (["resources", "drift", "outputs"] as const).flatMap((section) =>
    sections[section].map((resource) => ({ section, resource })),
  );
}

function effectsOf(resource: Resource, rows: OpenEntry["rows"]): Map<Difference, KeyEffect> {
  const hasEffects = resource.rows?.some(({ effect }) => effect !== undefined);
  return hasEffects ? rowEffects(resource, rows) : keyEffects(resource, [...rows.keys()]);
}

// Converts a Terraform JSON plan into the list that a JavaScript tool would write for the same changes.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { type PlanEntry, secret, unknown } from "whyreplace";

type Mask = boolean | Mask[] | { [key: string]: Mask } | undefined;

export interface TerraformChange {
  address: string;
  type: string;
  previous_address?: string;
  deposed?: string;
  change: {
    actions: string[];
    before: object | null;
    after: object | null;
    after_unknown?: Mask;
    before_sensitive?: Mask;
    after_sensitive?: Mask;
    replace_paths?: (string | number)[][];
    importing?: object;
  };
}

const ACTIONS: Record<string, PlanEntry["action"]> = {
  create: "create",
  update: "update",
  delete: "delete",
  "delete,create": "replace",
  "create,delete": "replace",
};

/** Every Terraform JSON plan in tests/corpus, including those inside recordings and cases, with its listable changes. */
export function recordedPlans(): { name: string; changes: TerraformChange[] }[] {
  const folder = join(import.meta.dirname, "..", "corpus");
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) =>
    /\.json(?:\.gz)?$/.test(name),
  );

  const plans = names.sort().flatMap((name) => {
    const bytes = readFileSync(join(folder, name));
    const found = changesIn(String(name.endsWith(".gz") ? gunzipSync(bytes) : bytes));
    return found.map((changes, index) => ({ name: `${name} ${index}`, changes: changes.filter(isListable) }));
  });
  return plans.filter(({ changes }) => changes.length > 0);
}

function changesIn(value: unknown): TerraformChange[][] {
  if (typeof value === "string") return value.includes("resource_changes") ? changesIn(parsed(value)) : [];
  if (typeof value !== "object" || value === null) return [];
  if ("resource_changes" in value && Array.isArray(value.resource_changes)) return [value.resource_changes];
  return Object.values(value).flatMap(changesIn);
}

/** Some cases are logs, or broken on purpose. */
function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

/** A creation, update, replacement or deletion that is no move or import. */
const isListable = ({ change, previous_address }: TerraformChange): boolean =>
  `${change?.actions}` in ACTIONS && !previous_address && !change.importing;

export function entryOf({ address, type, change }: TerraformChange): PlanEntry {
  const side = (value: unknown, marks: Mask) => value && (masked(value, marks, secret) as object);
  return {
    address,
    type,
    action: ACTIONS[`${change.actions}`],
    replaces: change.actions.length === 2 ? change.replace_paths?.map(pathOf) : undefined,
    old: side(change.before, change.before_sensitive) as object | null,
    new: side(masked(change.after, change.after_unknown, unknown), change.after_sensitive) as object | null,
  };
}

const pathOf = (steps: (string | number)[]): string =>
  steps.map((step) => `[${JSON.stringify(step)}]`).join("");

/** Replaces the parts of a value at which its mask is true. */
function masked(value: unknown, mask: Mask, replace: (value: unknown) => unknown): unknown {
  if (mask === true) return replace(value ?? null);
  if (typeof mask !== "object" || typeof value !== "object" || value === null) return value;

  const copy = (Array.isArray(value) ? [...value] : { ...value }) as Record<string, unknown>;
  for (const [key, inner] of Object.entries(mask)) {
    const member = masked(copy[key], inner, replace);
    if (member !== undefined) copy[key] = member;
  }
  return copy;
}

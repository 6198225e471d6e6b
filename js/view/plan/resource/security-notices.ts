// Formats security notices.

import type { DiffRow, SecurityChange } from "../../../generated/types.js";
import { happensTo } from "../../../model/actions.js";
import type { Resource } from "../../../model/report.js";
import { covers } from "../../../model/rows.js";
import { qualifiedName } from "../../../model/stacks.js";
import { groupBy, type NonEmpty } from "../../../text/collections.js";
import { firstSegments } from "../../../text/path-syntax.js";
import { capitalize } from "../../../text/strings.js";
import { code, enumerate, rich } from "../../rich-text.js";
import { existingHolders } from "../../template/access.js";
import type { RichText } from "../../types.js";
import { isUnknown } from "../../values/fold.js";
import { displayPath } from "../../values/json-format.js";
import type { RiskStatement } from "../summary/risk-statement.js";
import type { Risks } from "../summary/risks.js";
import { linkedName } from "./links.js";

/** A longer value is left to the diff. */
const MAX_VALUE_LENGTH = 40;

/** For example "`publicly_accessible = true` in `aws_db_instance.main`". */
export const weakeningText = (resources: readonly Resource[]): RichText =>
  enumerate(resources, (resource) => {
    const name = linkedName(resource);
    const settings = weakened(resource);
    return settings[0]?.path === ""
      ? rich`removes ${name}`
      : rich`${effectText(resource, settings)} in ${name}`;
  });

/** The sentences that state a fact, and raise no alarm. */
export function securityFacts(risks: Risks): RiskStatement[] {
  const unjudged = groupBy(risks.get("unjudged") ?? [], hasOnlyUnknownSettings);
  return [
    ...exposureFacts(risks.get("exposure") ?? []),
    ...accessFacts(risks.get("access") ?? []),
    ...settingFacts("Security settings change", unjudged.get(false) ?? []),
    ...settingFacts("Security settings may change", unjudged.get(true) ?? []),
  ];
}

function exposureFacts(resources: readonly Resource[]): RiskStatement[] {
  if (resources.length === 0) return [];

  const labelOf = (resource: Resource) => asSentence(effectText(resource, weakened(resource)));
  return [{ kind: "exposure", text: asSentence(weakeningText(resources)), resources, labelOf }];
}

function accessFacts(resources: readonly Resource[]): RiskStatement[] {
  const holders = [...changesByHolder(resources)];
  if (holders.length === 0) return [];

  const names = enumerate(holders, ([name, [first]]) => linkedName(first.resource, name));
  return [
    {
      kind: "access",
      text: rich`Access changes for ${names}.`,
      resources: [...new Set(holders.flatMap(([, changes]) => changes.map(({ resource }) => resource)))],
      labelOf: () => ["Access changes."],
    },
  ];
}

function settingFacts(label: string, resources: readonly Resource[]): RiskStatement[] {
  if (resources.length === 0) return [];

  const text = rich`${label}: ${enumerate(resources, changedSettings)}.`;
  return [{ kind: "unjudged", text, resources, labelOf: () => [`${label}.`] }];
}

/** A setting that is known only after apply can turn out to be the same. */
function hasOnlyUnknownSettings(resource: Resource): boolean {
  const isSetting = (row: DiffRow) =>
    resource.securityChanges.some(({ path }) => covers(path, row.path) || covers(row.path, path));
  const rows = resource.rows.filter(isSetting);
  return rows.length > 0 && rows.every(isUnknown);
}

/** A resource that changes the access of the role, user or group with this name. */
interface HolderChange {
  name: string;
  resource: Resource;
}

/** A role that is itself removed has no access left to change. */
function changesByHolder(resources: readonly Resource[]): Map<string, NonEmpty<HolderChange>> {
  const removed = new Set(
    resources
      .filter((each) => happensTo(each).action === "delete")
      .map(({ stack, address }) => qualifiedName(stack, address)),
  );

  const changes = resources.flatMap((resource) => {
    const { stack, stackDisplayName = stack, qualifiedAddress } = resource;
    const kept = existingHolders(resource).filter(
      ({ address }) => !removed.has(qualifiedName(stack, address ?? "")),
    );
    return kept.map(({ name, address }) => ({
      name: qualifiedAddress && address ? `${stackDisplayName}/${name}` : name,
      resource,
    }));
  });
  return groupBy(changes, ({ name }) => name);
}

export function asSentence([first = "", ...rest]: RichText): RichText {
  return rich`${[typeof first === "string" ? capitalize(first) : first, ...rest]}.`;
}

const weakened = ({ securityChanges }: Resource): SecurityChange[] =>
  securityChanges.filter(({ mayWeaken }) => mayWeaken);

function changedSettings(resource: Resource): RichText {
  const paths = enumerate(resource.securityChanges, ({ path }) => code(displayPath(path)));
  return rich`${paths} of ${linkedName(resource)}`;
}

function effectText(resource: Resource, settings: readonly SecurityChange[]): RichText {
  const granting = settings.filter(({ grants }) => grants.length > 0);
  if (granting.length === 0) return enumerate(settings, ({ path }) => settingText(resource, path));

  const grants = enumerate([...new Set(granting.flatMap((each) => each.grants))], code);
  const ports = new Set(granting.map(({ path }) => portsAt(resource, path)));
  const [port] = ports;
  return port && ports.size === 1 ? rich`opens ${port} to ${grants}` : rich`adds ${grants}`;
}

function settingText({ rows, values }: Resource, path: string): RichText {
  const row = rows?.find((each) => each.path === path);
  const value = (row?.new ?? values.find((each) => each.path === path)?.value)?.text;
  if (value && value.length <= MAX_VALUE_LENGTH)
    return rich`sets ${code(`${displayPath(row?.label ?? path)} = ${value}`)}`;
  return rich`changes ${code(displayPath(row?.label ?? firstSegments(path, 1)))}`;
}

/** The ports of the created TCP or UDP rule that has the value at a path, such as "port 22". */
function portsAt({ values }: Resource, path: string): string | undefined {
  const sibling = (name: RegExp) =>
    values.find((each) => {
      const rule = each.path.replace(name, "");
      return rule !== each.path && (rule === "" || covers(rule, path));
    })?.value.text ?? "";

  const [from, to] = [sibling(/\.?from_?port$/i), sibling(/\.?to_?port$/i)];
  const hasPorts = /tcp|udp/i.test(sibling(/\.?(?:ip_?)?protocol$/i)) && /^\d+ \d+$/.test(`${from} ${to}`);
  if (!hasPorts) return undefined;
  return from === to ? `port ${from}` : `ports ${from}-${to}`;
}

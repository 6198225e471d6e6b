// Names the protections against deletion that a plan turns off.

import type { Stack } from "../../../generated/types.js";
import type { Resource } from "../../../model/report.js";
import { addressKey, stackLabel } from "../../../model/stacks.js";
import { shortAddress } from "../../../text/names.js";
import { code, joinRich, rich } from "../../rich-text.js";
import type { RichText } from "../../types.js";
import { linkedName } from "../resource/links.js";
import type { RiskStatement } from "./risk-statement.js";

/** One sentence for each kind of change. No other part of a report has these resources, so all are named. */
export function protectionFacts(stacks: readonly Stack[], resources: readonly Resource[]): RiskStatement[] {
  const removed = stacks.flatMap(({ name, removedProtections = [] }) =>
    removedProtections.map((protection) => ({ ...protection, stack: name })),
  );
  if (removed.length === 0) return [];

  const byAddress = new Map(resources.map((resource) => [addressKey(resource), resource]));
  const resourceOf = ({ stack, address }: (typeof removed)[number]) =>
    address === null ? undefined : byAddress.get(`${stack}\n${address}`);
  const nameOf = (protection: (typeof removed)[number]): RichText => {
    const { stack, address } = protection;
    if (address === null) return code(stackLabel(stack, stacks));
    const resource = resourceOf(protection);
    return resource ? linkedName(resource) : code(shortAddress(address));
  };
  const sentence = (start: RichText, some: typeof removed): RiskStatement[] => {
    if (some.length === 0) return [];
    return [
      {
        kind: "protection",
        text: rich`${start} for ${joinRich(some.map(nameOf), ", ")}.`,
        resources: some.flatMap((protection) => resourceOf(protection) ?? []),
        labelOf: () => rich`${start}.`,
      },
    ];
  };

  const ofResources = removed.filter(({ address }) => address !== null);
  return [
    ...sentence(
      ["Termination protection is turned off"],
      removed.filter(({ address }) => address === null),
    ),
    ...sentence(
      rich`${code("protect")} is turned off`,
      ofResources.filter(({ isCertain }) => isCertain),
    ),
    ...sentence(
      rich`${code("protect")} changes`,
      ofResources.filter(({ isCertain }) => !isCertain),
    ),
  ];
}

import type { Resource } from "../../../model/report.js";
import type { ViewOptions } from "../../types.js";
import type { AdviceOptions } from "../change/advice.js";

export interface ChangeOptions extends ViewOptions, AdviceOptions {
  /** The tables of the stack's `cdk diff` text. */
  accessTables?: readonly string[] | undefined;
  /** Whether names include their stack. */
  qualified?: boolean;
  /** Tells whether a resource has its row in another group. */
  isElsewhere?: (resource: Resource, isRoot: boolean) => boolean;
}

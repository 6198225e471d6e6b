// Reads how the core has paired two streams of manifests. See src/conclusion/pairing.rs.

import type { Comparison } from "../model/report.js";
import { handleOf } from "./source.js";

/** Its names are not redacted, so they are only for matching. */
export interface PairedObject {
  kind: string;
  /** It has an old title only if its identities differ, so that the pair is a guess. */
  titles: [title: string] | [title: string, oldTitle: string];
  changesHook: boolean;
  /** Its index in the report's `objects`, if it differs. */
  index: number | null;
}

export interface StreamPairing {
  /** Why the streams pass no gate. */
  obstacle: string | null;
  /** Includes the unchanged objects. Empty if the streams are compared as lists. */
  objects: PairedObject[];
}

/** Null unless a live comparison is of two streams. */
export const pairingOf = (comparison: Comparison): StreamPairing | null =>
  handleOf(comparison).use((held) => held.streamPairing()) as StreamPairing | null;

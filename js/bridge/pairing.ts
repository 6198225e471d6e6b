// Reads how the core has paired two streams of manifests. See src/pair/conclusion/pairing.rs.

import type { Comparison } from "../model/report.js";
import { handleOf } from "./source.js";

/** It is not redacted, so it is only for matching. */
export interface ObjectName {
  kind: string;
  title: string;
}

export interface PairedObject {
  /** It has an old identity only if that differs. */
  identities: [now: ObjectName] | [now: ObjectName, old: ObjectName];
  /** Whether those cannot be one object. Only lone manifests are paired even so. */
  isOtherObject: boolean;
  changesHook: boolean;
  /** Its index in the report's `objects`, if it differs. */
  index: number | null;
}

export interface StreamPairing {
  /** Why the streams pass no gate. */
  obstacle: string | null;
  /** Includes the unchanged objects. Empty if the streams are compared as lists. */
  objects: PairedObject[];
  /** Whether the report is that of its one object. */
  isLone: boolean;
  /** Whether that object's Old was read from a cluster. */
  isLive: boolean;
}

/** Null unless a comparison has a handle, and is of two streams, or of two lone manifests. */
export const pairingOf = (comparison: Comparison): StreamPairing | null =>
  handleOf(comparison).use((held) => held.streamPairing()) as StreamPairing | null;

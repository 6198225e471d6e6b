// Reads how the core has paired two streams of manifests. See src/pair/conclusion/pairing.rs.

import type { StreamPairing } from "../generated/boundary.js";
import type { Comparison } from "../model/report.js";
import { handleOf } from "./source.js";

/** Null unless a comparison has a handle, and is of two streams, or of two lone manifests. */
export const pairingOf = (comparison: Comparison): StreamPairing | null =>
  handleOf(comparison).use((held) => held.streamPairing());

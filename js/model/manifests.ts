// Predicates over the reports on two streams of manifests, and on their objects.

import type { Conclusion, Coverage } from "../generated/types.js";
import { hasReason, pathsWith } from "./conclusion.js";

/** Whether a conclusion is about the documents of two streams that are not manifests. They have no verdict. */
export const isOfStrays = (conclusion: Conclusion): boolean => hasReason(conclusion, "stray-documents");

/** Whether an object becomes a hook, so that Helm deletes it whatever its verdict is. */
export const isDeletedByHelm = (conclusion: Conclusion): boolean => hasReason(conclusion, "helm-deletes");

/** Whether an object has no change, but is a hook whose data Helm deletes in each upgrade. */
export const isUnchangedLossyHook = (conclusion: Conclusion): boolean =>
  conclusion.expected.action === "no-op" &&
  hasReason(conclusion, "stored-data") &&
  !isDeletedByHelm(conclusion);

/** The edited keys of a custom resource for which its operator may delete data. */
export function storageKeys({ reasons }: Conclusion): string[] {
  const edits = reasons.filter(({ kind }) => kind === "storage-key");
  return [...new Set(edits.map(({ detail }) => detail))];
}

/** The patterns of the keys that only Old has, if they account for all of `storageKeys`. Otherwise empty. */
export function openStorageKeys(conclusion: Conclusion): string[] {
  const edited = pathsWith(conclusion, "storage-key");
  const keys = (conclusion.open?.keys ?? []).filter(({ paths }) => paths.some((path) => edited.has(path)));
  const open = new Set(keys.flatMap(({ paths }) => paths));
  return edited.isSubsetOf(open) ? keys.map(({ pattern }) => pattern) : [];
}

/** Whether the old object of a stream was read from a cluster, and so always has keys that New omits. */
export const hasLiveOld = (conclusion: Conclusion): boolean => hasReason(conclusion, "live-old");

/** The keys that New omits and that are not compared, except those that had no value. */
export function lostKeys(conclusion: Conclusion, coverage: Coverage | undefined): string[] {
  if (coverage === undefined || hasLiveOld(conclusion)) return [];

  const empty = pathsWith(conclusion, "empty-key");
  return coverage.unset.filter((path) => !empty.has(path));
}

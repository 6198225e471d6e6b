// @ts-check
// Decides which untitled comment a step replaces. Jobs can share a marker, as two callers of a reusable workflow do, so the
// hidden second line of such a comment records where it came from.
//
//   push 1   prod/plan.json   posts A
//            dev/plan.json    posts B, because this attempt wrote A
//   push 2   dev/plan.json    replaces B, which has its paths
//            tmp/x7/plan.json replaces A, the only one left

import { randomUUID } from "node:crypto";
import { digest } from "./marker.mjs";

/** @typedef {import("./comments.mjs").Comment} Comment */
/**
 * Each value is a hash, except an unknown `run`, which is empty.
 * @typedef {object} Origin
 * @property {string} paths
 * @property {string} report
 * @property {string} run A workflow run, or a pipeline with its children.
 * @property {string} pipeline On GitLab, the one among them.
 * @property {string} attempt Changes if a job is run again.
 * @property {string} writer Unique to one execution of the step.
 */

const FIELDS = /** @type {const} */ (["paths", "report", "run", "pipeline", "attempt", "writer"]);
const ORIGIN_LINE = /^.*\n<!-- whyreplace origin (.*) -->/;
const DATA_LOSS_TITLE = /^(?:<!--.*\n)+#.*data loss/i;

/**
 * @typedef {object} Step
 * @property {string[]} paths
 * @property {(string | undefined)[]} roots The checkout and the temporary directory, which vary between runners.
 * @property {string} report
 */

/**
 * @param {Step & Partial<Record<"commit" | "run" | "pipeline" | "attempt", string | undefined>>} step
 * @returns {Origin}
 */
export function originOf({ paths, roots, report, commit, run, pipeline = "", attempt = "" }) {
  const withoutRoot = (/** @type {string} */ path) =>
    path.slice(roots.find((root) => root && path.startsWith(root))?.length);
  return {
    paths: digest(JSON.stringify(paths.map(withoutRoot))),
    report: digest(report),
    // Local runners give every run the same ID.
    run: run ? digest(`${run} ${commit}`) : "",
    pipeline: digest(pipeline),
    attempt: digest(attempt),
    writer: digest(randomUUID()),
  };
}

/** @type {(origin: Origin) => string} */
export const originLine = (origin) =>
  `<!-- whyreplace origin ${FIELDS.map((field) => origin[field]).join(",")} -->`;

/**
 * @param {Comment} comment
 * @returns {Partial<Origin>} Empty if the comment has no such line.
 */
function recordedOrigin({ body = "" }) {
  const values = ORIGIN_LINE.exec(body)?.[1]?.split(",") ?? [];
  return Object.fromEntries(values.map((value, index) => [FIELDS[index], value]));
}

/** @type {(comment: Comment, origin: Origin, field: keyof Origin) => boolean} */
export const shares = (comment, origin, field) =>
  origin[field] !== "" && recordedOrigin(comment)[field] === origin[field];

/** @type {(comment: Comment) => boolean} */
const warnsOfLoss = ({ body = "" }) => DATA_LOSS_TITLE.test(body);

/**
 * Whether the comment has the current result of another job or step.
 * @param {Comment} comment
 * @param {Origin} origin
 * @returns {boolean}
 */
export function isOfOtherJob(comment, origin) {
  /** @type {(field: keyof Origin) => boolean} */
  const same = (field) => shares(comment, origin, field);
  if (!same("run") || same("writer")) return false;

  const isOfThisAttempt = same("attempt") || !same("pipeline");
  // If only this job is run again, no other would restore its warning.
  const isOtherWarning = !same("paths") && !same("report") && warnsOfLoss(comment);
  return isOfThisAttempt || isOtherWarning;
}

/**
 * @param {Comment[]} comments Those with the step's marker.
 * @param {Origin} origin
 * @returns {Comment | undefined}
 */
export function commentToReplace(comments, origin) {
  let candidates = comments.filter((comment) => !isOfOtherJob(comment, origin));
  for (const field of /** @type {const} */ (["writer", "paths", "run", "report"])) {
    const closer = candidates.filter((comment) => shares(comment, origin, field));
    if (closer.length > 0) candidates = closer;
  }

  // A job that is run again cannot tell its comment from another with the same paths. Keep the warning among them.
  const dispensable = candidates.find((comment) => !(shares(comment, origin, "run") && warnsOfLoss(comment)));

  // A child pipeline that is triggered again looks like another job. Do not post a copy of its report.
  const isCopy = (/** @type {Comment} */ comment) =>
    shares(comment, origin, "paths") &&
    shares(comment, origin, "report") &&
    !shares(comment, origin, "pipeline");
  return dispensable ?? candidates[0] ?? comments.find(isCopy);
}

// @ts-check
// Runs one of several named tasks, for the npm scripts that take a name.

import { run } from "./process.mjs";

/** @typedef {string[]} Command A program and its arguments. */

/** @type {(...args: string[]) => Command} */
export const node = (...args) => [process.execPath, ...args];

export const BUILD_ALL = node("scripts/build/build.mjs");
export const BUILD_PACKAGE = node("scripts/build/build.mjs", "package");

/**
 * Runs a task's commands in order. The last command gets the further arguments.
 * @param {string} script The npm script, for the usage message.
 * @param {Record<string, Command[]>} tasks
 * @param {string[]} args
 * @returns {void}
 */
export function runTask(script, tasks, [name = "", ...more]) {
  const commands = Object.hasOwn(tasks, name) ? tasks[name] : undefined;
  if (commands === undefined)
    throw new Error(`usage: npm run ${script} -- NAME [ARGS]\nNames: ${Object.keys(tasks).join(", ")}`);

  for (const command of commands) {
    const [program = "", ...args] = command;
    run(program, command === commands.at(-1) ? [...args, ...more] : args);
  }
}

// @ts-check
// Runs each scenario under the real engine.

import { builtPackage, requirePythonSdk } from "../harness.mjs";
import { Reading } from "./reading.mjs";
import { SCENARIOS } from "./scenarios.mjs";
import { Stack } from "./stack.mjs";

/** @param {import("../harness.mjs").Harness} harness */
export async function check(harness) {
  requirePythonSdk();
  const library = await builtPackage();

  for (const [name, scenario] of Object.entries(SCENARIOS)) {
    /** @type {import("./scenarios.mjs").Judge} */
    const judge = {
      read: (output) => new Reading(library, output),
      law: (title, actual, expected) => harness.law(`${name}: ${title}`, actual, expected),
    };

    const stack = new Stack(harness, name);
    try {
      await stack.connect();
      await stack.deploy("dev");

      const recording = await scenario.record(stack, judge);
      scenario.check(recording, judge);
      harness.record(name, recording);
    } finally {
      stack.close();
    }
  }
}

// Checks the archives in cases/ that pass `--html`. They embed the built element, so `npm run test:quick` bundles it for this file.

import { test } from "vitest";
import { checkCase, printsHtml } from "../support/check-case.js";
import { caseNames } from "../support/cli-cases.js";

test.each(caseNames().filter(printsHtml))("%s", checkCase);

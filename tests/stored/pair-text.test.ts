// The text of each release's stored reports on two documents.

import { expect, test } from "vitest";
import { api, fixture, fixturesNamed } from "./support.js";

test.each(fixturesNamed(/\/(?:pair|nested)-report\.json$/))("the text of %s", (file) => {
  expect(api.toText(JSON.parse(fixture(file)))).toMatchSnapshot();
});

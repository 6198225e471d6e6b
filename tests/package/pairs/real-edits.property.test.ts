// A law: an everyday edit of a recorded value is never called equivalent, and no suggested rule hides it without asking.

import { expect, test } from "vitest";
import { compare } from "whyreplace";
import { actionWith } from "../../support/accepted.js";
import { isCommitted, plansIn, readPlan } from "../../support/corpus.js";
import { scaled } from "../../support/sampling.js";
import { seeded } from "../../support/seeded.js";

type Entry = [key: string, value: string];

const FOLDERS = ["terraform-aws", "terraform-generated", "cloudformation", "moves"];
const MAX_LENGTH = 200;
const MAX_EDITS = 14;

const SELF_LINK = "https://www.googleapis.com/compute/v1/projects/shop/zones/europe-west1-b/disks/data";

/** Values that the corpus lacks. */
const WRITTEN: Entry[] = Object.entries({
  image: "registry.example.com/shop/web:1.27.3",
  self_link: SELF_LINK,
  network: "projects/shop/global/networks/main",
  subnet_id:
    "/subscriptions/7c9e6679-7425-40de-944b-e07fc1f90ae7/resourceGroups/shop/providers/Microsoft.Network/virtualNetworks/main",
  callback_url: "https://shop.example.com/auth/callback",
  project_url: "https://git.example.com/api/v4/projects/shop/hooks",
  logo_url: "https://shop-assets.storage.googleapis.com/img/logo.png",
  archive_url: "https://storage.googleapis.com/shop-releases/web/app.zip",
  endpoint: "postgres://db1.example.com:5432/orders",
  repository: "git@git.example.com:shop/web.git",
  location: "s3://shop-logs/web/current",
  description: "Ticket: #1234",
  notes: "Ticket: see #1234\nChannel: ask #alerts\n",
  tickets: "Tickets: open\n#1234\n  #alerts\n",
  user_data: "#cloud-config\nhostname: web\n",
});

/** These rules ignore a part of the value by design, and their condition says so. */
const BY_DESIGN: Record<string, (before: string) => boolean> = {
  "cidr(mask)": () => true,
  "ssh-key": (before) => before.split(" ").length > 2,
  "gcp-link": (before) => SELF_LINK.startsWith(before) && !before.includes("/projects/"),
};

function stringsIn(value: unknown, key: string): Entry[] {
  if (typeof value === "string")
    return value.length <= MAX_LENGTH && /^[a-z]\w*$/i.test(key) ? [[key, value]] : [];
  if (typeof value !== "object" || value === null) return [];

  return Object.entries(value).flatMap(([name, each]) => stringsIn(each, Array.isArray(value) ? key : name));
}

/** One string of each key and format. */
function recordedValues(): Entry[] {
  const plans = FOLDERS.flatMap(plansIn).filter(isCommitted).sort();
  const strings = plans.flatMap((name) => stringsIn(JSON.parse(readPlan(name).toString()), "value"));
  const formatOf = (value: string) =>
    value
      .replace(/[a-z]+/gi, "a")
      .replace(/\d+/g, "1")
      .replace(/(a1|1a)+/g, "x");
  return [
    ...new Map(strings.map(([key, value]) => [`${key} ${formatOf(value)}`, [key, value] as Entry])).values(),
  ];
}

/** Another word or number of the same length, which keeps the format valid. */
function edited(token: string): string {
  const [usual, other] = /^\d+$/.test(token) ? ["1", "2"] : ["a", "b"];
  return token.slice(0, -1) + (token.toLowerCase().endsWith(usual as string) ? other : usual);
}

/** The edits of one word or number that the report would hide, each with the rule that hides it. */
function hiddenEdits([key, value]: Entry): string[] {
  return [...value.matchAll(/[a-z0-9]+/gi)].slice(0, MAX_EDITS).flatMap(({ 0: token, index }) => {
    const [before, after] = [value.slice(0, index), value.slice(index + token.length)];
    // A renamed key with an empty value may really change nothing.
    if (after.startsWith('":')) return [];

    const now = before + edited(token) + after;
    const report = compare({ [key]: value }, { [key]: now });
    return report.findings.flatMap(({ reallyChanges, suggestion }) => {
      const isHidden = suggestion !== null && actionWith("likely", report) === "no-op";
      const rule = String(suggestion?.rule);
      const isWrong = (isHidden || reallyChanges === "no") && !BY_DESIGN[rule]?.(before);
      return isWrong ? `${key}: ${value} -> ${now} (${rule})` : [];
    });
  });
}

test.each(WRITTEN)("no edit of %s is hidden", (key, value) => {
  expect(hiddenEdits([key, value])).toEqual([]);
});

test("no edit of a recorded value is hidden", () => {
  const [values, below] = [recordedValues(), seeded(1)];
  expect(values.length).toBeGreaterThan(500);

  const drawn = Array.from({ length: scaled(500) }, () => values[below(values.length)] as Entry);
  expect(drawn.flatMap(hiddenEdits)).toEqual([]);
});

test.each([
  ["gcp-link", SELF_LINK, SELF_LINK.replace("www", "compute").replace("v1", "beta")],
  ["yaml", "port: 80\n", '"port": 80\n'],
  ["yaml", "port: 80 # public\nhost: a\n", "#tls: true\nhost: a\nport: 80\n"],
])("%s is still suggested for another notation", (keyword, old, now) => {
  expect(compare({ value: old }, { value: now }).findings[0]?.suggestion?.rule).toEqual([keyword]);
});

test("another endpoint of a Google API is an edit", () => {
  const inRegion = (region: string) => ({
    endpoint: `https://${region}-pubsub.googleapis.com/v1/projects/shop/topics/orders`,
  });
  const { findings } = compare(inRegion("us-east1"), inRegion("europe-west1"));
  expect(findings).toMatchObject([{ reallyChanges: "yes", suggestion: null }]);
});

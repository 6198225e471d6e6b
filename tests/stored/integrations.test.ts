// The integrations find stored comments, and read stored plans and allow files. They run against a local mock of the comment APIs.

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { json } from "node:stream/consumers";
import { describe, expect, test } from "vitest";
import { onDisk } from "../support/browser/page.js";
import { asProcess, inProcess, type Launcher } from "../support/integrations.js";
import { FIXTURES, fixture, missingNames, require } from "./support.js";

const TOKEN = "made-up-token";
const COMMIT = "0123456789abcdef0123456789abcdef01234567";
const { markers } = JSON.parse(fixture("0.2.0/surface.json"));
const definition = readFileSync("action.yml", "utf8");

/** Runs a script against an API that already has `comments`. Returns its exit code and the requests that write. */
async function run(
  script: string,
  args: string[],
  environment: (api: string) => NodeJS.ProcessEnv,
  comments: string[],
  launch: Launcher,
) {
  const writes: { call: string; body: string; token: string | undefined }[] = [];
  const server = createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://localhost");
    if (request.method !== "GET") {
      const { body } = (await json(request)) as { body: string };
      writes.push({ call: `${request.method} ${pathname}`, body, token: request.headers.authorization });
    }
    const own = comments.map((body) => ({ id: 9, body, user: { id: 1 }, author: { id: 1 } }));
    const list = searchParams.get("page") === "1" ? own : [];
    response.end(JSON.stringify(request.method === "GET" && pathname !== "/user" ? list : { id: 1 }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const env = environment(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const cwd = join(FIXTURES, "0.2.0", "input");
  const { status } = await launch(script, args, { cwd, env });
  server.close();
  return { status, writes };
}

/** Runs the action's last step, with the inputs mapped to variables as action.yml maps them. */
async function action(inputs: Record<string, string>, comments: string[] = [], launch = inProcess) {
  const values: Record<string, string> = { comment: "true", token: TOKEN, ...inputs };
  const variables = [...definition.matchAll(/^ +([A-Z_]+): \$\{\{ inputs\.([\w-]+) \}\}/gm)].map(
    ([, variable, name = ""]) => [variable, values[name] ?? ""],
  );
  const script = definition.match(/(?<=node "\$GITHUB_ACTION_PATH\/)[^"]+/g)?.at(-1) ?? "";
  const [summary, output] = [onDisk("summary", ""), onDisk("output", "")];
  const environment = (api: string) => ({
    ...Object.fromEntries(variables),
    GITHUB_API_URL: api,
    GITHUB_SERVER_URL: api,
    GITHUB_RUN_ID: "42",
    GITHUB_EVENT_NAME: "pull_request",
    GITHUB_REPOSITORY: "shop/infra",
    GITHUB_EVENT_PATH: onDisk(
      "event",
      JSON.stringify({ pull_request: { number: 7, head: { sha: COMMIT } } }),
    ),
    GITHUB_STEP_SUMMARY: summary,
    GITHUB_OUTPUT: output,
  });
  const result = await run(script, [], environment, comments, launch);
  return { ...result, summary: readFileSync(summary, "utf8"), output: readFileSync(output, "utf8") };
}

function gitlab(args: string[], comments: string[] = [], launch = inProcess) {
  const environment = (api: string) => ({
    CI_API_V4_URL: api,
    CI_MERGE_REQUEST_PROJECT_ID: "3",
    CI_MERGE_REQUEST_IID: "7",
    COMMENT_TOKEN: TOKEN,
  });
  return run(
    require("whyreplace/package.json").bin["whyreplace-gitlab"],
    args,
    environment,
    comments,
    launch,
  );
}

const REPORT = expect.stringContaining("aws_db_instance.ledger");

test.each([
  [
    "inputs",
    "plan baseline fail-on only allow rules title comment token working-directory except skip-empty html",
  ],
  ["outputs", "exit-code create update replace delete import move forget data-loss stateful"],
])("action: %s", (section, names) => {
  const block = definition.split(/^(?=\w)/m).find((block) => block.startsWith(`${section}:`));
  expect(missingNames(names.split(" "), block?.match(/(?<=^ {2})[\w-]+/gm) ?? [])).toEqual([]);
});

test("action: comment, summary and exit-code", async () => {
  expect(await action({ plan: "plan.txt", "fail-on": "delete, replace" }, [], asProcess)).toEqual({
    status: 1,
    output: expect.stringContaining("exit-code=1\n"),
    summary: REPORT,
    writes: [{ call: "POST /repos/shop/infra/issues/7/comments", body: REPORT, token: `Bearer ${TOKEN}` }],
  });
});

test("action: updates a stored comment", async () => {
  expect(
    await action({ plan: "plan.txt", title: "Production / eu" }, [`${markers.titled}\nold`]),
  ).toMatchObject({
    status: 0,
    writes: [{ call: "PATCH /repos/shop/infra/issues/comments/9" }],
  });
});

const TWO_PLANS = { plan: "stacks/prod/db/tfplan.json\nstacks/queue.json", "fail-on": "data-loss" };

test.each<[Record<string, string>, number]>([
  [{ plan: "plan.txt" }, 0],
  [TWO_PLANS, 1],
  [{ ...TWO_PLANS, only: "aws_sqs_*\naws_s3_*" }, 0],
  [{ plan: "stacks", "fail-on": "data-loss", allow: "allow-prod.yaml\nallow-staging.json" }, 0],
  [{ plan: "new.out", baseline: "old.out", "fail-on": "replace" }, 1],
  [{ plan: "stacks/queue.json", "fail-on": "replace", rules: "rules.yaml" }, 0],
  [{ plan: "stacks/queue.json", "fail-on": "replace", rules: "absent.yaml" }, 2],
])("action without a comment: %j exits with code %i", async (inputs, code) => {
  expect(await action({ ...inputs, comment: "false" })).toMatchObject({
    output: expect.stringContaining(`exit-code=${code}\n`),
    writes: [],
  });
});

test("gitlab: note and exit code", async () => {
  expect(await gitlab(["plan.txt", "--fail-on", "data-loss"], [], asProcess)).toEqual({
    status: 1,
    writes: [{ call: "POST /projects/3/merge_requests/7/notes", body: REPORT, token: `Bearer ${TOKEN}` }],
  });
});

test("gitlab: adopts a stored note, and then updates it", async () => {
  expect(await gitlab(["plan.txt"], [`${markers.untitled}\nold`])).toMatchObject({
    status: 0,
    writes: Array(2).fill({ call: "PUT /projects/3/merge_requests/7/notes/9" }),
  });
});

describe("outputs and options", () => {
  const planFile = (name: string) => join(FIXTURES, "0.5.0", `${name}-plan.json`);
  const methodsOf = (writes: { call: string }[]) => writes.map(({ call }) => call.split(" ")[0]);
  const earlier = [`${JSON.parse(fixture("0.5.0/surface.json")).markers.untitled}\nold`];
  const counts = {
    create: 4,
    update: 3,
    replace: 1,
    delete: 2,
    import: 1,
    move: 2,
    forget: 1,
    "data-loss": 1,
    stateful: 3,
  };

  test("action: counts include exempt resources", async () => {
    const except = "aws_ebs_volume.data\naws_ebs_volume.old*";
    const { status, output } = await action({ plan: planFile("counts"), "fail-on": "stateful", except });
    expect(status).toBe(0);
    for (const [name, count] of Object.entries(counts)) expect(output).toContain(`${name}=${count}\n`);
  });

  test("action: incomplete input", async () => {
    const { writes, output } = await action({ plan: planFile("errored"), "skip-empty": "true" });
    expect(methodsOf(writes)).toEqual(["POST"]);
    for (const name of Object.keys(counts)) expect(output).toContain(`${name}=unknown\n`);
  });

  test.each([
    ["empty", [], []],
    ["empty", ["PATCH", "PATCH"], earlier],
    ["gate", ["POST"], []],
  ])("action: skip-empty on the %s plan sends %j", async (name, methods, comments) => {
    const { writes } = await action({ plan: planFile(name), "skip-empty": "true" }, comments);
    expect(methodsOf(writes)).toEqual(methods);
  });

  test("action: html, commit and run", async () => {
    const html = join(dirname(onDisk("summary", "")), "new", "report.html");
    const { status, writes } = await action({ plan: planFile("gate"), "fail-on": "stateful", html });
    expect(status).toBe(1);
    expect(writes[0]?.body).toContain(COMMIT.slice(0, 7));
    expect(writes[0]?.body).toContain("/shop/infra/actions/runs/42");

    const report = readFileSync(html, "utf8");
    expect(report).toMatch(/^<!doctype html>/i);
    expect(report).not.toContain("CANARY");
  });

  test.each([
    [[], []],
    [["PUT", "PUT"], earlier],
  ])("gitlab: --skip-empty sends %j", async (methods, comments) => {
    const { writes } = await gitlab([planFile("empty"), "--skip-empty"], comments);
    expect(methodsOf(writes)).toEqual(methods);
  });

  test("gitlab: --except", async () => {
    const { status } = await gitlab([
      planFile("gate"),
      "--fail-on",
      "stateful",
      "--except",
      "aws_db_instance",
    ]);
    expect(status).toBe(0);
  });
});

// Documents for the benchmarks: services in a cloud, always the same ones.

const REGIONS = ["us-east-1", "eu-west-1", "ap-southeast-2"];
const TEAMS = ["payments", "platform", "identity", "search"];

/** Numbers from 0 up to but not including 1 (xorshift). */
function random(seed) {
  let state = Math.imul(seed, 0x9e3779b9) || 1;
  return () => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 0) / 2 ** 32;
  };
}

/** What the service of an index is called, where it stands, whose it is, and more numbers and digits for it. */
export function parts(index) {
  const next = random(index + 1);
  const below = (limit) => Math.floor(next() * limit);
  const hex = (length) => Array.from({ length }, () => below(16).toString(16)).join("");
  return {
    region: REGIONS[below(REGIONS.length)],
    team: TEAMS[below(TEAMS.length)],
    name: `service-${index}-${hex(6)}`,
    below,
    hex,
  };
}

function service(index) {
  const { region, team, name, below, hex } = parts(index);
  const arn = `arn:aws:ecs:${region}:123456789012:service/${name}`;
  const statement = {
    Effect: "Allow",
    Action: ["s3:GetObject", "s3:PutObject"],
    Resource: `arn:aws:s3:::${name}/*`,
  };
  const inputs = {
    name,
    region,
    desiredCount: below(20),
    launchType: "FARGATE",
    enableExecuteCommand: below(2) === 0,
    tags: { Name: name, Team: team, Owner: `${team}@example.com`, "cost-center": String(below(9000)) },
    policy: JSON.stringify({ Version: "2012-10-17", Statement: [statement] }),
    ports: Array.from({ length: 1 + below(4) }, (_, port) => ({
      containerPort: 8000 + port,
      protocol: "tcp",
      cidrBlocks: [`10.${below(255)}.0.0/16`],
    })),
    environment: Array.from({ length: 6 }, (_, variable) => ({ name: `VAR_${variable}`, value: hex(12) })),
  };
  const outputs = {
    ...inputs,
    arn,
    id: arn,
    createdAt: "2024-03-11T10:22:33Z",
    status: "ACTIVE",
    revision: below(99),
  };
  const type = "aws:ecs/service:Service";
  return { urn: `urn:pulumi:prod::shop::${type}::${name}`, type, id: arn, inputs, outputs };
}

function smallService(index) {
  const { urn, type } = service(index);
  return { urn, type, inputs: { desiredCount: 1, tags: {} }, outputs: { desiredCount: 1, tags: {} } };
}

/** Services whose compact JSON is about as long as the size says. */
function services(size, make = service) {
  const list = [];
  for (let bytes = 0; bytes < SIZES[size]; bytes += JSON.stringify(list.at(-1)).length + 1)
    list.push(make(list.length));
  return list;
}

/** The services with every `step`th one changed: in two inputs, and in the outputs that repeat them. */
function changed(list, step) {
  return list.map((entry, index) => {
    if (index % step !== 0) return entry;
    const copy = structuredClone(entry);
    for (const side of [copy.inputs, copy.outputs]) {
      side.tags.Owner = "someone-else@example.com";
      side.desiredCount += 1;
    }
    return copy;
  });
}

/** The same value with the members of every object in another order. */
function reordered(value) {
  if (Array.isArray(value)) return value.map(reordered);
  if (typeof value !== "object" || value === null) return value;
  const members = Object.entries(value).map(([key, member]) => [key, reordered(member)]);
  return Object.fromEntries(members.reverse());
}

/** The text of new for the services of old, and in how many places the two differ. */
export const SCENARIOS = {
  identical: (list) => [JSON.stringify({ services: list }), 0],
  "1 % changed": (list) => [
    JSON.stringify({ services: changed(list, 100) }),
    4 * Math.ceil(list.length / 100),
  ],
  "all changed": (list) => [JSON.stringify({ services: changed(list, 1) }), 4 * list.length],
  "one added": (list) => [JSON.stringify({ services: [...list, service(list.length)] }), 1],
  "one inserted": (list) => [JSON.stringify({ services: [service(list.length), ...list] }), 1],
  "one inserted, 1 % changed": (list) => [
    JSON.stringify({ services: [service(list.length), ...changed(list, 100)] }),
    1 + 4 * Math.ceil(list.length / 100),
  ],
  "keys in another order": (list) => [JSON.stringify(reordered({ services: list })), 0],
  "pretty against compact": (list) => [JSON.stringify({ services: list }, null, 2), 0],
};

export const SIZES = { "1 KB": 1e3, "100 KB": 1e5, "1 MB": 1e6, "10 MB": 1e7, "50 MB": 5e7 };

/** Old and new JSON of one thing, and what `compare` must make of them. */
export function pair(size, scenario) {
  const list = services(size);
  const [now, differences] = SCENARIOS[scenario](list);
  const expected = { format: "pair", resources: 1, updates: Math.sign(differences ?? 1), differences };
  return { old: JSON.stringify({ services: list }), now, expected };
}

/** Old and new JSON of `count` resources, of which every `step`th one changes. */
export function resources(step = 100, count = 1_000) {
  const list = Array.from({ length: count }, (_, index) => service(index).inputs);
  const texts = changed(
    list.map((inputs) => ({ inputs, outputs: inputs })),
    step,
  );
  return list.map((inputs, index) => [JSON.stringify(inputs), JSON.stringify(texts[index].inputs)]);
}

/** Two exports of a stack in which one resource in a hundred changes; its outputs are not compared. */
export function stackExports(size, isSmall = false) {
  const list = services(size, isSmall ? smallService : service);
  const text = (resources) => JSON.stringify({ version: 3, deployment: { manifest: {}, resources } });
  const updates = Math.ceil(list.length / 100);
  const expected = {
    format: "pulumi-export",
    resources: list.length,
    updates,
    differences: 2 * updates,
  };
  return { old: text(list), now: text(changed(list, 100)), expected };
}

// The desired configuration and a mock of the deployed resources.

/** A secret wrapper, as many frameworks have. Its JSON is the same for every value. */
export class Redacted {
  #text;
  constructor(text) {
    this.#text = text;
  }
  reveal() {
    return this.#text;
  }
  toJSON() {
    return "<redacted>";
  }
}

const main = {
  type: "Vpc",
  id: "vpc-1",
  name: "main",
  cidr: "10.0.0.0/16",
  distributeAcrossAzs: 2,
  flowLogs: true,
};
const web = { type: "SecurityGroup", id: "sg-web", name: "web" };
const ssh = { type: "SecurityGroup", id: "sg-ssh", name: "ssh" };

/** The configured resources. References to other resources are objects. */
export const DESIRED = [
  main,
  {
    type: "Vm",
    id: "vm-1",
    name: "shop",
    instanceType: "large",
    network: main,
    securityGroups: [web, ssh],
    zone: "a",
  },
  {
    type: "Database",
    id: "db-1",
    name: "orders",
    version: "16",
    vpc: main,
    backup: { days: 14 },
    password: new Redacted("new-password"),
  },
  { type: "Role", id: "role-1", name: "deploy" },
];

/** API responses, with numeric strings, references as IDs, reordered lists and server-side defaults. */
export const ACTUAL = {
  "vpc-1": { name: "main", cidr: "10.0.0.0/16", distributeAcrossAzs: "2", flowLogs: false, dns: true },
  "vm-1": { name: "shop", instanceType: "small", network: "vpc-1", securityGroups: ["sg-ssh", "sg-web"] },
  "db-1": {
    name: "orders",
    version: "16.3",
    vpc: "vpc-1",
    backup: { days: "7", encrypted: true },
    password: new Redacted("old-password"),
  },
  "lb-1": { name: "old", vpc: "vpc-1" },
};

/** The inputs of the last successful run, which the tool stores. */
export const LAST_INPUTS = {
  "vpc-1": { name: "main", cidr: "10.0.0.0/16", distributeAcrossAzs: 2, flowLogs: true },
  "vm-1": { name: "shop", instanceType: "small", network: "vpc-1", securityGroups: ["sg-web", "sg-ssh"] },
  "db-1": {
    name: "orders",
    version: "16",
    vpc: "vpc-1",
    backup: { days: 7 },
    password: new Redacted("old-password"),
  },
  "lb-1": { name: "old", vpc: "vpc-1" },
};

/** The tool's state: the type of each deployed resource. */
export const DEPLOYED_TYPES = { "vpc-1": "Vpc", "vm-1": "Vm", "db-1": "Database", "lb-1": "LoadBalancer" };

function shown(property, value) {
  if (value === undefined) return "(not set)";
  return property === "password" ? "(sensitive)" : JSON.stringify(value);
}

/** Prints the result of `decide` for every configured or deployed resource. */
export function printPlan(decide) {
  const wanted = new Map(DESIRED.map((resource) => [resource.id, resource]));
  for (const id of new Set([...wanted.keys(), ...Object.keys(ACTUAL)])) {
    const { action, changes } = decide(wanted.get(id), ACTUAL[id]);
    console.log(`${id}: ${action}`);
    for (const { property, oldValue, newValue, action } of changes)
      console.log(`  ${property}: ${shown(property, oldValue)} → ${shown(property, newValue)} (${action})`);
  }
}

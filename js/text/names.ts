// Splits addresses, and shortens them for display. This goes by syntax, because a custom list may use the names of any tool.

/** `[0]` or `["eu"]`. */
export const INSTANCE_KEY = /\[(?:"(?:[^"\\]|\\.)*"|\d+)\]/g;

/** In the name of a collapsed row, a key may be a wildcard or a range. */
const MODULE_CALL = /module\.[^.[]+(?:\[(?:"(?:[^"\\]|\\.)*"|[^\]"])*\])?/g;

/** The calls of the enclosing modules. */
const MODULES = /* @__PURE__ */ new RegExp(`^(?:${MODULE_CALL.source}\\.)+`);

/** `module.a["x"].module.b.t.c` → `module.a["x"].module.b`. Empty in the root module. */
export const modulesOf = (address: string): string => MODULES.exec(address)?.[0].slice(0, -1) ?? "";

/** An address as each of its modules spells it: `module.a.module.b.t.c`, `module.b.t.c` and `t.c`. */
export function relativeAddresses(address: string): string[] {
  const calls = modulesOf(address).matchAll(MODULE_CALL);
  return [address, ...Array.from(calls, (call) => address.slice(call.index + call[0].length + ".".length))];
}

/** `module.a["x"].module.b.t.c` → `module.a`. */
export const outermostModule = (address: string): string => /^module\.[^.[]+/.exec(address)?.[0] ?? "";

/** Drops the stack and project from a URN. */
export const shortAddress = (address: string): string => address.replace(/^urn:pulumi:[^:]+::[^:]+::/, "");

/** `aws:rds/instance:Instance` → `aws:rds:Instance`. Kubernetes keeps its `apps/v1`. The core's `table_name` does the same for diagnostics. */
export function tableType(type: string): string {
  const [, module, file, name = ""] = /^(.+)\/([^/:]+):([^:]+)$/.exec(type) ?? [];
  return file?.toLowerCase() === name.toLowerCase() ? `${module}:${name}` : type;
}

/** The distinct types of some resources, as reports print them. */
export const typeNames = (resources: readonly { type: string }[]): string[] => [
  ...new Set(resources.map(({ type }) => tableType(type))),
];

/** Names a Pulumi resource as Pulumi's table does: `aws:lambda:Function mailer`. Undefined if the address has no name. */
export function tableName(address: string): string | undefined {
  const [, types, name] = /^(.+?)::(.+)$/s.exec(shortAddress(address)) ?? [];
  if (types === undefined) return undefined;
  return `${tableType(ownType(types))} ${name}`;
}

/** Reduces `Vpc8378EB38 [Shop/Vpc/Resource]` to its construct path, `Shop/Vpc`. Other names stay as they are. */
export const compactName = (name: string): string => name.replace(/^[\w*]+ \[(.+?)(?:\/Resource)?\]$/, "$1");

export const isUrn = (address: string): boolean => address.startsWith("urn:pulumi:");

/** The type in a URN or in a dotted address. */
export function typeIn(address: string): string {
  const { module, name } = addressParts(address);
  return isUrn(address) ? ownType(module) : name.replace(/\..*/s, "");
}

/** Splits an address into its name and its modules, or the type of a URN. */
export function addressParts(address: string): { module: string; name: string } {
  if (isUrn(address)) {
    const end = address.lastIndexOf("::");
    const before = address.slice(0, end);
    return { module: before.slice(before.lastIndexOf("::") + 2), name: address.slice(end + 2) };
  }
  const module = modulesOf(address);
  return { module, name: module === "" ? address : address.slice(module.length + 1) };
}

/** The last of the types in a URN: `a:b:C$a:b:D` → `a:b:D`. */
export const ownType = (types: string): string => types.slice(types.lastIndexOf("$") + 1);

/** The types of a URN's ancestors as their own URNs have them, nearest first: `A$B$C` → `A$B` and `A`. Empty for any other address. */
export function enclosingTypes(address: string): string[] {
  if (!isUrn(address)) return [];

  const [qualified = ""] = shortAddress(address).split("::");
  return Array.from(qualified.matchAll(/\$/g), ({ index }) => qualified.slice(0, index)).reverse();
}

/** Maps a path in an attribute that includes provider defaults to the configured attribute. */
export const configuredPath = (path: string | null) => path?.replace(/^tags_?all/i, "tags");

/** The address of a resource whose heading was cut off. */
export const UNKNOWN_ADDRESS = "(unknown resource)";

/** Pulumi's text can omit URNs, and name a resource `package:module:Type::name`. */
export const isPulumiResource = ({ address, type }: { address: string; type: string }): boolean =>
  isUrn(address) || (type.includes(":") && !type.includes("::") && address.startsWith(type));

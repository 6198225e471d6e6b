// @ts-check
// Renders old and new values as Terraform plan text.

/**
 * @param {string} mark
 * @param {string} label
 * @param {unknown} value
 * @param {string} [suffix]
 * @returns {string[]}
 */
function whole(mark, label, value, suffix = "") {
  if (typeof value === "string" && value.startsWith("{")) {
    return [`${mark} ${label}jsonencode(`, ...indented(whole(mark, "", JSON.parse(value))), `  )${suffix}`];
  }
  if (typeof value !== "object" || value === null)
    return [`${mark} ${label}${JSON.stringify(value)}${suffix}`];
  const [open, close] = Array.isArray(value) ? "[]" : "{}";
  const children = Array.isArray(value)
    ? value.flatMap((element) => whole(mark, "", element, ","))
    : Object.entries(value).flatMap(([key, member]) => whole(mark, labelOf(key, value), member));
  return [`${mark} ${label}${open}`, ...indented(children), `  ${close}${suffix}`];
}

/** @param {string[]} lines */
const indented = (lines) => lines.map((line) => `    ${line}`);

/** @type {(key: string, object: object) => string} */
const labelOf = (key, object) =>
  `${key.padEnd(Math.max(...Object.keys(object).map(({ length }) => length)))} = `;

/**
 * Both values have the same shape, except that `undefined` is known after apply.
 * @param {string} label
 * @param {any} old
 * @param {any} now
 * @param {string} [suffix]
 * @returns {string[]}
 */
function diff(label, old, now, suffix = "") {
  if (JSON.stringify(old) === JSON.stringify(now)) return whole(" ", label, old, suffix);
  if (typeof old === "string" && old.startsWith("{")) {
    return [`~ ${label}jsonencode(`, ...indented(diff("", JSON.parse(old), JSON.parse(now))), "  )"];
  }
  if (now === undefined || typeof old !== "object" || old === null) {
    const [first, ...rest] = whole(
      "-",
      label,
      old,
      ` -> ${JSON.stringify(now) ?? "(known after apply)"}${suffix}`,
    );
    return [`~${first?.slice(1)}`, ...rest];
  }
  const [open, close] = Array.isArray(old) ? "[]" : "{}";
  const children = Array.isArray(old)
    ? old.flatMap((element, index) => diff("", element, now[index], ","))
    : members(old, now);
  return [`~ ${label}${open}`, ...indented(children), `  ${close}${suffix}`];
}

/** @type {(old: Record<string, unknown>, now: Record<string, unknown>) => string[]} */
function members(old, now) {
  const changed = Object.keys(old).filter((key) => JSON.stringify(old[key]) !== JSON.stringify(now[key]));
  const hidden = Object.keys(old).length - changed.length;
  const lines = changed.sort().flatMap((key) => diff(labelOf(key, old), old[key], now[key]));
  return hidden === 0 ? lines : [...lines, `  # (${hidden} unchanged attributes hidden)`];
}

/** @param {string} json A plan that replaces all of its resources. */
export function asPlanText(json) {
  const changes = JSON.parse(json).resource_changes;
  const lines = ["Terraform will perform the following actions:\n"];
  for (const { address, type, name, change } of changes) {
    const body = members(change.before, change.after).map((line) => `      ${line}`);
    lines.push(`  # ${address} must be replaced`, `-/+ resource "${type}" "${name}" {`, ...body, "    }\n");
  }
  return `${lines.join("\n")}\nPlan: ${changes.length} to add, 0 to change, ${changes.length} to destroy.\n`;
}

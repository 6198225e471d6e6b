// @ts-check
// Exits if the runner's Node is too old. An entry point imports this first, and the rest with `import()`: Node links all
// static imports before it runs any, and would fail there with code 1, which means a failed gate.

/**
 * The releases that added `http.setGlobalProxyFromEnv`.
 * @type {Record<number, number>}
 */
const OLDEST_MINOR = { 24: 14, 25: 4 };

const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
if (major < 24 || minor < (OLDEST_MINOR[major] ?? 0)) {
  console.error(
    `error: Node ${process.versions.node} is too old for whyreplace. Set up Node 26, or at least 24.14, before this step.`,
  );
  process.exit(2);
}

// Reads a WebAssembly module from a file, on the platforms that can do so synchronously.

/** Returns a module's bytes, or undefined if they cannot be read here. */
export type ModuleLoader = () => Uint8Array<ArrayBuffer> | undefined;

interface NodeModules {
  "node:fs": typeof import("node:fs");
  "node:module": typeof import("node:module");
}

/** Returns a built-in module if the platform has it. An `import` would fail in browser bundles. */
function nodeModule<Name extends keyof NodeModules>(name: Name): NodeModules[Name] | undefined {
  const platform = globalThis.process as { getBuiltinModule?(name: Name): NodeModules[Name] } | undefined;
  return platform?.getBuiltinModule?.(name);
}

/** Node's `fetch` does not support file URLs. */
export function readFileUrl(source: string | object): Uint8Array<ArrayBuffer> | undefined {
  if (!(source instanceof URL) || source.protocol !== "file:") return undefined;
  return nodeModule("node:fs")?.readFileSync(source);
}

/** Reads a file of the package. Browsers and bundles have none, and there even `url` can throw. */
export function packageFile(url: () => URL): Uint8Array<ArrayBuffer> | undefined {
  try {
    return readFileUrl(url());
  } catch {
    return undefined;
  }
}

/** Reads an export of the installed package, for frameworks that run a Worker's bundle in Node.js. */
export function installedFile(specifier: string): Uint8Array<ArrayBuffer> | undefined {
  try {
    const file = nodeModule("node:module")
      ?.createRequire(import.meta.url)
      .resolve(specifier);
    return file === undefined ? undefined : nodeModule("node:fs")?.readFileSync(file);
  } catch {
    return undefined;
  }
}

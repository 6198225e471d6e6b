// The browser that the tests drive: one that is installed, never one downloaded by a test tool.

import { existsSync } from "node:fs";
import { join } from "node:path";
import * as debian from "../build/debian.mjs";

const { env } = process;

const PATHS = {
  linux: [
    // Draws no window around a page: tests take half the time.
    "/usr/bin/chromium-headless-shell",
    "/usr/bin/chromium",
    "/usr/bin/chromium-browser",
    "/usr/bin/google-chrome",
    "/usr/bin/google-chrome-stable",
    "/opt/google/chrome/chrome",
    "/usr/bin/microsoft-edge",
    "/usr/bin/microsoft-edge-stable",
    "/snap/bin/chromium",
  ],
  darwin: [
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    "/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge",
  ],
  win32: [env.ProgramFiles, env["ProgramFiles(x86)"], env.LocalAppData]
    .filter(Boolean)
    .flatMap((folder) => [
      join(folder, "Google/Chrome/Application/chrome.exe"),
      join(folder, "Chromium/Application/chrome.exe"),
      join(folder, "Microsoft/Edge/Application/msedge.exe"),
    ]),
};

export const BROWSER_HELP = `Install Chrome, Chromium or Edge (on Debian: sudo apt-get install chromium-headless-shell).
Without root, unpack one in any folder, and set CHROME_PATH to its executable.`;

/** The path of an installed Chrome, Chromium or Edge; throws with what to do when there is none. */
export function browserPath() {
  const path = installedBrowser();
  if (path === undefined) throw new Error(`No browser was found.\n${BROWSER_HELP}`);
  return path;
}

/**
 * Installs a browser if there is none and this user can. Most tests need none, so a failure is only reported.
 * @param {(line: string) => void} say
 */
export function tryToInstallBrowser(say) {
  if (installedBrowser() || !debian.canInstall()) return;

  say("Debian package chromium-headless-shell: the browser that the page's tests drive");
  try {
    debian.install(["chromium-headless-shell"]);
  } catch (error) {
    say(String(error));
  }
}

/** @returns {string | undefined} */
export function installedBrowser() {
  const { CHROME_PATH } = env;
  if (CHROME_PATH) {
    if (!existsSync(CHROME_PATH)) throw new Error(`CHROME_PATH names ${CHROME_PATH}, which does not exist.`);
    return CHROME_PATH;
  }
  return (PATHS[process.platform] ?? []).find((path) => existsSync(path));
}

import { textBlob } from "../report/export.js";
import type { Context } from "./context.js";

const COPY_BLOCKED = "The browser blocked copying. Select the text and copy it manually.";

export const copyWithToast = async (context: Context, text: string): Promise<void> =>
  context.announcer.toast(await copy(context, textBlob(text), "Copied"));

/** Returns the status to show. Accepts a promise, because browsers allow writing only right after a user gesture. */
export async function copy(context: Context, text: Blob | Promise<Blob>, success: string): Promise<string> {
  // Avoids an unhandled rejection before the browser reads the promise.
  Promise.resolve(text).catch(() => undefined);
  try {
    await navigator.clipboard.write([new ClipboardItem({ "text/plain": text })]);
    return success;
  } catch {
    return copyBySelection(context, await (await text).text()) ? success : COPY_BLOCKED;
  }
}

/** The fallback for pages without access to the Clipboard API. */
function copyBySelection({ host, navigation: { focused } }: Context, value: string): boolean {
  const area = Object.assign(document.createElement("textarea"), { className: "visually-hidden", value });
  (host.renderRoot.querySelector("dialog[open]") ?? host.renderRoot).append(area);
  area.select();
  area.focus();
  const isCopied = document.execCommand("copy");
  area.remove();
  if (focused instanceof HTMLElement) focused.focus();
  return isCopied;
}

export function download(blob: Blob, name: string): void {
  const href = URL.createObjectURL(blob);
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

// Adds a copy button to each code block.

const FEEDBACK_MS = 2000;

for (const block of document.querySelectorAll<HTMLElement>(".code > pre")) {
  const button = Object.assign(document.createElement("button"), {
    className: "copy",
    textContent: "Copy",
    ariaLive: "polite",
  });
  button.addEventListener("click", async () => {
    button.textContent = await copy(block);
    setTimeout(() => button.replaceChildren("Copy"), FEEDBACK_MS);
  });
  block.after(button);
}

/** If the text is a console block, returns only its commands, with their continuation lines. */
function withoutOutput(text: string): string {
  if (!text.startsWith("$ ")) return text;
  return [...text.matchAll(/^\$ ((?:.*\\\n)*.*)/gm)].map(([, command]) => command).join("\n");
}

/** Returns the button's new label. The clipboard is unavailable on plain HTTP. */
async function copy(block: HTMLElement): Promise<string> {
  try {
    await navigator.clipboard.writeText(withoutOutput(block.textContent).trimEnd());
    return "Copied";
  } catch {
    getSelection()?.selectAllChildren(block);
    return "Selected";
  }
}

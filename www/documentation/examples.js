// Starts the element when the first example nears the viewport. Its input is in its slots, and a plan also has a field above it.

const examples = document.querySelectorAll(".example");

const near = new IntersectionObserver(
  async (entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
    near.disconnect();
    examples.forEach(bind);
    await import("./element.js");
  },
  { rootMargin: "400px" },
);
for (const example of examples) near.observe(example);

// A link to a section scrolls before the examples above it have grown. Scroll again, until the reader takes over.
const [visit] = performance.getEntriesByType("navigation");
const target = document.getElementById(location.hash.slice(1));
const growth = new ResizeObserver(() => target?.scrollIntoView());
if (visit?.type === "navigate") for (const example of examples) growth.observe(example);
for (const type of ["wheel", "pointerdown", "keydown"]) addEventListener(type, () => growth.disconnect());

function bind(example) {
  const element = example.querySelector("why-replace");
  const updateOutputs = example.querySelector("[slot=returned]")?.textContent;
  if (updateOutputs !== undefined) element.options = { updateOutputs };
  const field = example.querySelector("textarea");
  if (field === null) return;
  field.placeholder = "Paste a plan, such as the output of terraform plan or pulumi preview --diff";
  // The element has its own Reset button for two documents.
  const reset = Object.assign(document.createElement("button"), { textContent: "Reset", hidden: true });
  const show = () => {
    element.plan = field.value;
    reset.hidden = field.value === field.defaultValue;
  };
  reset.addEventListener("click", () => {
    field.value = field.defaultValue;
    field.focus();
    show();
  });
  field.addEventListener("input", show);
  element.before(reset);
  // The slot has the first text, and the reader may have edited it by now.
  if (field.value !== field.defaultValue) show();
}

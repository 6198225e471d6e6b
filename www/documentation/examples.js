// Starts the element when the first example nears the viewport. Two documents are in its slots; a plan has a field above it.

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

function bind(example) {
  const element = example.querySelector("why-replace");
  const updateOutputs = example.querySelector("[slot=returned]")?.textContent;
  if (updateOutputs !== undefined) element.options = { updateOutputs };
  const field = example.querySelector("textarea");
  if (field === null) return;
  // The element has its own Reset button for two documents.
  const reset = Object.assign(document.createElement("button"), { textContent: "Reset" });
  const show = () => {
    element.plan = field.value;
    reset.hidden = field.value === field.defaultValue;
    // The reader may edit the plan before the element has read the report of the original.
    if (!reset.hidden) element.querySelector("[slot=precomputed]")?.remove();
  };
  reset.addEventListener("click", () => {
    field.value = field.defaultValue;
    field.focus();
    show();
  });
  field.addEventListener("input", show);
  element.before(reset);
  show();
}

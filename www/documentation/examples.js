// Loads the element when the first example nears the viewport. Two documents are in its slots; a plan has a field above it.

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
  element.plan = field.value;
  field.addEventListener("input", () => (element.plan = field.value));
}

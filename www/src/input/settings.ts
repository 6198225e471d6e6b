import { html, type TemplateResult } from "lit";

/** A field with its name, and what it means below. */
export function setting(id: string, label: string, means: string, field: TemplateResult): TemplateResult {
  return html`<div class="setting">
    <label for=${id}>${label}</label>
    ${field}
    <p id="${id}-means">${means}</p>
  </div>`;
}

export function choice<Name extends string>(
  id: string,
  label: string,
  names: Record<Name, { name: string; means: string }>,
  chosen: Name,
  changed: (name: Name) => void,
): TemplateResult {
  const options = Object.entries(names) as [Name, { name: string; means: string }][];
  return setting(
    id,
    label,
    names[chosen].means,
    html`<select
      id=${id}
      aria-describedby="${id}-means"
      @change=${(event: Event) => changed((event.target as HTMLSelectElement).value as Name)}
    >
      ${options.map(
        ([value, { name }]) => html`<option value=${value} .selected=${value === chosen}>${name}</option>`,
      )}
    </select>`,
  );
}

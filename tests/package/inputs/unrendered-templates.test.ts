// An unrendered template is refused. Its error keeps the parser's message, and has the guess as a note.

import { expect, test } from "vitest";
import { compare } from "whyreplace";

const TEMPLATE_NOTE = expect.stringMatching(/unrendered template.*helm template/);

const errorOf = (text: string) =>
  compare(text, "{}").diagnostics.find(({ severity }) => severity === "error");

test.each([
  ["a leading directive", "{{- if .Values.enabled }}\nkind: Service\n{{- end }}\n"],
  ["a nested directive", "labels:\n  {{- toYaml .Values.labels | nindent 2 }}\nkind: Service\n"],
  ["a directive that looks like a key", "kind: Service\n{{ if .Values.port }}\nport: 80\n{{ end }}\n"],
  ["a value", "kind: Service\r\nname: {{ .Values.name }}\r\n"],
  ["quotes in a quoted value", 'kind: Service\nname: "{{ include "name" . }}"\n'],
  ["a placeholder in JSON", '{\n  "note": "a \\" b", "port": {{PORT}}\n}\n'],
])("%s", (_, text) => {
  expect(errorOf(text)?.notes).toContainEqual(TEMPLATE_NOTE);
  expect(errorOf(text)?.message).not.toContain("template");
});

test.each([
  ["an unquoted colon", "summary: Alert: pod {{ $labels.pod }} is down\n"],
  ["a tab", "env:\n\tname: a-{{ vars.A }}\n"],
  ["a misindented key", "rule:\n  text: |\n    {{ end }}\n unit: s\n"],
])("%s beside braces has the same message as without them", (_, text) => {
  const plain = errorOf(text.replace(/[{}]/g, "x"));
  expect(errorOf(text)).toMatchObject({ code: plain?.code, message: plain?.message });
});

test.each([
  ["a string", '{"legend": "{{pod}}" "unit": "{{unit}}"}'],
  ["a single-quoted string", "kind: Panel\nlegend: '{{pod}}' extra\n"],
  ["a comment", 'kind: Panel\nunit: "s" extra # was {{ .Values.unit }}\n'],
  ["a stray brace", '{"panel": {{"unit": "s"}}'],
])("braces in %s leave the syntax error as it is", (_, text) => {
  expect(errorOf(text)).toMatchObject({ notes: expect.not.arrayContaining([TEMPLATE_NOTE]) });
});

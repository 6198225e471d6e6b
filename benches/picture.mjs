// Speeds as bars, for the documentation.

import { writeFileSync } from "node:fs";

const BAR = 12;
const GAP = 16;
const LEFT = 360;
const WIDTH = 900;
const COLORS = ["#6d4aff", "#9aa3ad", "#d0d5da"];

/** Draws rows of `{ what, [name]: MB/s }`. */
export function draw(rows) {
  const names = Object.keys(rows[0]).slice(1);
  const fastest = Math.max(...rows.flatMap((row) => names.map((name) => row[name] || 0)));
  const height = names.length * BAR + GAP;
  const bars = rows.flatMap((row, index) => {
    const top = 40 + index * height;
    const of = (name, place) => {
      if (Number.isNaN(row[name])) return [];
      const length = ((WIDTH - LEFT - 60) * row[name]) / fastest;
      const y = top + place * BAR;
      return [
        `<rect x="${LEFT}" y="${y}" width="${length.toFixed(1)}" height="${BAR - 2}" fill="${COLORS[place]}"/>`,
        `<text x="${(LEFT + length + 5).toFixed(1)}" y="${y + 9}" font-size="9">${row[name].toFixed(0)}</text>`,
      ];
    };
    const label = `<text x="${LEFT - 10}" y="${top + 22}" text-anchor="end">${row.what}</text>`;
    return [label, ...names.flatMap(of)];
  });
  const legend = names.map(
    (name, place) =>
      `<rect x="${LEFT + place * 170}" y="12" width="10" height="10" fill="${COLORS[place]}"/>` +
      `<text x="${LEFT + 15 + place * 170}" y="21">${name}</text>`,
  );
  const size = `width="${WIDTH}" height="${40 + rows.length * height}"`;
  const svg = [
    `<svg xmlns="http://www.w3.org/2000/svg" ${size} font-family="system-ui, sans-serif" font-size="12">`,
    "<title>From JSON text to what differs, in MB/s</title>",
    '<rect width="100%" height="100%" fill="#fff"/>',
    ...[...legend, ...bars],
    "</svg>",
  ];
  writeFileSync(new URL("../docs/speed.svg", import.meta.url), `${svg.join("\n")}\n`);
}

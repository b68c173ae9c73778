/** A table of runs side by side, as one HTML file. It has no script and loads nothing, so mail and CI servers show it. */
import { markupOf } from "../../text/escape.ts";
import type { Cell, Row } from "./rows.ts";
import type { SideBySide } from "./table.ts";

const style = `
:root { --text: #151a22; --quiet: #5d6775; --line: #d8dde5; --failure: #b3121c; --anomaly: #9a5c03; --same: #aab2bf; }
@media screen and (prefers-color-scheme: dark) {
  :root { --text: #e7ecf3; --quiet: #8f9bab; --line: #28313d; --failure: #ff6462; --anomaly: #f3ac0c; --same: #566173; }
}
body { max-width: 80em; margin: 0 auto; padding: 1.5em 2em; color: var(--text); font: 15px/1.4 Inter, system-ui, sans-serif; }
h1 { margin: 0; font-size: 1.6em; }
p, small, [scope="row"], td { color: var(--quiet); font-weight: 400; }
p, small { display: block; margin: 0.4em 0; }
.warning { padding: 0.5em 0.8em; border: 1px solid var(--anomaly); border-radius: 4px; color: var(--text); }
table { width: 100%; margin: 1.5em 0; border-collapse: collapse; font-variant-numeric: tabular-nums; }
th, td { padding: 0.25em 0; text-align: left; }
thead th { padding: 0 0 0.6em 1.5em; vertical-align: top; }
tbody { border-top: 1px solid var(--line); break-inside: avoid; }
tbody tr:first-child > * { padding-top: 0.6em; }
tbody tr:last-child > * { padding-bottom: 0.6em; }
[scope="row"] { padding-left: 1em; }
td div { display: grid; grid-template-columns: minmax(8.5em, max-content) 5em; gap: 0.6em; align-items: center; text-align: right; }
b { color: var(--text); font-weight: 600; }
svg { width: 100%; height: 0.85em; fill: var(--quiet); }
.failure svg { fill: var(--failure); }
.anomaly svg { fill: var(--anomaly); }
.same svg { fill: var(--same); }
`;

/** A figure above zero always has a visible bar. */
export const barWidth = (share: number): string =>
  `${share === 0 ? 0 : Math.max(1, Math.round(100 * share))}%`;

function cellOf({ text, bar }: Cell): string {
  if (bar === null) return `<td><div>${markupOf(text)}</div></td>`;
  const bars = `<rect width="${barWidth(bar.high)}" height="100%" rx="2" opacity="0.4"/><rect width="${barWidth(bar.low)}" height="100%" rx="2"/>`;
  return `<td><div><b>${markupOf(text)}</b><svg aria-hidden="true">${bars}</svg></div></td>`;
}

const rowOf = ({ label, tone, cells }: Row): string =>
  `<tr class="${tone}"><th scope="row">${markupOf(label)}</th>${cells.map(cellOf).join("")}</tr>\n`;

export function sideBySidePage({
  headline,
  warning,
  conditions,
  columns,
  sections,
  notes,
}: SideBySide): string {
  const heads = columns.map(
    ({ title, about }) => `<th scope="col">${markupOf(title)}<small>${markupOf(about)}</small></th>`,
  );
  const bodies = sections.map(
    ({ title, rows }) =>
      `<tbody>\n<tr><th scope="rowgroup" colspan="${columns.length + 1}">${markupOf(title)}</th></tr>\n${rows.map(rowOf).join("")}</tbody>`,
  );
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="generator" content="Lightcone report">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${markupOf(headline)} · Lightcone</title>
<style>${style}</style>
<main>
<h1>${markupOf(headline)}</h1>
${warning === null ? "" : `<p class="warning">${markupOf(warning)}</p>\n`}<p>${markupOf(conditions)}</p>
<table>
<thead><tr><td></td>${heads.join("")}</tr></thead>
${bodies.join("\n")}
</table>
${notes.map((note) => `<p>${markupOf(note)}</p>`).join("\n")}
</main>
</html>
`;
}

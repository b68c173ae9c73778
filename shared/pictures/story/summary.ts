/** Says how a story ends, or all that happens in it, for people who cannot see its picture. */
import { listed } from "../../text/listed.ts";
import { bandText, hasWordBands } from "./lanes.ts";
import type { Lane } from "./picture/rows.ts";
import type { Story } from "./types.ts";

export function summaryOf({ key, keys, look, bands, faults, breaches, marks, nameOf }: Story): string {
  const failed = [...new Set(marks.filter(({ kind }) => kind === "failure").map(({ node }) => nameOf(node)))];
  const held = bands
    .filter(({ to }) => to === null)
    .map(
      ({ node, values }) => `${node}${hasWordBands(look) ? ":" : " holds"} ${listed(values.map(bandText))}`,
    );
  const lasting = faults
    .filter(({ kind, to }) => kind !== "gap" && to === null)
    .map((fault) =>
      !("node" in fault) || fault.kind === "link" ? fault.text : `${fault.node} ${fault.text}`,
    );
  return [
    ...(held.length === 0
      ? []
      : [
          `${look.bands === "copies" && keys === undefined ? `Of ${key ?? "the key"}` : "At the end"}, ${listed(held)}.`,
        ]),
    ...breaches.map(({ title }) => `${title}.`),
    ...(lasting.length === 0 ? [] : [`Faults: ${listed(lasting)}.`]),
    ...faults.flatMap((fault) => (fault.kind === "gap" ? `A part of ${fault.node} is ${fault.text}.` : [])),
    ...(failed.length === 0 ? [] : [`Failures at ${listed(failed)}.`]),
  ].join(" ");
}

/** All words of a short story, from left to right. */
export function descriptionOf({ marks, bars, faults, breaches }: Story, lanes: readonly Lane[]): string {
  const parts = [
    ...marks.flatMap(({ x, node, label }) => (label === null ? [] : [{ x, text: `${node}: ${label}` }])),
    ...bars.map(({ to, from, client, text }) => ({ x: to ?? from, text: `${client}: ${text}` })),
    ...faults.map((fault) => ({
      x: fault.from,
      text: "node" in fault ? `${fault.node}: ${fault.text}` : fault.text,
    })),
  ];
  return [
    `A diagram with the lanes ${lanes.map(({ name }) => name).join(", ")}`,
    ...parts.sort((a, b) => a.x - b.x).map(({ text }) => text),
    ...breaches.map(({ title }) => title),
  ].join(". ");
}

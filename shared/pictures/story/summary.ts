/** Says how a story ends, for people who cannot see its picture. */
import { listed } from "../../text/listed.ts";
import { hasWordBands } from "./lanes.ts";
import type { Story } from "./types.ts";

export function summaryOf({ key, look, bands, faults, breaches, marks, nameOf }: Story): string {
  const failed = [...new Set(marks.filter(({ kind }) => kind === "failure").map(({ node }) => nameOf(node)))];
  const held = bands
    .filter(({ to }) => to === null)
    .map(
      ({ node, values }) =>
        `${node}${hasWordBands(look) ? ":" : " holds"} ${listed(values.map(({ text }) => text))}`,
    );
  const lasting = faults
    .filter(({ kind, to }) => kind !== "gap" && to === null)
    .map((fault) =>
      fault.kind === "partition" || fault.kind === "link" ? fault.text : `${fault.node} ${fault.text}`,
    );
  return [
    ...(held.length === 0
      ? []
      : [`${look.bands === "copies" ? `Of ${key ?? "the key"}` : "At the end"}, ${listed(held)}.`]),
    ...breaches.map(({ title }) => `${title}.`),
    ...(lasting.length === 0 ? [] : [`Faults: ${listed(lasting)}.`]),
    ...faults.flatMap((fault) => (fault.kind === "gap" ? `A part of ${fault.node} is ${fault.text}.` : [])),
    ...(failed.length === 0 ? [] : [`Failures at ${listed(failed)}.`]),
  ].join(" ");
}

/** What a lab of real servers prints for the user's own client. */
import type { LabState } from "../../shared/contract/contract.ts";
import { aligned } from "../../shared/text/layout.ts";

/** A table of the addresses for the user's own client. Empty for the other kinds. */
export function describeAddresses({ system }: LabState): string[] {
  const nodes = Object.entries(system?.nodes ?? {});
  // The nodes of an included system have other ports.
  const ports = [...new Set(nodes.flatMap(([, { addresses }]) => Object.keys(addresses)))];
  if (system === undefined || ports.length === 0) return [];
  const rows = nodes.map(([node, { addresses }]) => [
    node,
    ...ports.map((port) => addresses[port]?.advertise ?? addresses[port]?.listen ?? ""),
  ]);
  const location =
    system.clientsAt === null
      ? "No partition affects your client, unless --clients-at places it at a node."
      : `It is located at ${system.clientsAt}.`;
  return [
    `Your own client can use these addresses. ${location}`,
    ...aligned([["node", ...ports], ...rows]),
    ...system.logins.map(({ node, command }) => `To log in to ${node}: ${command}`),
  ];
}

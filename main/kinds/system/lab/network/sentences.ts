/** What the network of real servers says when it cannot do its job. */
import type { System } from "../../../../../shared/kinds/system/schema.ts";

export function bypass(from: string, to: string, port: string, given: System["ports"][string]): string {
  const fact = `${from} talks to ${to} past the lab, on the port "${port}", so no link fault reaches that traffic.`;
  if (given["between-nodes"] === undefined || given["between-nodes"] === "udp") {
    const value = given["between-nodes"] === undefined ? "tcp" : "both";
    return `${fact} Give that port "between-nodes: ${value}" in the system file, and make the server advertise {${port}.advertise}.`;
  }
  const setting = given.setting ?? "the server's setting for its advertised address";
  const part = /port$/iu.test(setting) ? ".port" : "";
  return `${fact} Set ${setting} to {${port}.advertise${part}} in the system file, and give other nodes only that address.`;
}

export const unknownSender = (to: string, port: string): string =>
  `An unknown sender has reached the port "${port}" of ${to}: it closed its socket before the lab could find its process. Such traffic is stopped while any link into ${to} is cut. A sender that waits for a reply is found.`;

export const noLookUp = (node: string | null, reason: string): string =>
  `The lab cannot tell which connections ${node === null ? "belong to which node" : `are those of ${node}`}: ${reason}. Such traffic is stopped while any link into its receiver is cut. Run the servers as the lab's own user, and without file capabilities or setuid.`;

export const tooManyConnections = (to: string, port: string, count: number): string =>
  `The lab has reset a new connection to the port "${port}" of ${to}, because it has no room for more: its limit is ${count} connections. Make the servers and clients reuse or close theirs.`;

/**
 * Two processes with the name of one node: how to tell them apart, and what a starting process does about it.
 */
import { randomBytes } from "node:crypto";
import type { NodeId, TimeMs } from "../../../shared/ids.ts";
import { type HandshakeError, refusalKindOf } from "./handshake.ts";
import { Outgoing, type OutgoingOwner } from "./outgoing.ts";

export class NamesakeError extends Error {
  constructor(node: NodeId, address: string) {
    super(
      `Another process runs as ${node} at ${address}, so this one ends; give it a --node-id of its own, or stop the other one first.`,
    );
    this.name = "NamesakeError";
  }
}

const timeDigits = 12;

/** A name for one process among all with its node's name. It sorts by the time of the start. */
export const newInstance = (now: TimeMs) =>
  `${Math.floor(now).toString(16).padStart(timeDigits, "0")}-${randomBytes(8).toString("hex")}`;

/** Whether the process that answered was started before `mine`. */
export const isOlder = ({ instance }: HandshakeError, mine: string): boolean =>
  instance !== undefined && instance < mine;

/**
 * Called at a start, before the node serves. Rejects with NamesakeError when a process of this name answers at the
 * address of the node's last life.
 */
export async function assertAlone(
  { identity: me, secret, tls }: Pick<OutgoingOwner, "identity" | "secret" | "tls">,
  last: string | null,
): Promise<void> {
  if (last === null || last === me.address) return;
  const { promise, resolve } = Promise.withResolvers<boolean>();
  const connection = new Outgoing(last, {
    identity: me,
    secret,
    tls,
    connected: () => resolve(false),
    failed: () => undefined,
    unreachable: () => resolve(false),
    refused: (_, error) => resolve(refusalKindOf(error) === "same-name"),
    wrote: () => undefined,
  });
  connection.dial();
  const isThere = await promise;
  connection.close();
  if (isThere) throw new NamesakeError(me.node, last);
}

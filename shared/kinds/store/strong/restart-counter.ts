/**
 * Counts the starts of each member, so that a member on an old copy of its disk finds out.
 *
 * Such a member may have forgotten a vote or an entry, and must take a new name. But that deletes its log, so it needs
 * proof: another node has seen this very member in a later start than its present one. The gossip incarnation is not a
 * proof, because a start on a wrong folder raises it too, under another member's name.
 */
import type { MemberId } from "../raft/types.ts";
import type { NodeId } from "../../../ids.ts";
import type { Hello, Start } from "./types.ts";

export class RestartCounter {
  /** How often this node's member was started again. It is durable before any message with it leaves. */
  restarts = 0;
  /** The latest known start of each member. */
  readonly #latest = new Map<MemberId, Start>();
  /** The same for the member that each node named last. */
  readonly #ofNode = new Map<NodeId, Start>();

  /** The fields of a hello from `member` to the node `to`. */
  helloFields(member: MemberId, to: NodeId): Pick<Hello, "start" | "seen"> {
    const seen = this.#ofNode.get(to);
    return { start: { member, restarts: this.restarts }, ...(seen && { seen }) };
  }

  receiveHello(from: NodeId, { start }: Hello): void {
    if (start === undefined) return;
    if (start.restarts > (this.#latest.get(start.member)?.restarts ?? -1))
      this.#latest.set(start.member, start);
    this.#ofNode.set(from, this.#latest.get(start.member)!);
  }

  /** True when the sender has seen `member` after more restarts than this disk knows of. */
  provesOldDisk({ seen }: Hello, member: MemberId | null): boolean {
    return seen?.member === member && seen.restarts > this.restarts;
  }
}

/**
 * Marks the heartbeats that matter to clients: those that confirm a read, and the first to announce a commit. All others
 * only say that the leader is alive, so the trace treats them like gossip. Raft itself never reads the mark.
 */
import type { MemberId } from "../raft/types.ts";
import type { GroupBody } from "./types.ts";

export type Marked<Message> = Message & { readonly purpose?: "read" | "commit" };

export class HeartbeatPurposes {
  readonly #sentCommits = new Map<MemberId, number>();
  #isAnsweringRead = false;

  received(body: Marked<GroupBody>): void {
    this.#isAnsweringRead = body.purpose === "read";
  }

  /** Takes every message that leaves. `hasReads`: reads wait for this leader's confirmation. */
  marked(to: MemberId, body: Marked<GroupBody>, hasReads: boolean): Marked<GroupBody> {
    if (body.kind === "HEARTBEAT_ACK" && this.#isAnsweringRead) return { ...body, purpose: "read" };
    if (!("commit" in body)) return body;
    const isNews = body.commit !== this.#sentCommits.get(to);
    this.#sentCommits.set(to, body.commit);
    if (body.kind !== "HEARTBEAT" || !(hasReads || isNews)) return body;
    return { ...body, purpose: hasReads ? "read" : "commit" };
  }
}

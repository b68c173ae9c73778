/** One node of a joined cluster, over all its connections and lives. */
import { LabError } from "../../../shared/contract/errors.ts";
import type { CausalMerge } from "../../../shared/lab/joined/causal-merge.ts";
import { duration } from "../../../shared/text/time.ts";
import type { NodeClient } from "../../http/node-client.ts";
import { now } from "../../time.ts";
import type { LabToNode } from "../../worker/control.ts";
import type { FinderListener, NodeLine } from "../backend.ts";
import type { Closing, JoinedMessage, NodeConnection } from "./connection.ts";
import { storesOf } from "./meeting.ts";

/** A node keeps its events for a lab that returns. So the receipts of its messages wait this long for a new connection. */
const returnMs = 2_000;
/** Hosts with NTP agree much better than this. */
const farOffMs = 1_000;

export interface NodeSurroundings {
  readonly merge: CausalMerge;
  readonly listener: FinderListener;
  /** The node has told of other members, rights or obstacles. */
  readonly onStanding: () => void;
}

export class JoinedNode {
  readonly id: string;
  /** Null while the lab has none. */
  connection: NodeConnection | null = null;
  /** The address at which it answered last; null if it never has. */
  client: NodeClient | null = null;
  /** False until an attempt to reach it has ended. */
  wasTried = false;
  /** False once it has left. */
  isMember = true;
  readonly #around: NodeSurroundings;
  /** The last event that has arrived, or has been skipped. */
  #last: { life: number; seq: number } | null = null;
  /** The first events are missing only because the recording begins. */
  #isAtBeginning = false;
  #lostAt: number | null = null;
  #isFarOff = false;
  /** What waits for the answers to fences, in their order. */
  #fences: (() => void)[] = [];
  #freezing: PromiseWithResolvers<void> | null = null;

  constructor(id: string, around: NodeSurroundings) {
    this.id = id;
    this.#around = around;
  }

  /** `isAtBeginning`: the lab has just joined the cluster. */
  connect(connection: NodeConnection, client: NodeClient, isAtBeginning: boolean): void {
    const { merge, listener } = this.#around;
    const { hello } = connection;
    if (this.#last?.life !== hello.life) {
      this.#isAtBeginning = isAtBeginning && this.#last === null;
      if (!this.#isAtBeginning) merge.skip(this.id, null);
      this.#last = { life: hello.life, seq: 0 };
    }
    [this.connection, this.client, this.wasTried, this.#lostAt] = [connection, client, true, null];
    const life = merge.open(this.id, hello.life);
    connection.listen(this.#last.seq, {
      onMessage: (message) => this.#receive(connection, message),
      onClose: (closing) => this.#closed(closing),
    });
    const [line, clockOffsetMs] = [this.#lineOf(connection), () => connection.clockOffset.ms];
    listener.onConnected(this.id, {
      line,
      address: client.address,
      life,
      zone: hello.zone,
      clockOffsetMs,
      ...storesOf(hello),
    });
    this.#checkClock(connection);
  }

  /** Call it often. `isAwaited`: a receipt waits for a send of this node. */
  tend(isAwaited: boolean): void {
    const { connection } = this;
    if (connection === null) {
      if (this.#lostAt !== null && now() - this.#lostAt >= returnMs) this.#around.merge.close(this.id);
      return;
    }
    this.#checkClock(connection);
    if (isAwaited && this.#fences.length === 0) this.#fence(connection, () => undefined);
  }

  close(): void {
    this.connection?.close();
    this.#freezing?.resolve();
  }

  #lineOf(connection: NodeConnection): NodeLine {
    const send = (message: LabToNode) => {
      if (message.kind === "fence")
        this.#fence(connection, () => this.#around.listener.onMessage(this.id, message));
      else if (message.kind !== "stop" && message.kind !== "evict" && message.kind !== "hand")
        connection.send(message);
    };
    return {
      send,
      freeze: () => {
        this.#freezing = Promise.withResolvers();
        send({ kind: "freeze" });
        return this.#freezing.promise;
      },
      thaw: async () => send({ kind: "thaw" }),
    };
  }

  /** Fences are answered in order, so their numbers are not needed. */
  #fence(connection: NodeConnection, done: () => void): void {
    const askedAt = now();
    this.#fences.push(() => {
      this.#around.merge.confirm(this.id, askedAt);
      this.#around.merge.release(now());
      done();
    });
    connection.send({ kind: "fence", number: 0 });
  }

  #receive(connection: NodeConnection, message: JoinedMessage): void {
    const { merge, listener, onStanding } = this.#around;
    switch (message.kind) {
      case "events":
        this.#last!.seq = message.events.at(-1)?.seq ?? this.#last!.seq;
        this.#isAtBeginning = false;
        merge.take(this.id, message.events, connection.clockOffset.ms, now());
        return merge.release(now());
      case "gap":
        this.#last!.seq = message.to;
        if (!this.#isAtBeginning) merge.skip(this.id, message.events);
        return;
      case "standing":
        return onStanding();
      case "fence":
        return this.#fences.shift()?.();
      case "frozen":
        return this.#endFreezing(null);
      case "refused":
      case "lease-ended":
        this.#endFreezing(new LabError("refused", message.message));
        return listener.onFaultsEnded(this.id, message.message);
      default:
        return listener.onMessage(this.id, message);
    }
  }

  #closed({ reason, message }: Closing): void {
    const hasEnded = reason === "ended";
    this.connection = null;
    this.#fences = [];
    this.#lostAt = now();
    if (hasEnded) this.#around.merge.close(this.id);
    this.#endFreezing(new LabError("unreachable", message));
    this.#around.listener.onUnreachable(this.id, message, hasEnded);
    this.#around.onStanding();
  }

  #endFreezing(failure: LabError | null): void {
    if (failure === null) this.#freezing?.resolve();
    else this.#freezing?.reject(failure);
    this.#freezing = null;
  }

  #checkClock({ clockOffset: { ms, errorMs } }: NodeConnection): void {
    const off = Math.abs(ms) - errorMs;
    if (off < farOffMs / 2) this.#isFarOff = false;
    if (off < farOffMs || this.#isFarOff) return;
    this.#isFarOff = true;
    const how = `${duration(Math.round(Math.abs(ms) / 1_000) * 1_000)} ${ms > 0 ? "ahead of" : "behind"}`;
    this.#around.listener.onWarning(
      `The clock of ${this.id} is ${how} the lab's: the recording uses the lab's time, but check NTP on both hosts.`,
    );
  }
}

/** The outbox of a node of the store. It adds the numbers of log entries, and turns records into mutations. */
import { emptyClock } from "../../../clock/vector-clock.ts";
import type { RequestId, TimeMs } from "../../../ids.ts";
import { Outbox, markedDefinite } from "../../../node/outbox.ts";
import type { Mutation } from "../../../node/tables/types.ts";
import type { About } from "../../../node/types.ts";
import type { OperationOutcome } from "../replication/types.ts";
import { replyDetail, sentDetail } from "./describe.ts";
import { mutationOf } from "./durable.ts";
import { responseDetail, type StepNotes } from "./step-notes.ts";
import type { DurableRecord, MessageBody, ReplicaConfig, Restored } from "./types.ts";

export class StoreOutbox extends Outbox<MessageBody> {
  /** Number of the newest log entry. */
  logIndex: number;
  readonly life: number;
  /** Present in the steps that a lab records. */
  lab: StepNotes | undefined;

  constructor(config: ReplicaConfig, { clock, logIndex }: Restored, now: TimeMs) {
    super(config, clock ?? emptyClock, now, sentDetail);
    this.logIndex = logIndex;
    this.life = config.life;
  }

  /** Answers a put, get or delete, and emits "reply". `deadline`: when the request's timeout ends. */
  reply(
    request: RequestId,
    about: About,
    outcome: OperationOutcome,
    mayOvertake = false,
    deadline = Infinity,
  ): void {
    this.local("reply", about, () => {
      const detail = markedDefinite(replyDetail(outcome), about, outcome);
      if (outcome.ok && this.lab !== undefined && about.op === "get" && outcome.result.raft === undefined)
        return { ...detail, ...responseDetail(outcome.result.state) };
      const overdueMs = Math.round((this.now - deadline) * 1_000) / 1_000;
      return outcome.ok || overdueMs < 1 ? detail : { ...detail, overdueMs };
    });
    this.answer(request, outcome, mayOvertake);
  }

  record(record: DurableRecord): void {
    this.save(mutationOf(record));
  }

  saveAll(mutations: readonly Mutation[], isClaimed = true): void {
    for (const mutation of mutations) this.save(mutation, isClaimed);
  }
}

/**
 * Chooses the scenario's client for each recorded request.
 *
 * A scenario's client has one request under way, and one causal session. A recorded client may have several of each,
 * and then becomes several: "client 2", "client 2 (2)".
 */
import type { TimeMs } from "../../ids.ts";
import { isFurtherClient } from "../../trace/clients/names.ts";
import type { Request } from "./requests.ts";
import type { Warn } from "./types.ts";

interface Caller {
  readonly name: string;
  busyUntil: TimeMs;
  /** When it got the answers that gave it a session. */
  readonly sessionTimes: TimeMs[];
}

export class Callers {
  readonly #warn: Warn;
  /** By the recorded name. Causal requests without one count as those of one client. */
  readonly #callers = new Map<string | undefined, Caller[]>();
  readonly #taken: Set<string | undefined>;
  readonly #showsNames: boolean;

  constructor(requests: readonly Request[], warn: Warn) {
    this.#warn = warn;
    this.#taken = new Set(requests.map(({ detail }) => detail.client));
    this.#showsNames = this.#taken.values().some(isFurtherClient);
  }

  /** Takes the requests in the order of time. Undefined leaves the client to the scenario. */
  nameFor(request: Request): string | undefined {
    const { op, key, at, answeredAt, reply, detail } = request;
    const { client, options = {} } = detail;
    const isCausal = options["consistency"] === "causal";
    if (!isCausal && (client === undefined || !this.#showsNames)) return undefined;
    const own = this.#callers.get(client) ?? [];
    const keeper = isCausal && options["session"] === true ? keeperAmong(own, at) : undefined;
    const free = own.filter(({ busyUntil }) => busyUntil <= at);
    const caller =
      free.find((each) => each === keeper) ??
      free.find(({ sessionTimes }) => !isCausal || sessionTimes.length === 0) ??
      this.#add(client, own);
    if (keeper !== undefined && caller !== keeper)
      this.#warn(
        `The ${op} of ${key} overlaps another request of ${keeper.name}, so it is saved without its causal session.`,
        at,
      );
    caller.busyUntil = answeredAt;
    if (isCausal && reply?.ok === true && reply.session !== false) caller.sessionTimes.push(answeredAt);
    return caller.name;
  }

  #add(client: string | undefined, own: readonly Caller[]): Caller {
    const caller = {
      name: client !== undefined && own.length === 0 ? client : this.#newName(client),
      busyUntil: 0,
      sessionTimes: [],
    };
    this.#taken.add(caller.name);
    this.#callers.set(client, [...own, caller]);
    return caller;
  }

  #newName(client: string | undefined): string {
    for (let count = 1; ; count++) {
      const name = client === undefined ? `session-${count}` : `${client} (${count + 1})`;
      if (!this.#taken.has(name)) return name;
    }
  }
}

/** A client sends back the session of its latest answer. */
function keeperAmong(callers: readonly Caller[], at: TimeMs): Caller | undefined {
  const answers = callers.flatMap((caller) => caller.sessionTimes.map((time) => ({ caller, time })));
  return answers.sort((a, b) => a.time - b.time).findLast(({ time }) => time <= at)?.caller;
}

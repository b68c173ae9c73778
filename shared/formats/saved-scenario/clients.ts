/** Turns the requests of clients and operators into steps, each with the answer that was seen. */
import type { NodeId } from "../../ids.ts";
import type { KindRecording } from "../../scenario/dialect.ts";
import type { Action } from "../../scenario/schema.ts";
import { detailOf, typed } from "../../events/typed.ts";
import type { Detail, RecordedEvent } from "../../events/event.ts";
import { answerSeen } from "./outcomes.ts";
import { type Request, sourceOf, valueOf } from "./requests.ts";
import type { TimedStep, Warn } from "./types.ts";
import { Callers } from "./callers.ts";
import { withoutAbsent } from "../../fields.ts";

const nameLengthMax = 30;

export class Clients {
  readonly #warn: Warn;
  readonly #kind: KindRecording | undefined;
  readonly #hasOptions: boolean;
  readonly #names = new Map<Request, string>();
  readonly #requests = new Map<TimedStep, Request>();
  readonly #taken = new Set<string>();
  /** By label: the last number that a name has got. */
  readonly #counts = new Map<string, number>();
  /** By key: the requests so far whose answers may have given a context. */
  readonly #givers = new Map<string, Request[]>();

  /** `hasOptions`: the session has recorded the options of its requests. */
  constructor(kind: KindRecording | undefined, hasOptions: boolean, warn: Warn) {
    this.#kind = kind;
    this.#hasOptions = hasOptions;
    this.#warn = warn;
  }

  /** Puts, gets and deletes. */
  dataSteps(requests: readonly Request[]): TimedStep[] {
    const callers = new Callers(requests, this.#warn);
    return requests.flatMap((request) => {
      const { op, node, key, at, detail, reply, answeredAt } = request;
      const error = reply?.error;
      if (error === "bad_quorum" || error === "bad_context") {
        this.#warn(`The ${op} of ${key} at ${node} was refused with ${error}, and is left out.`, at);
        return [];
      }
      if (detail.digest !== undefined)
        this.#warn(
          `The value of ${key} was too long to be recorded. The scenario uses the value's beginning and digest instead.`,
          at,
        );
      const fields = {
        ...(op === "put" && { value: valueOf(request) }),
        ...this.#options(request),
        ...withoutAbsent({ client: callers.nameFor(request) }),
      };
      if (detail.load === true) {
        const actions = [{ name: op, value: { node, key, ...fields } } as Action];
        const step = { at, actions, isLoad: true, request: { answeredAt, keys: [key] } };
        this.#requests.set(step, request);
        return step;
      }
      const as = this.#name(nameOf(request));
      const action = { name: op, value: { node, key, ...fields, ...this.#context(request), as } } as Action;
      this.#names.set(request, as);
      if (!this.#givers.has(key)) this.#givers.set(key, []);
      if (reply?.ok === true) this.#givers.get(key)!.push(request);
      const step: TimedStep = {
        at,
        actions: [action],
        request: { answeredAt, keys: [key], failure: error === undefined ? undefined : [as, error] },
        expect: answerSeen(as, reply),
      };
      this.#requests.set(step, request);
      return step;
    });
  }

  /** For a step of `dataSteps`. */
  requestOf(step: TimedStep): Request {
    return this.#requests.get(step)!;
  }

  /** Transactions, orders for Raft, and the acts of the application that the lessons use. */
  otherSteps(events: readonly RecordedEvent[]): TimedStep[] {
    const replies = new Map(
      events
        .filter(({ name }) => name === "raft-reply")
        .map((reply) => [detailOf(reply, "raft-reply").request, reply]),
    );
    return events.flatMap((event): TimedStep[] => {
      const { node, at } = event;
      const { name, detail } = typed(event);
      const act = actOf(event);
      if (act !== null) return [{ at, actions: [act] }];
      if (name === "reducer")
        this.#warn(
          `The session does not have the arguments of the reducer ${detail.reducer}: its call is left out.`,
          at,
        );
      if (name !== "raft-request" && name !== "ordered") return [];
      const { action } = detail;
      if (action === undefined) {
        this.#warn(
          `The strong request "${detailOf(event, "raft-request").text}" at ${node} is left out.`,
          at,
        );
        return [];
      }
      const { group = 0, ...options } = detail.options ?? {};
      const value = { node, ...options, ...(group !== 0 && { group }) };
      if (name === "ordered") return [{ at, actions: [{ name: action, value } as Action] }];
      const [as, reply] = [this.#name(action), replies.get(detail.request)];
      const actions = [{ name: action, value: { ...value, as } } as Action];
      const request = { answeredAt: reply?.at ?? Infinity };
      return [
        {
          at,
          actions,
          request,
          expect: answerSeen(as, reply === undefined ? null : detailOf(reply, "raft-reply")),
        },
      ];
    });
  }

  #name(label: string): string {
    let name = label;
    let count = this.#counts.get(label) ?? 1;
    while (this.#taken.has(name)) name = `${label} (${++count})`;
    this.#counts.set(label, count);
    this.#taken.add(name);
    return name;
  }

  #options(request: Request): Detail {
    if (this.#kind === undefined) return {};
    if (!this.#hasOptions) return this.#kind.optionsOf(request, null);
    const { session: _session, forward, wait, ...named } = request.detail.options ?? {};
    const options = this.#kind.optionsOf(request, named);
    for (const [name, value] of Object.entries({ forward, wait })) {
      if (value === undefined) continue;
      this.#warn(
        `A scenario has no option "${name}": the ${request.op} of ${request.key} is saved without that option.`,
        request.at,
      );
    }
    return options;
  }

  #context(request: Request): Detail {
    const { op, key, at, detail } = request;
    const { context } = detail;
    if (context === undefined) return {};
    if (context.length === 0) return { context: "blind" };
    const earlier = this.#givers.get(key)?.filter(({ answeredAt }) => answeredAt <= at) ?? [];
    const source = sourceOf(request, earlier);
    if (source !== undefined) return { context: this.#names.get(source)! };
    this.#warn(
      `The context of the ${op} of ${key} does not come from an earlier step, so the context is left out.`,
      at,
    );
    return {};
  }

  /**
   * In slow motion a person is faster than a message: a replica may answer the next request before it has the copy of
   * this write. A scenario at real speed needs a rule that holds that copy back for as long.
   */
  withLateCopies(step: TimedStep): TimedStep[] {
    const write = this.#requests.get(step);
    if (write === undefined) return [step];
    const requests = [...this.#requests.values()];
    const [first, ...others] = write.copies;
    const rules: Action[] = [];
    const ends: TimedStep[] = [];
    for (const { node, at } of others) {
      const overtakes = (other: Request) =>
        other.key === write.key &&
        other.at > write.answeredAt &&
        other.answeredAt < at &&
        other.reply?.answered?.includes(node) === true;
      if (!requests.some(overtakes)) continue;
      const name = `${this.#names.get(write)} to ${node}`.slice(-100);
      const match = { message: "REPLICATE", from: first!.node, to: node, key: write.key };
      rules.push({ name: "rule", value: { do: "hold", ...match, name } });
      ends.push({ at, actions: [{ name: "end-rule", value: name }] });
    }
    return [{ ...step, actions: [...rules, ...step.actions] }, ...ends];
  }
}

/** "write milk", "read cart", "delete cart". */
function nameOf(request: Request): string {
  const { op, key } = request;
  const value = valueOf(request).trim();
  const subject = op === "put" && value !== "" && value.length <= nameLengthMax ? value : key;
  const verb = { put: "write", get: "read", delete: "delete" }[op];
  return `${verb} ${subject.slice(0, nameLengthMax).toWellFormed()}`;
}

function actOf(event: RecordedEvent): Action | null {
  const { node, peer } = event;
  const { name, detail } = typed(event);
  switch (name) {
    case "event":
      return { name: "local", value: { node, text: detail.text ?? "" } };
    case "TELL":
      return { name: "tell", value: { node, text: detail.text ?? "", to: peer as NodeId } };
    case "broadcast":
      return { name, value: { node, text: detail.text ?? "", order: detail.order } } as Action;
    case "minted":
      return { name: "mint", value: { node } };
    default:
      return null;
  }
}

/**
 * The comparisons of Merkle trees that somebody asked for, and the periodic ones that repaired one of `keys`. A
 * scenario makes both on command, because a periodic one comes at another time in each run.
 */
export function compareSteps(events: readonly RecordedEvent[], keys: ReadonlySet<string>): TimedStep[] {
  const repairs = events.filter((event) =>
    detailOf(event, "exchange-ended", "REPAIR").keys?.some((key) => keys.has(key)),
  );
  const repairing = new Set(repairs.map(exchangeOf));
  return events
    .filter(({ name }) => name === "exchange")
    .filter((event) => detailOf(event, "exchange").reason === "command" || repairing.has(exchangeOf(event)))
    .map((event) => ({
      at: event.at,
      actions: [
        { name: "compare", value: { node: event.node, with: detailOf(event, "exchange").peer as NodeId } },
      ],
    }));
}

const exchangeOf = (event: RecordedEvent) =>
  `${event.node} ${event.life} ${detailOf(event, "exchange", "exchange-ended", "REPAIR").exchange}`;

/**
 * Finds a plain mistake of a register in one pass: an answer whose value nobody wrote, or whose every write had been
 * replaced before the operation began.
 *
 * Most wrong systems give such an answer. Three operations show it, also where a search for an order would not end.
 */
import { asSentence } from "../../text/phrases.ts";
import { blamed, did, processName } from "../describe.ts";
import { asRecorded } from "../answers/errors.ts";
import { type Pace, placeOf, shortened } from "../models/model.ts";
import { foundBy, writtenBy } from "../models/register.ts";
import type { Operation, Refutation } from "../types.ts";
import { canonical, inShort, isList, type Value } from "../value.ts";
import { type Call, sweep } from "./call.ts";
import type { Problem } from "./decide.ts";

/** The writes that have begun. Of several that could explain an answer, only the one that returns last matters. */
class Sources {
  readonly #byValue = new Map<string, Call>();
  #last: Call | undefined;
  /** The last one with another value than `#last`. */
  #lastOther: Call | undefined;

  add(call: Call, value: string): void {
    if (outlasts(call, this.#byValue.get(value))) this.#byValue.set(value, call);
    const isOther = valueOf(this.#last) !== value;
    if (outlasts(call, this.#last)) {
      if (isOther) this.#lastOther = this.#last;
      this.#last = call;
    } else if (isOther && outlasts(call, this.#lastOther)) this.#lastOther = call;
  }

  of(value: string): Call | undefined {
    return this.#byValue.get(value);
  }

  ofAnyBut(value: string): Call | undefined {
    return valueOf(this.#last) === value ? this.#lastOther : this.#last;
  }
}

const valueOf = (call: Call | undefined) => call?.action.register!.wrote;
const outlasts = (call: Call, other: Call | undefined) =>
  other === undefined || call.returned > other.returned;

/** The first such answer on the register that `object` names. */
export function staleReadIn({ calls, compiled }: Problem, object: string, pace: Pace): Refutation | null {
  const sources = new Sources();
  /** The write that began last of those that have returned, now and when each call began. */
  let newest: Call | undefined;
  const newestBefore: (Call | undefined)[] = [];
  const onInvocation = (call: Call) => {
    pace(1);
    newestBefore.push(newest);
    const { wrote } = call.action.register!;
    if (wrote !== null) sources.add(call, wrote);
  };
  return sweep(calls, onInvocation, (call, index) => {
    const { kind, found, wrote } = call.action.register!;
    if (wrote !== null && (newest === undefined || call.invoked > newest.invoked)) newest = call;
    if (found === null) return null;
    const source = kind === "mismatch" ? sources.ofAnyBut(found) : sources.of(found);
    if (source === undefined && kind !== "mismatch" && found !== compiled.initial)
      return concurrent(call.operation, sources, object) ?? unwritten(call.operation, object);
    const newer = newestBefore[index];
    if (newer === undefined || (source !== undefined && source.returned >= newer.invoked)) return null;
    return kind === "mismatch"
      ? staleMismatch(call.operation, newer.operation, object)
      : stale(call.operation, source?.operation, newer.operation, object);
  });
}

/** Long values often differ only at their ends. */
const named = (value: Value) => (value === null ? "nothing" : shortened(canonical(value)));

/** A store with siblings answers with a list of values, each of which was written. */
function concurrent(saw: Operation, sources: Sources, object: string): Refutation | null {
  const values = foundBy(saw)!;
  if (!isList(values) || values.length < 2 || values.some((each) => !sources.of(canonical(each))))
    return null;
  const found = `found ${values.length === 2 ? "two" : values.length} concurrent values`;
  return {
    ...unwritten(saw, object),
    summary: `Not linearizable: a ${asRecorded(saw).f} ${found} in ${object}, ${inShort(values)}.`,
    why: [
      asSentence(did(saw)),
      "Each of them was written, but a linearizable key holds only one value at a time.",
    ],
    blame: blamed(saw, `${found}, ${named(values)}`),
  };
}

function unwritten(saw: Operation, object: string): Refutation {
  const { f, key, id } = asRecorded(saw);
  const value = foundBy(saw)!;
  return {
    summary:
      value === null
        ? `Not linearizable: a ${f} found nothing in ${object}, which had a value from the start.`
        : `Not linearizable: a ${f} found ${inShort(value)} in ${object}, which nobody had written.`,
    proof: [saw],
    why: [
      asSentence(did(saw)),
      `No ${value === null ? "removal of the value" : `write of ${inShort(value)}`} had begun when it returned, except for any that failed.`,
    ],
    anomaly: { kind: "unexpected", key, value, saw: id },
    blame: blamed(
      saw,
      value === null
        ? `found nothing, but ${object} had a value from the start`
        : `found ${named(value)}, which nobody had written by then`,
    ),
  };
}

const after = (value: Value) => (value === null ? "it had been deleted" : `${named(value)} had been written`);

function stale(saw: Operation, source: Operation | undefined, newer: Operation, object: string): Refutation {
  const { f, key, id } = asRecorded(saw);
  const [found, value] = [foundBy(saw)!, writtenBy(newer)!];
  return {
    summary: `Not linearizable: a ${f} found ${named(found)} in ${object}, after ${after(value)}.`,
    proof: source === undefined ? [newer, saw] : [source, newer, saw],
    why: [
      ...(source === undefined ? [] : [asSentence(did(source))]),
      asSentence(`${source === undefined ? "" : "after that, "}${did(newer)}`),
      `After that, ${did(saw)}.`,
      found === null
        ? "Nothing can have removed the value in between."
        : `No ${source === undefined ? "" : "other "}write of ${inShort(found)} can have come in between.`,
    ],
    anomaly: { kind: "stale", key, value, wrote: newer.id, saw: id },
    blame: blamed(saw, `found ${named(found)}, although ${after(value)} before it began`, newer),
  };
}

function staleMismatch(saw: Operation, newer: Operation, object: string): Refutation {
  const { key, id, process } = saw;
  const value = writtenBy(newer)!;
  return {
    summary: `Not linearizable: a cas did not find ${value === null ? `${object} empty` : `${inShort(value)} in ${object}`}, after ${after(value)}.`,
    proof: [newer, saw],
    why: [
      asSentence(did(newer)),
      `After that, a cas by ${processName(process)} expected ${named(value)} and found something else (${placeOf(saw)}).`,
      "No write of another value can have come in between.",
    ],
    anomaly: { kind: "stale", key, value, wrote: newer.id, saw: id },
    blame: blamed(saw, `was refused, although ${after(value)} before it began`, newer),
  };
}

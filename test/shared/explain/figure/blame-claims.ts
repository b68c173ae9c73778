/** Reads the reason of a blame as a person would, and tests it against the history. Words that it does not know fail. */
import { expect } from "vitest";
import type { Blame, History, Operation } from "../../../../shared/checks/types.ts";
import { readsBy, writtenBy } from "./cycle-claims.ts";
import { isBefore } from "./order-claims.ts";

interface Scene {
  readonly history: History;
  readonly guilty: Operation;
  readonly against: Operation;
  readonly initial: unknown;
}

type Claim = readonly [RegExp, (scene: Scene, ...words: string[]) => boolean];

const json = (value: unknown) => (value === null ? "nothing" : JSON.stringify(value, ["a", "b"]));
const count = (output: unknown, value: string): number =>
  typeof output === "string"
    ? output.split(JSON.parse(value) as string).length - 1
    : ((output ?? []) as unknown[]).filter((each) => json(each) === value).length;
const sum = (numbers: readonly unknown[]) => numbers.reduce<number>((total, each) => total + Number(each), 0);
const begunBy = ({ history, guilty }: Scene) =>
  history.filter(({ outcome, invoked }) => outcome !== "fail" && invoked < guilty.returned);
const sumsOf = (amounts: readonly number[]) =>
  amounts.reduce((all, each) => [...all, ...all.map((total) => total + each)], [0]);
const additions = (scene: Scene) => begunBy(scene).filter(({ f }) => f === "add" || f === "inc");
const amountOf = ({ input }: Operation) => Number(input ?? 1);

const found = ({ f, input, output }: Operation) => json(f === "cas" ? (input as unknown[])[0] : output);
const wrote = ({ f, input, output }: Operation) =>
  f === "read" || f === "get" || output === false
    ? undefined
    : json(f === "cas" ? (input as unknown[])[1] : input);

const registers: Claim[] = [
  [
    /^found (.*), which (?:nobody|no successful operation) had written by then$/,
    (s, value) => found(s.guilty) === value && begunBy(s).every((each) => wrote(each) !== value),
  ],
  [
    /^found nothing, but .* had a value from the start$/,
    (s) => found(s.guilty) === "nothing" && s.initial !== undefined,
  ],
  [
    /^(?:found (.*)|was refused), although (?:(.*) had been written|it had been deleted) before it began$/,
    (s, value, newer = "nothing") =>
      isBefore(s.against, s.guilty) &&
      wrote(s.against) === newer &&
      (value === undefined
        ? s.guilty.output === false && found(s.guilty) === newer
        : found(s.guilty) === value),
  ],
  // ./order-claims.ts tests these by trying every order.
  [
    /: it fits no state that .* can have had by then$|, and no order of the operations gets past its return$/,
    () => true,
  ],
];

const collections: Claim[] = [
  [
    /^does not begin with "(\S+)", which was put before it began$/,
    (s, value) =>
      !json(s.guilty.output).startsWith(`"${value}`) &&
      s.against.f === "put" &&
      s.against.input === value &&
      isBefore(s.against, s.guilty),
  ],
  [
    /^lacks (\S+), which was acknowledged before it began$/,
    (s, value) =>
      count(s.guilty.output, value) === 0 &&
      json(s.against.input) === value &&
      s.against.f !== "remove" &&
      isBefore(s.against, s.guilty),
  ],
  [
    /^lacks (\S+), which (?:was read before it began|an earlier read had)$/,
    (s, value) =>
      count(s.guilty.output, value) === 0 &&
      count(s.against.output, value) > 0 &&
      isBefore(s.against, s.guilty),
  ],
  [
    /^has (\S+), which was removed before it began$/,
    (s, value) =>
      count(s.guilty.output, value) > 0 &&
      s.against.f === "remove" &&
      json(s.against.input) === value &&
      isBefore(s.against, s.guilty),
  ],
  [
    /^has (\S+), which nobody had added by then$/,
    (s, value) =>
      count(s.guilty.output, value) > 0 &&
      begunBy(s).every(({ f, input }) => f === "remove" || json(input) !== value),
  ],
  [
    /^has (\S+), although adding it failed$/,
    (s, value) =>
      count(s.guilty.output, value) > 0 && json(s.against.input) === value && s.against.outcome === "fail",
  ],
  [/^has (\S+) more than once$/, (s, value) => count(s.guilty.output, value) > 1],
  [
    /^has (\S+) where another read has (\S+)$/,
    ({ guilty: { output: own }, against: { output: other } }, mine, theirs) =>
      mine !== theirs &&
      Array.from(own as ArrayLike<unknown>).some((_, at) =>
        [own, other].every(
          (each, which) =>
            json(typeof each === "string" ? each.slice(at) : (each as unknown[])[at]) ===
            [mine, theirs][which],
        ),
      ),
  ],
];

const enqueuesOf = (scene: Scene, value: string) =>
  begunBy(scene).filter(({ f, input }) => f === "enqueue" && json(input) === value);

const queues: Claim[] = [
  [
    /^answered (\S+), which was enqueued once, and another dequeue got it too$/,
    (s, value) =>
      json(s.guilty.output) === value &&
      json(s.against.output) === value &&
      enqueuesOf(s, value).length === 1 &&
      count(s.initial, value) === 0,
  ],
  [
    /^(?:answered|found) (\S+), although (\S+) was enqueued earlier and nobody had taken it$/,
    (s, own, value) =>
      json(s.guilty.output) === own &&
      enqueuesOf(s, value).includes(s.against) &&
      (own === "nothing" ? [s.guilty] : enqueuesOf(s, own)).every((later) => isBefore(s.against, later)) &&
      begunBy(s).every(
        ({ f, outcome, output }) => f !== "dequeue" || (outcome === "ok" && json(output) !== value),
      ),
  ],
];

const counters: Claim[] = [
  [
    /^answered (\S+), which is not a sum of additions so far: these give from (\S+) to (\S+)$/,
    (s, answer, least, most) => {
      const sums = sumsOf(additions(s).map(amountOf));
      return (
        json(s.guilty.output) === answer &&
        !sums.includes(Number(answer)) &&
        Math.min(...sums) === Number(least) &&
        Math.max(...sums) === Number(most)
      );
    },
  ],
  [
    /^answered (\S+), but (\d+) acknowledged additions? before it makes? ([^,]+)(, and the others do not explain the difference)?$/,
    (s, answer, number, total) => {
      const { done = [], open = [] } = Object.groupBy(additions(s), (each) =>
        isBefore(each, s.guilty) ? "done" : "open",
      );
      return (
        json(s.guilty.output) === answer &&
        done.length === Number(number) &&
        sum(done.map(amountOf)) === Number(total) &&
        !sumsOf(open.map(amountOf)).includes(Number(answer) - Number(total))
      );
    },
  ],
  [
    /^answered (\S+), but by the (\d+) additions? so far .* is (\S+)( or more| or less)?$/,
    (s, answer, number, bound, side) => {
      const { done = [], open = [] } = Object.groupBy(additions(s), (each) =>
        isBefore(each, s.guilty) ? "done" : "open",
      );
      const sums = sumsOf(open.map(amountOf)).map(
        (each) => each + sum([s.initial ?? 0, ...done.map(amountOf)]),
      );
      const beyond = (value: number) =>
        side === undefined
          ? value !== Number(bound)
          : side === " or more"
            ? value < Number(bound)
            : value > Number(bound);
      return additions(s).length === Number(number) && beyond(Number(answer)) && !sums.some(beyond);
    },
  ],
];

const balances = ({ output }: Operation) => output as Record<string, number>;

/** The balances that an account can have after some of the transfers, which the first read may have seen in part. */
function mayHave(s: Scene, account: string, balance: string): boolean {
  const first = s.history
    .filter(({ f, outcome }) => f === "read" && outcome === "ok")
    .sort((a, b) => a.returned - b.returned)[0]!;
  const moves = begunBy(s)
    .filter(({ f }) => f === "transfer")
    .map((each) => {
      const { from, to, amount } = each.input as { from: string; to: string; amount: number };
      const delta = account === to ? amount : account === from ? -amount : 0;
      const isDue = s.guilty.isFinal === true && isBefore(each, s.guilty);
      return each.invoked < first.returned
        ? isDue
          ? [0, delta]
          : [-delta, 0, delta]
        : isDue
          ? [delta]
          : [0, delta];
    });
  const all = moves.reduce(
    (now, options) => [...new Set(now.flatMap((each) => options.map((delta) => each + delta)))],
    [balances(first)[account]!],
  );
  return all.includes(Number(balance));
}

const banks: Claim[] = [
  [
    /^has account (\w) at (\S+), which is overdrawn$/,
    (s, account, balance) => balances(s.guilty)[account] === Number(balance) && Number(balance) < 0,
  ],
  [
    /^adds up to (\d+), but the first read adds up to (\d+)$/,
    (s, own, other) =>
      own !== other &&
      [s.guilty, s.against].map((each) => sum(Object.values(balances(each)))).join() === `${own},${other}`,
  ],
  [
    /^(has|lacks) account (\w), unlike the first read$/,
    (s, verb, account) =>
      account in balances(s.guilty) === (verb === "has") &&
      account in balances(s.against) !== (verb === "has"),
  ],
  [
    /^was acknowledged for account (\w), which no read has$/,
    (s, account) =>
      s.guilty.outcome === "ok" &&
      JSON.stringify(s.guilty.input).includes(`"${account}"`) &&
      s.history.every(({ f, output }) => f !== "read" || !(account in Object(output))),
  ],
  [
    /^has account (\w) at (\d+), but the (?:transfers so far can|acknowledged transfers) leave it /,
    (s, account, balance) => balances(s.guilty)[account] === Number(balance) && !mayHave(s, account, balance),
  ],
];

/** The offsets and messages in the answer of a send or poll. */
function placed({ f, output }: Operation): number[][] {
  const step = (output as unknown[][] | null)?.[0];
  return step === undefined ? [] : f === "send" ? [step[2] as number[]] : (step[1] as { k: number[][] }).k;
}
const hasAt = (operation: Operation, offset: string, message?: string) =>
  placed(operation).some(
    ([at, what]) => at === Number(offset) && (message === undefined || what === Number(message)),
  );
const sendsOf = ({ history }: Scene, message: string) =>
  history.filter(({ f, input }) => f === "send" && (input as number[][])[0]![2] === Number(message));
const hasMessage = (operation: Operation, message: string) =>
  placed(operation).some(([, what]) => what === Number(message));
/** The offsets that the guilty client was given, up to the guilty operation. */
const course = ({ history, guilty }: Scene) =>
  `,${history
    .filter(({ f, process, id }) => f === guilty.f && process === guilty.process && id <= guilty.id)
    .flatMap((each) => placed(each).map(([offset]) => offset))
    .join()},`;

const logs: Claim[] = [
  [
    /^has (\d+) at offset (\d+), which also holds (\d+)$/,
    (s, own, offset, other) =>
      own !== other && hasAt(s.guilty, offset, own) && s.history.some((each) => hasAt(each, offset, other)),
  ],
  [
    /^has (\d+) at offset (\d+), but it is also at offset (\d+) and was sent once$/,
    (s, message, own, other) =>
      own !== other &&
      hasAt(s.guilty, own, message) &&
      s.history.some((each) => hasAt(each, other, message)) &&
      sendsOf(s, message).length === 1,
  ],
  [
    /^returned (\d+) before its send began$/,
    (s, message) =>
      hasMessage(s.guilty, message) && sendsOf(s, message).every((send) => isBefore(s.guilty, send)),
  ],
  [
    /^returned (\d+), although its send failed$/,
    (s, message) =>
      hasMessage(s.guilty, message) && sendsOf(s, message).every(({ outcome }) => outcome === "fail"),
  ],
  [
    /^returned (\d+) at offset (\d+) of key k, which nobody sent$/,
    (s, message, offset) => hasAt(s.guilty, offset, message) && sendsOf(s, message).length === 0,
  ],
  [/^has offset (\d+) of key k again$/, (s, offset) => course(s).includes(`,${offset},${offset},`)],
  [
    /^went back from offset (\d+) to (\d+) in key k$/,
    (s, from, to) => Number(to) < Number(from) && course(s).includes(`,${from},${to},`),
  ],
  [
    /^skipped offset (\d+) of key k: its client went from (\d+) to (\d+)$/,
    (s, offset, from, to) =>
      Number(from) < Number(offset) &&
      Number(offset) < Number(to) &&
      course(s).includes(`,${from},${to},`) &&
      hasAt(s.against, offset),
  ],
  [
    /^lacks offset (\d+) of key k, which was (acknowledged|polled)$/,
    (s, offset, how) =>
      !hasAt(s.guilty, offset) &&
      hasAt(s.against, offset) &&
      s.against.f === (how === "polled" ? "poll" : "send"),
  ],
  [
    /^has offset (\d+), but no poll has offset (\d+) of key k, which was acknowledged$/,
    (s, later, offset) =>
      Number(offset) < Number(later) &&
      hasAt(s.guilty, later) &&
      hasAt(s.against, offset) &&
      s.history.every((each) => each.f !== "poll" || !hasAt(each, offset)),
  ],
];

const leadsTo = (a: Operation, b: Operation) =>
  (a.process === b.process && a.id < b.id) || (a.f === "write" && a.key === b.key && a.input === b.output);

function isInPast(history: History, cause: Operation, effect: Operation): boolean {
  const reached = new Set([cause]);
  for (const a of reached) for (const b of history) if (b.outcome !== "fail" && leadsTo(a, b)) reached.add(b);
  return reached.has(effect);
}

const sourceOf = ({ history, guilty }: Scene) =>
  history.find(({ f, key, input }) => f === "write" && key === guilty.key && input === guilty.output);

const sessions: Claim[] = [
  [
    /^found (\d+), which (nobody|only a failed operation) wrote$/,
    (s, value, who) =>
      found(s.guilty) === value && sourceOf(s)?.outcome === (who === "nobody" ? undefined : "fail"),
  ],
  [
    /^found (\d+), from a write that the read itself led to$/,
    (s, value) => found(s.guilty) === value && isInPast(s.history, s.guilty, sourceOf(s)!),
  ],
  [
    /^found (\d+), which its client had already seen replaced$/,
    (s, value) =>
      found(s.guilty) === value &&
      leadsTo(s.against, s.guilty) &&
      found(s.against) !== value &&
      isInPast(s.history, sourceOf(s)!, s.against),
  ],
  [
    /^found (\w+), (?:although the newer|but by [\w ]+ it must see) "write (\d+) to (\w)"/,
    (s, value, newer, key) =>
      found(s.guilty) === value &&
      wrote(s.against) === newer &&
      s.against.key === key &&
      s.guilty.key === key &&
      isInPast(s.history, s.against, s.guilty) &&
      (value === "nothing" || isInPast(s.history, sourceOf(s)!, s.against)),
  ],
];

const hasRead = ({ guilty }: Scene, key: string, value: string) =>
  readsBy(guilty, key).flat().includes(Number(value));

const transactions: Claim[] = [
  [
    /^read (\w) without (\d+), which closes a cycle$/,
    (s, key, value) =>
      readsBy(s.guilty, key).some((read) => !read.includes(Number(value))) &&
      writtenBy(s.against, key).includes(Number(value)),
  ],
  [
    /^read (\d+) in (\w), which closes a cycle$/,
    (s, value, key) => hasRead(s, key, value) && writtenBy(s.against, key).includes(Number(value)),
  ],
  [
    /^\w+ (\d+) to (\w) after another write, which closes a cycle$/,
    (s, value, key) =>
      writtenBy(s.guilty, key).includes(Number(value)) && writtenBy(s.against, key).length > 0,
  ],
  [
    /^read (\d+) in (\w), which only a failed transaction /,
    (s, value, key) =>
      hasRead(s, key, value) &&
      s.history.some((each) => each.outcome === "fail" && writtenBy(each, key).includes(Number(value))),
  ],
  [
    /^read (\d+) in (\w) from the middle of a transaction, whose last write there is (\d+)$/,
    (s, value, key, last) =>
      hasRead(s, key, value) &&
      writtenBy(s.against, key).slice(0, -1).includes(Number(value)) &&
      writtenBy(s.against, key).at(-1) === Number(last),
  ],
  [
    /^read (\w) as (\S+), (?:with a write that it made only later|but after its own steps it had to read (\S+))$/,
    (s, key, value, expected) =>
      value !== expected &&
      readsBy(s.guilty, key).some((read) => read.join() === value.replaceAll(/[[\]]|null/g, "")),
  ],
  [
    /^read a later append of one transaction to (\w) without (\d+) before it$/,
    (s, key, value) => {
      const own = writtenBy(s.against ?? s.guilty, key);
      const later = own[own.indexOf(Number(value)) + 1]!;
      return readsBy(s.guilty, key).some(
        (read) => read.includes(later) && !read.slice(0, read.indexOf(later)).includes(Number(value)),
      );
    },
  ],
  [
    /^read (\d+) at place (\d+) of (\w), where another read has (\d+)$/,
    (s, own, place, key, other) =>
      own !== other &&
      readsBy(s.guilty, key).some((read) => read[Number(place) - 1] === Number(own)) &&
      readsBy(s.against ?? s.guilty, key).some((read) => read[Number(place) - 1] === Number(other)),
  ],
];

const others: Claim[] = [
  [
    /^got the id (\d+), which another request got too$/,
    (s, id) => json(s.guilty.output) === id && json(s.against.output) === id,
  ],
  [/^was answered without an id$/, (s) => s.guilty.outcome === "ok" && s.guilty.output === null],
  [
    /^sent (.*), but got (.*) back$/,
    (s, sent, got) => sent !== got && json(s.guilty.input) === sent && json(s.guilty.output) === got,
  ],
];

const claims = [registers, collections, queues, counters, banks, logs, sessions, transactions, others].flat();

export function checkBlame(
  history: History,
  { operation, against, reason, causes }: Blame,
  initial?: unknown,
): void {
  const scene = { history, initial, guilty: history[operation]!, against: history[against ?? -1]! };
  // The order of an object's keys means nothing.
  const sentence = reason.replaceAll(/\{"b":[^{}]*\}/g, (object) => json(JSON.parse(object)));
  const claim = claims.find(([words]) => words.test(sentence));
  expect(claim, `a test for "${reason}"`).toBeDefined();
  expect(claim![1](scene, ...claim![0].exec(sentence)!.slice(1)), reason).toBe(true);
  const chain = [...(causes ?? []), operation].map((id) => history[id]!);
  for (const [at, effect] of chain.slice(1).entries())
    expect(leadsTo(chain[at]!, effect), `cause ${at + 1}`).toBe(true);
}

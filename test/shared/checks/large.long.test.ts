/** A minute at rate 1000 for each of Maelstrom's workloads: the verdict comes, and one wrong answer is found. */
import { expect, it } from "vitest";
import { checkAnswers } from "../../../shared/checks/check-answers.ts";
import type { ModelName } from "../../../shared/checks/model-table.ts";
import type { Json } from "../../../shared/events/event.ts";
import { anomalyIn, noLimits, timed, type TimedOperation } from "./histories.ts";

type Call = Pick<TimedOperation, "f" | "key" | "input" | "output" | "outcome" | "isFinal">;

/** A server that answers one call after the other. With `isWrong` it is stale once, near the end. */
type Server = (count: number, isWrong: boolean) => (at: number) => Call;

/** Whole numbers that look random. */
const mixed = (at: number, below: number) => (Math.imul(at ^ (at >> 3), 0x9e3779b1) >>> 8) % below;

const transactions =
  (writing: "append" | "w", keyOf: (at: number, step: number) => number): Server =>
  (count, isWrong) => {
    const lists = new Map<number, number[]>();
    return (at) => {
      const output = [0, 1, 2].map((step): Json[] => {
        const key = keyOf(at, step);
        if (!lists.has(key)) lists.set(key, []);
        const list = lists.get(key)!;
        if (at < count - 1 && mixed(3 * at + step, 2) === 0)
          return [writing, key, list.push(list.length + 1)];
        const shown = isWrong && at === count - 1 ? list.length >> 1 : list.length;
        return ["r", key, writing === "w" ? shown || null : list.slice(0, shown)];
      });
      return { f: "txn", input: output, output };
    };
  };
const changingKeys = (at: number, step: number) => (at >> 7) * 10 + mixed(7 * at + step, 10);

const set: Server = (count, isWrong) => (at) => {
  const isFinal = at >= count - 25;
  if (at % 2 === 0 && !isFinal) return { f: "broadcast", input: at / 2 };
  const length = isFinal
    ? (count - 24) / 2 - Number(isWrong && at === count - 9)
    : Math.max(0, (at >> 1) - 20);
  return { f: "read", output: Array.from({ length }, (_, element) => element), ...(isFinal && { isFinal }) };
};

const counter: Server = (count, isWrong) => (at) =>
  at < count - 1
    ? { f: "add", input: mixed(at, 10) - 5, outcome: at === 0 ? "ok" : "unknown" }
    : { f: "read", output: isWrong ? 1e6 : 0, isFinal: true };

/** Only the additions of even numbers show before the end. */
const staleCounter: Server = (count, isWrong) => {
  let [sum, stale] = [0, 0];
  return (at) => {
    if (at === count - 1) return { f: "read", output: sum, isFinal: true };
    if (at % 2 === 1 || at > count - 9)
      return { f: "read", output: isWrong && at === count - 2 ? sum + 1 : stale };
    const input = mixed(at, 50);
    [sum, stale] = [sum + input, stale + (input % 2 === 0 ? input : 0)];
    return { f: "add", input };
  };
};

const register: Server = (count, isWrong) => {
  const values = new Map<string, number>();
  return (at) => {
    const key = String(at >> 12);
    if (at === count - 1 || mixed(at, 2) === 0)
      return { f: "read", key, output: isWrong && at === count - 1 ? null : (values.get(key) ?? null) };
    values.set(key, mixed(at + 1, 5));
    return { f: "write", key, input: values.get(key)! };
  };
};

const kafka: Server = (count, isWrong) => {
  const logs: Record<string, number[][]> = {};
  return (at) => {
    if (at === count - 1) {
      const output = [["poll", isWrong ? { ...logs, 7: [] } : logs]];
      return { f: "poll", input: [["poll"]], output, isFinal: true };
    }
    const key = String(at >> 4);
    const log = (logs[key] ??= []);
    log.push([log.length, at]);
    return { f: "send", input: [["send", key, at]], output: [["send", key, log.at(-1)!]] };
  };
};

it.each<[ModelName, string, number, Server]>([
  ["txn-list-append", "changing keys", 60_000, transactions("append", changingKeys)],
  ["txn-rw-register", "changing keys", 60_000, transactions("w", changingKeys)],
  ["txn-rw-register", "one key", 60_000, transactions("w", () => 0)],
  ["broadcast", "reads of up to 5,000 messages", 10_000, set],
  ["pn-counter", "no addition answered", 60_000, counter],
  ["g-counter", "stale reads", 60_000, staleCounter],
  ["lin-kv", "five values", 60_000, register],
  ["kafka", "changing keys", 60_000, kafka],
])("%s with %s", (model, _, count, server) => {
  for (const isWrong of [false, true]) {
    const answer = server(count, isWrong);
    const history = timed(
      Array.from({ length: count }, (_, at) => ({
        ...answer(at),
        process: String(at % 25),
        invoked: at,
        returned: at + 3.5,
      })),
    );
    const verdict = checkAnswers(model, history, noLimits);
    expect(verdict.verdict).toBe(isWrong ? "invalid" : "valid");
    expect(anomalyIn(verdict) !== undefined).toBe(isWrong);
  }
});

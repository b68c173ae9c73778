import { expect, it } from "vitest";
import {
  backgroundLosses,
  lossesBeyondTimes,
  missedWrites,
} from "../../../../../shared/kinds/system/scenario/stray-losses.ts";
import type { Detail } from "../../../../../shared/events/event.ts";
import { faultsIn } from "../../../../../shared/trace/faults/cases.ts";
import { SystemRun } from "../../../pictures/story/system-run.ts";

/** Each answer is "request effect". The only operation is under way at the answers marked "during". */
function played(loss: Detail, ...answers: string[]) {
  const run = new SystemRun();
  run.lab("lose-answers", { id: 1, ...loss });
  const calls = answers.flatMap((answer) => {
    const [request, effect, mark] = answer.split(" ") as [string, string, string?];
    run.idle(100);
    const { at } = run.local("B", "answer-lost", { loss: 1, request, effect, writes: [request] });
    return mark === undefined ? [] : { invoked: 0, returned: 1, invokedAt: at - 5, returnedAt: at + 5 };
  });
  const record = { events: run.events, calls, span: { from: 0, to: Infinity } };
  return { record, faults: faultsIn(record) };
}

it("says that more answers were lost than `times`, and names each `after` that bounds them", () => {
  expect(lossesBeyondTimes(played({ times: 1 }, "EVAL unknown", "INCR write").faults)).toEqual([
    'The fault "lose the next response after a write" lost 2 responses, because a request that may or may not be a write does not count towards "times". To lose only 1, add "after: EVAL" or "after: INCR".',
  ]);
});

it("advises no `after` where the loss has one", () => {
  const { faults } = played({ times: 1, after: "EVALSHA" }, "EVALSHA refused", "EVALSHA unknown");
  expect(lossesBeyondTimes(faults)).toEqual([
    expect.stringMatching(/lost 2 responses, .* does not count refused requests/),
  ]);
});

it.each([[{ times: 2 }], [{}]])("has no such warning for two answers under %j", (loss) => {
  expect(lossesBeyondTimes(played(loss, "EVAL unknown", "INCR write").faults)).toEqual([]);
});

it.each<[Detail, string[], number]>([
  [{}, ["DEL write"], 1],
  [{}, ["EVAL unknown during", "DEL write"], 1],
  [{}, ["DEL write", "INCR write during"], 0],
  [{ after: "DEL" }, ["DEL write"], 0],
  [{ writes: ["DEL"] }, ["DEL write"], 0],
  [{}, ["EVAL unknown"], 0],
])("under %j with the lost answers %j, warns %i times of background work", (loss, answers, count) => {
  const { record, faults } = played(loss, ...answers);
  const warning = expect.stringMatching(/^No operation was in flight when DEL lost its response/);
  expect(backgroundLosses(record, faults)).toEqual(Array(count).fill(warning));
});

it.each<[Detail, string[], number]>([
  [{ times: 2 }, ["DEL write", "DEL write"], 1],
  [{ times: 2 }, ["DEL write", "INCR write"], 0],
  [{ share: 0.5 }, ["DEL write"], 0],
])(
  "under %j with the lost answers %j, warns %i times of a named write that was missed",
  (loss, answers, count) => {
    const { faults } = played({ ...loss, writes: ["DEL", "INCR"] }, ...answers);
    expect(missedWrites(faults)).toEqual(Array(count).fill(expect.stringContaining('no response to "INCR"')));
  },
);

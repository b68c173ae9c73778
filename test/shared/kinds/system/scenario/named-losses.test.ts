import { expect, it } from "vitest";
import type { Detail } from "../../../../../shared/events/event.ts";
import { withNamedLosses } from "../../../../../shared/kinds/system/scenario/named-losses.ts";
import { SystemRun } from "../../../pictures/story/system-run.ts";
import { scenarioOf } from "./scenarios.ts";

const write = (...writes: string[]): Detail => ({ request: "INSERT", effect: "write", writes });
const [refund, audit] = [write("INSERT INTO refunds"), write("INSERT INTO audit")];
const unreadable = { request: "a request", isUnnamed: true, effect: "unknown" };
const action = (loss: Detail) => `{ lose-answers: ${JSON.stringify(loss)} }`;
const plan = (...losses: Detail[]) =>
  `planned: { faults: [${losses.map((loss, at) => `{ at: ${at}s, do: ${action(loss)} }`).join()}] }`;

/** `played` has each loss that began, with its lost answers. The clients' only key is "alice". */
function kept(faults: string, ...played: [loss: Detail, lost: Detail[]][]) {
  const run = new SystemRun();
  run.serve("A", "pay", "alice", () => {
    for (const [id, [loss, lost]] of played.entries()) {
      run.lab("lose-answers", { id, ...loss });
      for (const each of lost) run.local("B", "answer-lost", { loss: id, ...each });
    }
  });
  const { planned, steps, warnings } = withNamedLosses(
    scenarioOf(`load: { for: 9s }\n${faults}`),
    run.events,
  );
  const actions = [...(planned?.faults ?? []), ...steps].flatMap((each) => each.do);
  return { losses: actions.map(({ value }) => value), warnings };
}

it.each<[string, Detail, Detail[], Detail, string?]>([
  ["one write", { times: 1 }, [refund], { times: 1, writes: ["INSERT INTO refunds"] }],
  ["several writes", {}, [audit, refund, audit], { writes: ["INSERT INTO audit", "INSERT INTO refunds"] }],
  [
    "a write before others of its connection",
    {},
    [refund, { ...audit, isLater: true }],
    { writes: ["INSERT INTO refunds"] },
  ],
  ["nothing", { times: 1 }, [], { times: 1 }],
  ["the write that it names", { writes: ["INSERT"] }, [refund], { writes: ["INSERT"] }],
  ["the verb that a hunt has named", { after: "INSERT" }, [refund], { writes: ["INSERT INTO refunds"] }],
  ["the words of a user", { after: "ann" }, [refund], { after: "ann", writes: ["INSERT INTO refunds"] }],
  ["a read that it names", { after: "GET" }, [{ request: "GET", effect: "none" }], { after: "GET" }],
  [
    "a path with a key",
    { after: "POST /users/alice/pay" },
    [{ ...write("POST /users/alice/pay"), request: "POST /users/alice/pay" }],
    { writes: ["POST /users/*/pay"] },
  ],
  ["a table that is named like a key", {}, [write("UPDATE alice")], { writes: ["UPDATE alice"] }],
  ["a prefix that is a key", {}, [write("SET alice:*")], { writes: ["SET *:*"] }, "can name no table"],
  [
    "a script",
    { after: "EVAL" },
    [{ request: "EVAL", effect: "unknown", writes: ["EVAL"] }],
    { after: "EVAL", writes: ["EVAL"] },
    'hit "EVAL", for which the lab can name no table',
  ],
  ["an unknown protocol", {}, [refund, unreadable], {}, "a request that the lab cannot read"],
  ["an unknown protocol by its words", { after: "pay" }, [unreadable], { after: "pay" }],
  ["a write of an old recording", {}, [{ request: "INSERT", effect: "write" }], {}, "was not recorded"],
])("keeps a loss that hit %s", (_, loss, lost, expected, warning) => {
  expect(kept(plan(loss), [loss, lost])).toEqual({
    losses: [expected],
    warnings: warning === undefined ? [] : [expect.stringContaining(warning)],
  });
});

it("gives equal losses their own writes, in plans and in steps", () => {
  const [once, end] = [{ times: 1 }, { share: 0 }];
  const [first, second] = [audit, refund].map(({ writes }) => ({ ...once, writes }));
  const played: [Detail, Detail[]][] = [
    [once, [audit]],
    [once, [refund]],
  ];
  expect(kept(plan(once, end, once), ...played).losses).toEqual([first, end, second]);
  const step = `{ do: ${action(once)} }`;
  expect(kept(`steps: [${step}, ${step}]`, ...played).losses).toEqual([first, second]);
  expect(kept(`steps: [{ do: ${action(once)}, repeat: { times: 2 } }]`, ...played).losses).toEqual([
    { ...once, writes: ["INSERT INTO audit", "INSERT INTO refunds"] },
  ]);
});

it("warns of a loss that the recording lacks, and of those of a storm", () => {
  expect(kept(plan({ times: 1 })).warnings).toEqual([expect.stringContaining("not in the run's recording")]);
  const storm = "storm: { for: 9s, faults: [lose-answers] }";
  expect(kept(storm, [{ share: 0.5 }, [refund]]).warnings).toEqual([expect.stringContaining("A storm")]);
  expect(kept(storm, [{ share: 0.5 }, []]).warnings).toEqual([]);
});

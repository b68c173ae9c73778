import { expect, it } from "vitest";
import { ClaimChecker } from "../../../../shared/explain/claims/checker.ts";
import { claimsOf } from "../../../../shared/explain/anomalies/clauses.ts";
import { Evidence, type Traced } from "../../../../shared/explain/anomalies/evidence.ts";
import { Stage } from "../../kinds/program/explain/stage.ts";

it("claims of an acknowledgement that the reply is ok, and answers that request", () => {
  const stage = new Stage("g-counter", 1);
  const add = { kind: "add", delta: 1 };
  stage.call("n0", add);
  stage.call("n0", add);
  stage.fail(stage.ask("n0", add));
  const { events, operations: history } = stage;
  const evidence = new Evidence({ events, history }, { forgets: true });
  const [first, second, failed] = evidence.traceAll(history) as [Traced, Traced, Traced];
  const checker = new ClaimChecker(events);
  const holds = (traced: Traced) => claimsOf(traced).every((claim) => checker.refute(claim) === null);
  expect([first, second, failed].map(holds)).toEqual([true, true, true]);
  expect(holds({ ...first, reply: second.reply })).toBe(false);
  expect(holds({ ...failed, operation: first.operation })).toBe(false);
});

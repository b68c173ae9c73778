/** A read that returns siblings is not linearizable, but its values were written. */
import { expect, it } from "vitest";
import { checkModel } from "../../../../shared/checks/check-model.ts";
import type { Operation } from "../../../../shared/checks/types.ts";
import type { Value } from "../../../../shared/checks/value.ts";

const operation = (id: number, f: string, input: Value, output: Value): Operation => ({
  id,
  process: `c${id}`,
  f,
  key: "meeting",
  input,
  output,
  outcome: "ok",
  invoked: 2 * id,
  returned: 2 * id + 1,
  invokedNs: 0,
  returnedNs: 0,
});

it.each([
  [["noon", "six"], 'Not linearizable: a get found two concurrent values in meeting, ["noon","six"].'],
  [["noon", "ten"], 'Not linearizable: a get found ["noon","ten"] in meeting, which nobody had written.'],
])("says what is wrong with %j", (values, summary) => {
  const history = [
    operation(0, "put", "noon", null),
    operation(1, "put", "six", null),
    operation(2, "get", null, values),
  ];
  const limits = { states: 1_000, isTimeUp: () => false };
  expect(checkModel("kv", history, limits)).toMatchObject({ verdict: "invalid", summary });
});

/** Expectations about the requests of clients and their answers. */
import type { CallRecord } from "../run.types.ts";
import { operationsFound, describeOperations } from "./describe-operations.ts";
import { rangeOf, verdictOn } from "./ranges.ts";
import { result, type Judge } from "./subject.ts";

function functionOf({ call: { request } }: CallRecord): string {
  if (request.kind === "data") return request.op;
  if (request.kind === "transaction" || request.kind === "call") return request.kind;
  return request.kind === "steer" ? request.order.kind : request.act.kind;
}

const keyOf = ({ call: { request } }: CallRecord) => (request.kind === "data" ? request.key : undefined);

/** What a put wrote, or the values a get was answered with; null when the answer never came. */
function valuesOf({ call: { request }, answer }: CallRecord): readonly string[] | null {
  if (request.kind === "data" && request.op === "put") return [request.value ?? ""];
  return answer === null ? null : answer.ok ? answer.values : [];
}

const areSame = (some: readonly string[], others: readonly string[]) =>
  JSON.stringify(some.toSorted()) === JSON.stringify(others.toSorted());

export const judgeOperations: Judge<"operations"> = (value, { record }) => {
  const { f, key, node, client, outcome, error, value: wanted, values: exactly, as } = value;
  const range = rangeOf(value);
  const asked = record.calls.filter(
    (call) =>
      (f === undefined || functionOf(call) === f) &&
      (key === undefined || keyOf(call) === key) &&
      (node === undefined || call.call.node === node) &&
      (client === undefined || call.call.client === client) &&
      (as === undefined || call.as === as),
  );
  let [sure, open] = [0, 0];
  for (const call of asked) {
    const isUnderWay = call.returnedAt === null;
    const isError = error === undefined || (call.answer?.ok === false && call.answer.code === error);
    const isOutcome = isError && (outcome === undefined || call.outcome === outcome);
    const values = valuesOf(call);
    const isExact = exactly === undefined || (call.outcome === "ok" && areSame(values ?? [], exactly));
    const isValue = isExact && (wanted === undefined || values?.includes(wanted) === true);
    if (isOutcome && isValue) sure += 1;
    else if (isUnderWay && (isValue || values === null)) open += 1;
  }
  const kinds = new Set(asked.map(functionOf));
  const kind = f ?? (kinds.size === 1 ? [...kinds][0]! : "operation");
  const found = operationsFound(value, asked, sure, open, kind);
  return result(describeOperations(value, range, kind), verdictOn(range, sure, open), found);
};

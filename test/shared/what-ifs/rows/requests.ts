/** Reads the answers, quorums and waits of requests from what their clients have seen. */
import { isDeepStrictEqual as isSame } from "node:util";
import { isStrong } from "../../../../shared/kinds/store/scenario/strong.ts";
import type { Row } from "../../../../shared/pictures/slides/what-if/comparison.ts";
import type { CallRecord } from "../../../../shared/scenario/run.types.ts";
import type { Action, DataAction } from "../../../../shared/scenario/schema.ts";
import { quorumOf } from "../results.ts";
import { type Compared, mismatch, type RowCheck, rowsOf, type Run, sides } from "./reader.ts";

const others = "any other request";

/** Calls are paired by what they ask and by `as`, which is different for each action of a generated lesson. */
function askedBy(action: Action | undefined): string {
  if (action?.name !== "put" && action?.name !== "get" && action?.name !== "delete") return others;
  const { as, node, key, client = `client-${node}` } = action.value;
  return [as, client, node, action.name, key, action.name === "put" ? action.value.value : ""].join();
}

const askedIn = ({ as, call: { client, node, request } }: CallRecord): string =>
  request.kind === "data" ? [as, client, node, request.op, request.key, request.value].join() : others;

const answersIn = ({ value }: Row["left"]): unknown[] => JSON.parse(JSON.stringify(value)) as unknown[];

/** A read that fails has no effect. The action of an algorithm returns only its node's label, which is not a result. */
function answerTo({ call: { request }, answer }: CallRecord): object {
  if (answer === null) return { kind: "open" };
  const isRead = request.kind === "data" && request.op === "get";
  if (!answer.ok) return { kind: "error", code: answer.code, isDefinite: isRead || answer.definite };
  if (isRead) return { kind: "read", values: answer.values.toSorted() };
  const isAction = request.kind === "call" && "action" in request.request;
  const result = isAction ? undefined : (answer.transaction ?? answer.result);
  const kind = answer.transaction === undefined ? "ok" : "transaction";
  return JSON.parse(JSON.stringify({ kind, result })) as object;
}

/** Only a row of one call tells how long the client has waited. */
function waitFindings({ runs }: Compared, row: Row): string[] {
  const { origin } = row.topic.about;
  const both = sides.map((side) => runs[side].record.calls.filter((call) => isSame(call.origin, origin)));
  if (origin === undefined || both.some(({ length }) => length > 1)) return [];
  const waits = both.map(([call]) =>
    call?.returnedAt == null ? undefined : call.returnedAt - call.invokedAt,
  );
  return mismatch(`wrong wait: ${row.topic.name}`, [row.left.waitedMs, row.right.waitedMs], waits);
}

function* findings(compared: Compared): Generator<string> {
  const { runs } = compared;
  const actions = runs.scenario.steps.flatMap((step) => step.do);
  const actionOf = ({ topic: { about } }: Row) =>
    about.origin && runs.scenario.steps[about.origin.step]?.do[about.origin.action];
  const all = rowsOf(compared, "request").sort(
    (a, b) => actions.indexOf(actionOf(a)!) - actions.indexOf(actionOf(b)!),
  );
  for (const row of all) yield* waitFindings(compared, row);
  const known = new Set([...actions.map(askedBy), others]);
  for (const asked of known) {
    const rows = all.filter((row) => askedBy(actionOf(row)) === asked);
    const callsIn = ({ record }: Run) =>
      record.calls.filter((call) => (known.has(askedIn(call)) ? askedIn(call) : others) === asked);
    for (const side of sides) {
      const both = [rows.flatMap((row) => answersIn(row[side])), callsIn(runs[side]).map(answerTo)];
      const [said, truth] =
        asked === others
          ? both.map((answers) => answers.map((answer) => JSON.stringify(answer)).sort())
          : both;
      yield* mismatch(`wrong answer: ${asked} on the ${side}`, said, truth);
    }
    const first = actions.find((action) => askedBy(action) === asked) as DataAction;
    // The quorum of a strong key is in the row of its entry.
    if (asked === others || isStrong(first.value, runs.scenario.cluster)) continue;
    const quorums = sides.map((side) => callsIn(runs[side]).map((call) => quorumOf(runs[side].record, call)));
    for (const row of rows)
      yield* quorumFindings(
        row,
        sides.map((side, index) => quorums[index]!.splice(0, answersIn(row[side]).length)),
      );
  }
}

/** A row of several calls has the first quorum that differs, unless an answer does. */
function quorumFindings(row: Row, both: (string[] | null)[][]): string[] {
  const isSeries = both.some(({ length }) => length > 1);
  if (isSeries && (row.difference === "value" || both.flat().includes(null))) return [];
  const shown = isSeries ? both[0]!.findIndex((quorum, index) => !isSame(quorum, both[1]![index])) : 0;
  return sides.flatMap((side, index) => {
    const truth = both[index]![shown];
    return truth === null
      ? []
      : mismatch(`wrong quorum: ${row.topic.name}`, row[side].quorum ?? [], truth ?? []);
  });
}

export const requests: RowCheck = (compared) => [...findings(compared)];

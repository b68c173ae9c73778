/** Checks that the table of a what-if equals the difference of its two runs, as ./results.ts reads them. */
import { isDeepStrictEqual as isSame } from "node:util";
import { isStrong } from "../../../shared/kinds/store/scenario/strong.ts";
import type { Row } from "../../../shared/pictures/slides/what-if/comparison.ts";
import type { WhatIfDeck } from "../../../shared/pictures/slides/what-if/deck.ts";
import type { CallRecord } from "../../../shared/scenario/run.types.ts";
import type { Action, DataAction } from "../../../shared/scenario/schema.ts";
import { answerTo, copiesAt, field, leads, quorumOf, runningIn, textsAt, winsIn } from "./results.ts";

type Compared = Pick<WhatIfDeck, "runs" | "comparison">;
type Run = Compared["runs"]["left"];
const sides = ["left", "right"] as const;

const mismatch = (what: string, said: unknown, truth: unknown): string[] =>
  isSame(said, truth) ? [] : [`${what} is ${JSON.stringify(truth)}, not ${JSON.stringify(said)}`];

const rowsOf = ({ comparison }: Compared, kind: string): Row[] =>
  comparison.rows.filter(({ topic }) => topic.about.kind === kind);

const others = "any other request";

/** Calls are paired by what they ask and by `as`, which is different for each action of a generated lesson. */
function askedBy(action: Action | undefined): string {
  if (action?.name !== "put" && action?.name !== "get" && action?.name !== "delete") return others;
  const { as, node, key, client = `client-${node}` } = action.value;
  return [as, client, node, action.name, key, action.name === "put" ? action.value.value : ""].join();
}

const askedIn = ({ as, call: { client, node, request } }: CallRecord): string =>
  request.kind === "data" ? [as, client, node, request.op, request.key, request.value].join() : others;

const answersIn = ({ value }: Row["left"]) =>
  (value as { kind: string; code?: string; values?: string[] }[]).map(
    ({ kind, code, values }) => values ?? code ?? kind,
  );

function* requests(compared: Compared): Generator<string> {
  const { runs } = compared;
  const actions = runs.scenario.steps.flatMap((step) => step.do);
  const actionOf = ({ topic: { about } }: Row) =>
    about.origin && runs.scenario.steps[about.origin.step]?.do[about.origin.action];
  const all = rowsOf(compared, "request").sort(
    (a, b) => actions.indexOf(actionOf(a)!) - actions.indexOf(actionOf(b)!),
  );
  const known = new Set([...actions.map(askedBy), others]);
  for (const asked of known) {
    const rows = all.filter((row) => askedBy(actionOf(row)) === asked);
    const callsIn = ({ record }: Run) =>
      record.calls.filter((call) => (known.has(askedIn(call)) ? askedIn(call) : others) === asked);
    for (const side of sides) {
      const both = [rows.flatMap((row) => answersIn(row[side])), callsIn(runs[side]).map(answerTo)];
      const [said, truth] = asked === others ? both.map((answers) => answers.map(String).sort()) : both;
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

/** One row has this result of both runs. Only a result that is the same may have none. */
function told({ runs }: Compared, what: string, rows: readonly Row[], read: (run: Run) => unknown): string[] {
  const truth = [read(runs.left), read(runs.right)];
  const said = rows.flatMap(({ left, right }) => [left.value, right.value]);
  return rows.length === 0 && isSame(truth[0], truth[1]) ? [] : mismatch(what, said, truth);
}

const isUp = ({ eventLog }: Run, node: string) => runningIn(eventLog.all).includes(node);

/** The nodes that a what-if finds running, and crashes. */
const crashedIn = ({ runs: { whatIfs, right } }: Compared): string[] =>
  whatIfs.flatMap((whatIf) => {
    if (!("crash" in whatIf)) return [];
    const before = right.eventLog.all.filter(
      ({ at }) => at < right.eventLog.first + whatIf.crash.at - 0.0005,
    );
    return runningIn(before).filter((node) => node === whatIf.crash.node);
  });

function* nodes(compared: Compared): Generator<string> {
  const { runs } = compared;
  yield* told(compared, "wrong nodes: down", rowsOf(compared, "down"), (run) =>
    run.record.nodes.filter((node) => !isUp(run, node) && !crashedIn(compared).includes(node)),
  );
  // Followers lag in a lesson that has stopped its timers.
  const withStrong = runs.scenario.cluster.replication?.raft?.electionTimeout === undefined;
  for (const node of runs.left.record.nodes) {
    const own = (kind: string) =>
      rowsOf(compared, kind).filter(({ topic }) => topic.about.nodes!.includes(node));
    for (const [kind, names] of Object.entries({ outputs: ["output"], shows: ["broadcast", "delivered"] }))
      yield* told(compared, `wrong outputs: at ${node}`, own(kind), ({ record }) =>
        textsAt(record.events, node, ...names),
      );
    if (!isUp(runs.left, node) || !isUp(runs.right, node)) continue;
    if (own("label").every(({ left, right }) => left.value !== null && right.value !== null))
      yield* told(
        compared,
        `wrong state: at ${node}`,
        own("label"),
        ({ record }) => textsAt(record.events, node, "label").at(-1) ?? "",
      );
    const held = new Map(sides.map((side) => [runs[side], copiesAt(runs[side].record, node, withStrong)]));
    const rows = Map.groupBy(own("copies"), ({ topic }) => topic.about.key!);
    const keys = [...held.values(), ...(withStrong ? [rows] : [])].flatMap((each) => [...each.keys()]);
    for (const key of new Set(keys))
      yield* told(
        compared,
        `wrong copy: ${key} at ${node}`,
        rows.get(key) ?? [],
        (run) => held.get(run)!.get(key) ?? [],
      );
  }
}

/** The row may leave out the first elections, if both runs have them. */
function* leaders(compared: Compared): Generator<string> {
  const row = rowsOf(compared, "leaders").find(({ topic }) => topic.about.key === "0");
  const omitted: string[][] = [];
  for (const side of sides) {
    const events = compared.runs[side].eventLog.all;
    const value = row?.[side].value as
      | { terms: { node: string; term: number }[]; isLedInEnd: boolean }
      | undefined;
    const said = value?.terms.map(({ node, term }) => `${node} ${term}`) ?? [];
    const wins = winsIn(events);
    omitted.push(wins.slice(0, -said.length));
    yield* mismatch(
      `wrong leaders: the ${side}`,
      [said, value?.isLedInEnd ?? false],
      [wins.slice(-said.length), runningIn(events).some((node) => leads(events, node))],
    );
  }
  yield* mismatch("wrong leaders: the beginning", omitted[0], omitted[1]);
}

/** An entry that is written once, and acknowledged, has a row with the copies that its leader has counted. */
function* commits(compared: Compared): Generator<string> {
  for (const side of sides) {
    const { record } = compared.runs[side];
    const entries = Map.groupBy(
      record.calls,
      ({ call: { request } }) => request.kind === "data" && [request.key, request.value].join(),
    );
    for (const [call, again] of entries.values()) {
      const { request } = call!.call;
      if (again !== undefined || request.kind !== "data" || request.op !== "put" || call!.outcome !== "ok")
        continue;
      const applied = record.events.find(
        (event) => event.name === "raft-apply" && field(event, "request") === call!.answer!.request,
      );
      // Only the leader's reply names the majority.
      if (applied?.node !== call!.call.node) continue;
      const said = rowsOf(compared, "commit")
        .filter(({ topic }) => topic.about.key === request.key)
        .map((row) => row[side].quorum?.join());
      const truth = quorumOf(record, call!)!.join();
      if (said.length > 0 && !said.includes(truth))
        yield* mismatch(`wrong commit: ${request.key}`, said, truth);
    }
  }
}

function* differences(compared: Compared): Generator<string> {
  const isGone = (node: string) => crashedIn(compared).includes(node) && !isUp(compared.runs.right, node);
  for (const { topic, left, right, difference } of compared.comparison.rows) {
    const isLate = Math.abs(left.waitedMs! - right.waitedMs!) >= 50;
    const lesser = isSame(left.quorum ?? [], right.quorum ?? []) ? (isLate ? "time" : "none") : "quorum";
    const isLesser =
      difference === "crash"
        ? topic.about.nodes?.every(isGone) === true
        : difference === "staging" && crashedIn(compared).length === 0;
    const said = isLesser ? "value" : difference;
    yield* mismatch(
      `wrong difference: ${topic.name}`,
      said,
      isSame(left.value, right.value) ? lesser : "value",
    );
  }
}

export const tableIsDifference = (compared: Compared): string[] =>
  [requests, nodes, leaders, commits, differences].flatMap((check) => [...check(compared)]);

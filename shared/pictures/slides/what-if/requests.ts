/** The topics of requests. The calls of two runs are paired by the action that has made them, or else by their client. */
import { ordinal } from "../../../text/phrases.ts";
import { oncePer } from "../../../memoise.ts";
import { describeAction } from "../../../scenario/describe.ts";
import type { CallRecord, DataRequest, RunRecord } from "../../../scenario/run.types.ts";
import { canonicalText, isSameJson } from "../../../text/canonical.ts";
import { capitalised } from "../../../text/phrases.ts";
import type { Both } from "../../../trace/compare/comparison.ts";
import type { Json } from "../../../events/event.ts";
import { verbOf } from "../../../trace/keys/requests.ts";
import { isReply } from "../../../trace/clients/requests.ts";
import { detailOf } from "../../../events/typed.ts";
import { eventsOfCall } from "./call-events.ts";
import { type Runs, type SettledRun, topic, type Topic } from "./topic.ts";
import { inTurn, listedOr, timesText } from "./words.ts";

type Transaction = NonNullable<Extract<CallRecord["answer"], { ok: true }>["transaction"]>;

/** What a client is told. */
type Told =
  | { readonly kind: "read"; readonly values: readonly string[] }
  | { readonly kind: "ok"; readonly result?: Json | undefined }
  | { readonly kind: "transaction"; readonly result: Transaction }
  | { readonly kind: "error"; readonly code: string; readonly isDefinite: boolean }
  | { readonly kind: "open" };

/** "W = 2", for a request that goes by a quorum. */
export type QuorumName = (run: SettledRun, request: DataRequest) => string | null;

function toldTo({ call: { request }, answer }: CallRecord): Told {
  if (answer === null) return { kind: "open" };
  const isRead = request.kind === "data" && request.op === "get";
  if (!answer.ok) return { kind: "error", code: answer.code, isDefinite: answer.definite || isRead };
  if (isRead) return { kind: "read", values: answer.values.toSorted() };
  // An action of an algorithm only returns its node's label.
  if (request.kind === "call" && "action" in request.request) return { kind: "ok" };
  if (answer.transaction !== undefined) return { kind: "transaction", result: answer.transaction };
  return { kind: "ok", result: answer.result };
}

const errorText = (code: string): string =>
  code === "unreachable" ? "node is down" : code.replaceAll("_", " ");

/** The results of a longer transaction are shortened as a whole. */
const resultsMax = 2;

/** " (cart = “tea”, version 4)". A key that was only written has no value. */
function resultsText({ quoted, short }: Runs, { results }: Transaction): string {
  const all = results
    .map(({ key, value, version }) => {
      if (value === null) return `${short(key)} is absent`;
      return `${short(key)}${value === undefined ? "" : ` = ${quoted(value)}`}, version ${version}`;
    })
    .join("; ");
  return results.length === 0 ? "" : ` (${results.length > resultsMax ? short(all) : all})`;
}

function toldCell(runs: Runs, told: Told): string {
  const { quoted, short } = runs;
  if (told.kind === "transaction")
    return `${told.result.succeeded ? "ok" : "comparison fails"}${resultsText(runs, told.result)}`;
  if (told.kind === "read") return listedOr(told.values.map(quoted));
  if (told.kind === "ok") return told.result == null ? "ok" : short(JSON.stringify(told.result));
  return told.kind === "open"
    ? "no response"
    : `${told.isDefinite ? "fails" : "no ack"} (${errorText(told.code)})`;
}

function predicateOf(runs: Runs, told: Told): string {
  if (told.kind === "open") return "gets no response";
  if (told.kind === "transaction")
    return `${told.result.succeeded ? "succeeds" : "fails its comparison"}${resultsText(runs, told.result)}`;
  if (told.kind === "error")
    return `${told.isDefinite ? "fails" : "is not acknowledged"} (${errorText(told.code)})`;
  return told.kind === "ok" && told.result == null ? "succeeds" : `returns ${toldCell(runs, told)}`;
}

/** "3 × ok, then no answer". */
function seriesCell(runs: Runs, all: readonly Told[]): string {
  const starts = [...all.keys()].filter(
    (index) => index === 0 || canonicalText(all[index]) !== canonicalText(all[index - 1]),
  );
  const stretches = starts.map((start, place) => {
    const count = (starts[place + 1] ?? all.length) - start;
    return `${count === 1 ? "" : `${count} × `}${toldCell(runs, all[start]!)}`;
  });
  return inTurn(stretches, "not made");
}

/** "client 3's read of k at C". `place` numbers it among requests of the same name. */
function nameOf(
  { left, short, quoted }: Runs,
  { call: { client, node, request }, origin }: CallRecord,
  place?: number,
): string {
  const nth = place === undefined ? "" : ordinal(place);
  const the = nth ? `the ${nth}` : "the";
  const suffix = nth && ` (${nth})`;
  if (origin === undefined) return `${the} load of ${client}`;
  const action = left.scenario.steps[origin.step]!.do[origin.action]!;
  if (action.name === "act" && typeof action.value.value === "string")
    return `“${describeAction({ ...action, value: { ...action.value, value: short(action.value.value) } })}”${suffix}`;
  if (request.kind !== "data" || action.name !== request.op) return `“${describeAction(action)}”${suffix}`;
  const what = `${verbOf(request.op)} of ${short(request.key)}${request.value === undefined ? "" : ` = ${quoted(request.value)}`} at ${node}`;
  // A name such as "reader" would only repeat the verb.
  return /^(\p{Lu}|client \d)/u.test(client) ? `${client}'s ${what}${suffix}` : `${the} ${what}`;
}

const pairingOf = ({ origin, call }: CallRecord): string => canonicalText(origin ?? call.client);
const callsIn = oncePer(({ calls }: RunRecord) => Map.groupBy(calls, pairingOf));

/** Of several calls, a diagram shows the first that ends otherwise, or else the one that is hit, or the next to end. */
function shownIndex(runs: Runs, { left, right }: Both<readonly CallRecord[]>): number {
  const other = right.findIndex(
    (call, index) => canonicalText(toldTo(call)) !== canonicalText(left[index] && toldTo(left[index])),
  );
  const { at, request } = runs.hits[0]!;
  const hit = right.findIndex(({ answer }) => request !== undefined && answer?.request === request);
  const next = right.findIndex(
    ({ returnedAt }) => runs.right.record.span!.from + (returnedAt ?? Infinity) >= at,
  );
  return [other, hit].find((index) => index >= 0) ?? next;
}

const quorumOf = (run: SettledRun, call: CallRecord) =>
  detailOf(eventsOfCall(run, call).find(isReply), "reply").answered?.toSorted();

/** Of a repeated request whose answers are all the same, the first call with another quorum. Otherwise -1. */
function otherQuorumIndex(runs: Runs, { left, right }: Both<readonly CallRecord[]>): number {
  const keys = new Set(left.map(({ call: { request } }) => request.kind === "data" && request.key));
  if (keys.size > 1 || canonicalText(left.map(toldTo)) !== canonicalText(right.map(toldTo))) return -1;
  return right.findIndex(
    (call, index) => !isSameJson(quorumOf(runs.left, left[index]!), quorumOf(runs.right, call)),
  );
}

function requestTopic(runs: Runs, first: CallRecord, name: string, quorumName: QuorumName): Topic {
  const callsOf = ({ record }: SettledRun) => callsIn(record).get(pairingOf(first)) ?? [];
  const both = { left: callsOf(runs.left), right: callsOf(runs.right) };
  const otherQuorum = otherQuorumIndex(runs, both);
  const shown = otherQuorum >= 0 ? otherQuorum : shownIndex(runs, both);
  const isSingle = both.left.length <= 1 && both.right.length <= 1;
  const { request } = first.call;
  const needed = request.kind === "data" ? quorumName(runs.left, request) : null;
  return topic({
    about: { kind: "request", origin: first.origin },
    name: isSingle && needed !== null ? `${name} (${needed})` : name,
    read(run) {
      const calls = callsOf(run);
      const call = calls.at(shown) ?? calls.at(-1);
      if (call === undefined) return { value: [] };
      const events = eventsOfCall(run, call);
      const quorum = (isSingle || otherQuorum >= 0) && needed !== null ? quorumOf(run, call) : undefined;
      const waitedMs = isSingle && call.returnedAt !== null ? call.returnedAt - call.invokedAt : undefined;
      return { value: calls.map(toldTo), quorum, waitedMs, events };
    },
    cell: (all) => seriesCell(runs, all),
    sentence(all) {
      if (all.length > 1 && all.every((told) => isSameJson(told, all[0])))
        return `${capitalised(name)} ${predicateOf(runs, all[0]!)} each time`;
      if (all.length > 1) return `${capitalised(name)}: ${seriesCell(runs, all)}`;
      return `${capitalised(name)} ${all.length === 0 ? "is never made" : predicateOf(runs, all[0]!)}`;
    },
    instead(all) {
      if (all.length === 0) return "it is never made";
      if (all.some((told) => !isSameJson(told, all[0]))) return `the responses are ${seriesCell(runs, all)}`;
      return `it ${predicateOf(runs, all[0]!)}${all.length > 1 ? ` ${timesText(all.length)}` : ""}`;
    },
    isBad: (all) => all.at(-1)?.kind === "error" || all.at(-1)?.kind === "open",
    quorumWords: isSingle ? "served by" : `no. ${shown + 1} served by`,
    answers: (event) => both.left.some((call) => eventsOfCall(runs.left, call).includes(event)),
  });
}

/** In the order of the lesson. Those with the same name are numbered. */
export function requestTopics(runs: Runs, quorumName: QuorumName = () => null): Topic[] {
  const all = Map.groupBy([...runs.left.record.calls, ...runs.right.record.calls], pairingOf);
  const firsts = [...all.values()].map(([first]) => first!);
  const names = firsts.map((first) => nameOf(runs, first));
  return firsts.map((first, index) => {
    const name = names[index]!;
    const alike = [...names.keys()].filter((other) => names[other] === name);
    return requestTopic(
      runs,
      first,
      alike.length === 1 ? name : nameOf(runs, first, alike.indexOf(index) + 1),
      quorumName,
    );
  });
}

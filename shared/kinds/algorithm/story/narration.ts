/** Tells a run of an algorithm as lines of text: one for each handler that ran, each fault and each loss. */
import { describeLink } from "../../../faults/describe-network.ts";
import { listed } from "../../../text/listed.ts";
import { ClaimChecker } from "../../../explain/claims/checker.ts";
import type { Claim } from "../../../explain/claims/claim.ts";
import { type Claimed, claiming, type Refuted, sift } from "../../../explain/claims/sentence.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { labSentence } from "../../../trace/lab-sentences.ts";
import { detailOf, fieldOf, isLab, isLocal } from "../../../trace/typed.ts";
import { messageText, reasonOf } from "../../../trace/words.ts";
import { diskAtStart } from "../trace/states.ts";
import { localText } from "../trace/words.ts";
import { chooseSteps, isMarked, type Step } from "./steps.ts";

export interface Told extends Claimed {
  /** Since the run began. */
  readonly ms: number;
  /** Empty for a fault. */
  readonly node: string;
  readonly isProof: boolean;
  readonly step: Step;
}

export interface Narration {
  readonly lines: readonly Told[];
  /** The number of steps that cannot have led to the failure, and are left out. */
  readonly unrelated: number;
  /** The lines that are left out because the events do not bear them out. */
  readonly refuted: readonly Refuted[];
}

const messageLengthMax = 30;

/** `endsAtProof`: what comes after the proof does not matter, as for a property under `always`. */
export function narrate(eventLog: EventLog, proof: readonly number[], endsAtProof: boolean): Narration {
  const { steps, repeats, unrelated } = chooseSteps(eventLog, proof, endsAtProof);
  const lines = steps.map((step, index): Told => {
    const [{ id, at, node }] = step;
    const words = node === labLane ? faultText(step) : stepText(eventLog, step, repeats.get(id));
    const events = [...(index === 0 ? [] : [steps[index - 1]![0].id]), id];
    return {
      ...claiming(words, { kind: "order", events }, ...exitClaims(step)),
      ms: at - eventLog.first,
      node: node === labLane ? "" : node,
      isProof: isMarked(step, proof),
      step,
    };
  });
  const { kept, refuted } = sift(new ClaimChecker(eventLog.all), lines);
  return { lines: kept, unrelated, refuted };
}

/** A node that is told to have crashed was down afterwards. */
function exitClaims(step: Step): Claim[] {
  const exit = step.find((event) => isLab(event, "exited"));
  const node = step[0].node === labLane ? fieldOf(step[0], "node") : step[0].node;
  return exit === undefined ? [] : [{ kind: "down", node: node ?? "", at: exit.id }];
}

function faultText([act, ...more]: Step): Claimed {
  const { name, detail } = act;
  if (!isLab(act, "link") || more.length === 0)
    return claiming(labSentence(act, true), { kind: "is", event: act.id, node: labLane, name, has: detail });
  const { settings = {} } = detailOf(act, "link");
  return claiming(
    `The lab changed ${more.length + 1} links: ${describeLink(settings) || "no faults"}.`,
    ...[act, ...more].map(({ id }): Claim => ({ kind: "is", event: id, name, has: { settings } })),
  );
}

/** `rounds`: how many rounds of a timer the step stands for. */
function stepText(eventLog: EventLog, [cause, ...all]: Step, rounds: number | undefined): Claimed {
  if (cause.type === "lost") return lossText(eventLog, cause);
  const { node } = cause;
  const effects = all.filter((effect) => effect.node !== labLane);
  const opening =
    cause.type === "receive" ? arrivalText(eventLog, cause) : causeText(eventLog, cause, rounds);
  const results = resultsOf(effects);
  if (results.length === 0) return opening;
  const within = { after: cause.id, before: effects.at(-1)!.id };
  return claiming(
    `${opening.text} → ${results.map(({ text }) => text).join("; ")}`,
    ...[opening, ...results].flatMap(({ claims }) => claims),
    // The arrow says that nothing else has caused them.
    { kind: "none", of: { node, type: "receive" }, ...within },
    { kind: "none", of: { node, type: "local", name: ["start", "action", "timer"] }, ...within },
  );
}

function lossText(eventLog: EventLog, lost: RecordedEvent): Claimed {
  const { node, name, peer, message } = lost;
  const send = eventLog.send(message!)?.id ?? 0;
  const what = eventLog.receives(message!).length > 0 ? `a copy of its ${name}` : `its ${name}`;
  return claiming(
    `${what} to ${peer} is lost: ${reasonOf(lost)}`,
    { kind: "is", event: send, type: "send", node, name, peer },
    { kind: "dropped", send, reason: detailOf(lost, "lost").reason },
    { kind: what.startsWith("its") ? "unarrived" : "arrived", send },
  );
}

function arrivalText(eventLog: EventLog, arrival: RecordedEvent): Claimed {
  const { id, node, name, peer, message, detail } = arrival;
  const send = eventLog.send(message!)?.id ?? 0;
  const isCopy = eventLog.receives(message!)[0] !== arrival;
  return claiming(
    `gets ${isCopy ? "a copy of " : ""}${messageText(arrival, messageLengthMax)} from ${peer}`,
    { kind: "is", event: send, type: "send", node: peer, name, peer: node, has: detail },
    { kind: "order", events: [send, id] },
    { kind: isCopy ? "arrived" : "unarrived", send, before: id },
  );
}

function causeText(eventLog: EventLog, cause: RecordedEvent, rounds: number | undefined): Claimed {
  const { id, node, name, at, detail: has } = cause;
  const hasLostDisk =
    eventLog.lane(node)[0]!.life !== cause.life && diskAtStart(eventLog, node, at) === "lost";
  const text = localText(cause) ?? (hasLostDisk ? "starts without its disk" : "starts");
  const once = claiming(text, { kind: "is", event: id, type: "local", node, name, has });
  if (rounds === undefined) return once;
  const earlier: Claim = { kind: "count", of: { node, name, has }, least: rounds, before: id };
  return claiming(`${text} ×${rounds}`, ...once.claims, earlier);
}

const claimOf = ({ id, node, type, name, peer, detail }: RecordedEvent): Claim => ({
  kind: "is",
  event: id,
  node,
  type,
  name,
  peer,
  has: detail,
});

const toldEffect = (effect: RecordedEvent) => {
  const text = localText(effect);
  return text === null ? [] : claiming(text, claimOf(effect));
};

/** What it printed, gave and became, then what it sent, and last its crash. */
function resultsOf(effects: readonly RecordedEvent[]): Claimed[] {
  const sends = Map.groupBy(
    effects.filter(({ type }) => type === "send"),
    (send) => messageText(send, messageLengthMax),
  );
  return [
    ...effects.filter((effect) => !isLocal(effect, "crash")).flatMap(toldEffect),
    ...[...sends].map(([message, same]) =>
      claiming(`sends ${message} to ${listed(same.map(({ peer }) => peer!))}`, ...same.map(claimOf)),
    ),
    ...effects.filter((effect) => isLocal(effect, "crash")).flatMap(toldEffect),
  ];
}

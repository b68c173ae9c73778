/** Describes each of the lab's own events in one sentence. Those of faults have theirs in the table of faults. */
import { describeCheck } from "./check.ts";
import { faultSentence } from "../../faults/table.ts";
import { capacityIn, describeCapacity } from "../../overload/capacity.ts";
import { listed } from "../../text/listed.ts";
import { capitalised, plural } from "../../text/phrases.ts";
import { number, text } from "../../events/detail.ts";
import type { Detail, RecordedEvent } from "../../events/event.ts";
import { type DetailOf, fieldOf, typed } from "../../events/typed.ts";
import { bytesText } from "../../text/size.ts";
import { duration } from "../../text/time.ts";
import { keyOutcome, sentTitle } from "../keys/requests.ts";
import { describeLateness, describeStandstills, lateSpansOf } from "../standstills.ts";
import { shownMessageWord } from "../../text/shown-words.ts";

/** `isSimulated`: the nodes are not processes. */
export function labSentence(event: RecordedEvent, isSimulated: boolean): string {
  const { name, detail } = typed(event);
  const node = fieldOf(event, "node") ?? "a node";
  switch (name) {
    case "cluster":
      return `The lab ${detail.joined !== undefined ? "joined" : detail.resumed === true ? "resumed" : "started"} a cluster of ${(detail.nodes ?? []).length} nodes.`;
    case "exited":
      if (isSimulated) return `${node} ${detail.expected === false ? "failed" : "ended"}.`;
      return `The process of ${node} ended${detail.signal == null ? ` with code ${detail.code ?? "unknown"}` : ` by ${detail.signal}`}${detail.expected === false ? ", unexpectedly" : ""}.`;
    case "node-started":
      return isSimulated ? `${node} runs.` : `The process of ${node} runs.`;
    case "connected":
      return `The lab connected to ${node}.`;
    case "disconnected":
      return `The lab lost its connection to ${node}, which may still run.`;
    case "gap": {
      const events = detail.events;
      return `The recording lacks ${events == null ? "some events" : plural(events, "event")} of ${node}.`;
    }
    case "lease-ended":
      return `The faults of ${node} ended by themselves, because it lost contact with the lab.`;
    case "stood-still":
      return `${describeStandstills([{ ms: detail.ms ?? 0 }])}.`;
    case "ran-late":
      return `${capitalised(describeLateness(lateSpansOf(event).reduce((sum, { from, to }) => sum + to - from, 0)))}.`;
    case "property-broken":
      return `A property is broken: ${detail.text ?? "the recording does not say which."}`;
    case "property-held":
      return `The property “${detail.name ?? "?"}” has held.`;
    case "workload-failed":
      return `The run has failed. ${detail.text ?? "The recording does not say why."}`;
    case "effect":
      return effectSentence(detail);
    case "load":
      if (detail.diskFree !== undefined)
        return `The lab stopped the load, because its disk had only ${bytesText(detail.diskFree)} free.`;
      return detail.running === true
        ? `The lab started a load of ${plural(detail.opsPerSecond ?? 0, "request")} a second${detail.to === "all" ? ", also to paused and dead nodes" : ""}.`
        : "The lab stopped the load.";
    case "capacity": {
      const capacity = capacityIn(detail);
      return capacity === null
        ? "The lab removed the capacity limit."
        : `The lab set a limit: ${describeCapacity(capacity)}.`;
    }
    case "zone-latency":
      return `The lab set the latency between zones to ${duration(detail.ms ?? 0)}.`;
    case "client-request": {
      const attempts = detail.attempts ?? [];
      const end = attempts.at(-1)?.error === undefined ? "succeeded" : "failed";
      return `The request “${sentTitle(event)}” ${end} after ${duration(detail.ms ?? 0)} and ${plural(attempts.length, "attempt")}.`;
    }
    case "checked":
      return `The lab checked the session.${detail.result === undefined ? "" : ` ${describeCheck(detail.result).headline}.`}`;
    case "end-faults":
      return "The lab began to end all faults.";
    case "load-skipped":
      return describeUnsent(detail.count ?? 0);
    case "settings":
      return settingsSentence(detail);
    case "compare":
      return `The lab asked ${node} to compare its keys with those of ${detail.with ?? "another node"}.`;
    case "call":
      return (
        callSentence(node, detail.request) ??
        `The lab sent ${node} the request ${JSON.stringify(detail.request ?? {})}.`
      );
    case "request-sent":
      return `The lab asked ${node} to ${detail.op ?? "use"} ${detail.key ?? "a key"}.`;
    case "request-failed":
      return `The lab asked ${node} to ${detail.op ?? "use"} ${detail.key ?? "a key"}, and got ${detail.ms === undefined ? "an error" : "no response"}.`;
    case "request-ended": {
      const end = detail.error === undefined ? "got a response" : `failed (${keyOutcome(event)})`;
      return `The request “${sentTitle(event)}” to ${node} ${end} after ${duration(detail.ms ?? 0)}.`;
    }
    case "client-times":
      return `The lab noted how long its clients waited for ${plural(detail.answers?.length ?? 0, "answer")}.`;
    case "demonstration":
      return `The lab began to write keys of its own: ${detail.text ?? "a demonstration"}.`;
    case "step":
      return `Step ${detail.number ?? "?"} of the scenario: ${stepText(event.detail).replace(/\.$/, "")}.`;
    case "pace":
      return detail.pace === "slow"
        ? "Slow motion begins: every message takes a third of a second or more."
        : "Messages travel at real speed again.";
    case "hand-mode":
      return detail.on === true
        ? "Delivery by hand begins: messages wait, and the nodes' timers are paused."
        : "Delivery by hand ends: messages and timers run automatically again.";
    case "hand-choice":
      return choiceSentence(detail);
    case "waiting":
      return `The message “${shownMessageWord(detail.message, detail.words ?? "?")}” from ${detail.from ?? "a node"} to ${detail.to ?? "a node"} waits for delivery by hand.`;
    case "waiting-ended":
      return "A message no longer waits.";
    case "closing":
      return "The lab ends the cluster.";
    case "wall-lag":
      return detail.ms === 0
        ? "The steps have been repeated, and the wall clocks run on."
        : "The lab adjusts the wall clocks, so that a repeated step has its recorded timing.";
    case "hand-all":
      return "The lab began to deliver all waiting messages, the oldest first.";
    case "hand-pass":
      return "The nodes' time begins to pass.";
    case "hand-passed":
      return `The nodes' time stops again after ${duration(detail.ms ?? 0)}${stopReasons[detail.until ?? "limit"]}.`;
    case "note":
      return detail.text ?? "A note.";
    default:
      return faultSentence(event, isSimulated) ?? `The lab: ${event.name}.`;
  }
}

const choiceVerbs = { deliver: "delivered", drop: "dropped", duplicate: "duplicated" } as const;

const stopReasons = {
  message: ", because a new message waits",
  request: ", because a request has ended",
  cancel: ", because it was stopped by hand",
  limit: "",
};

function choiceSentence({
  choice = "deliver",
  message,
  words = "?",
  key,
  from = "a node",
  to = "a node",
}: DetailOf<"hand-choice">): string {
  return `The message “${shownMessageWord(message, words)}”${key === undefined ? "" : ` for key ${key}`} from ${from} to ${to} was ${choiceVerbs[choice]} by hand.`;
}

/** The requests that every algorithm takes. Null for any other. */
function callSentence(node: string, { kind, action, sends }: Detail = {}): string | null {
  if (kind === "act" && text(action) !== null)
    return `The lab told ${node} to run the action “${text(action)}”.`;
  if (kind === "crash" && number(sends) !== null)
    return `The lab told ${node} to crash after ${plural(number(sends)!, "more message")}.`;
  return kind === "betray" ? `The lab made ${node} a traitor.` : null;
}

function effectSentence(totals: DetailOf<"effect">): string {
  const effects = (["blocked", "lost", "delayed"] as const).flatMap((verb) => {
    const count = Object.values(totals[verb] ?? {}).reduce((sum, each) => sum + each, 0);
    return count === 0 ? [] : `${verb} ${plural(count, "message")}`;
  });
  return `The faults in force have ${effects.length === 0 ? "touched no message" : listed(effects)} so far.`;
}

function settingsSentence(settings: DetailOf<"settings">): string {
  const places = settings.virtualNodes;
  const changes = [
    ...(["n", "r", "w"] as const).flatMap((name) => {
      const value = settings[name];
      return value === undefined ? [] : `${name.toUpperCase()} ${value}`;
    }),
    ...(places === undefined ? [] : [plural(places, "virtual node")]),
    ...(settings.zoneAware === undefined
      ? []
      : [`zone-aware placement ${settings.zoneAware ? "on" : "off"}`]),
  ];
  return `The lab changed the settings of ${settings.node ?? "all nodes"}, from the next start on${changes.length === 0 ? "" : `: ${changes.join(", ")}`}.`;
}

/** The actions of a scenario's step. Where a note is followed by other actions, its full stop is left out. */
export const stepText = (detail: Detail = {}): string =>
  (fieldOf({ detail }, "words") ?? "step").replaceAll(".,", ",");

export const describeUnsent = (count: number): string =>
  `The load did not send ${plural(count, "request")}, because too many were in flight or the lab was late.`;

/**
 * Explains why a node believes that another one is suspect or dead. Rumours are followed back to the node whose own
 * probe failed, and the belief is compared with what had really happened.
 */
import { listed } from "../../../../text/listed.ts";
import { duration } from "../../../../text/time.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import {
  distinct,
  type Explanation,
  type Inquiry,
  say,
  type Sentence,
} from "../../../../trace/causes/explanation.ts";
import { faultOn, faultSentences, silenceOf } from "../../../../trace/causes/hindrance.ts";
import { blindSpot } from "../../../../trace/gaps.ts";
import { isRestated } from "../../../../trace/present.ts";
import { detailOf, fieldOf } from "../../../../trace/typed.ts";

const statusOf = (event: RecordedEvent) => detailOf(event, "member").status ?? null;
const aboutOf = (event: RecordedEvent) => detailOf(event, "member").about ?? "a node";

export const isSuspicion = (event: RecordedEvent): boolean =>
  event.name === "member" && (statusOf(event) === "suspect" || statusOf(event) === "dead");

export function explainSuspicion(inquiry: Inquiry, belief: RecordedEvent): Explanation {
  const about = aboutOf(belief);
  const question = `Why did ${belief.node} ${statusOf(belief) === "dead" ? `declare ${about} dead` : `suspect ${about}`}?`;
  const spread: Sentence[] = [];
  // An imported trace may have cycles.
  const visited = new Set<number>();
  for (let step: RecordedEvent | undefined = belief; step !== undefined && !visited.has(step.id);) {
    if (isRestated(step)) break;
    visited.add(step.id);
    const rumour = rumourFor(inquiry, step);
    if (rumour === undefined && statusOf(step) === "suspect") {
      const { answer, sentences } = failedProbe(inquiry, step);
      return { question, answer, sentences: distinct([...sentences, ...spread]) };
    }
    const from: RecordedEvent | undefined = rumour === undefined ? step : inquiry.sendOf(rumour);
    const earlier: RecordedEvent | undefined = from && beliefBefore(inquiry, from, about);
    const waited = earlier === undefined ? "" : ` for ${duration(step.at - earlier.at)}`;
    spread.unshift(
      rumour === undefined
        ? say(`${step.node} heard no refutation${waited}, and declared ${about} dead.`, step)
        : say(
            `${step.node} took the word of ${rumour.peer ?? "another node"}, in a ${rumour.name}: ${about} is ${statusOf(step)}.`,
            from,
            rumour,
            step,
          ),
    );
    step = earlier;
  }
  return {
    question,
    answer: "The probe with which the suspicion began is not among these events.",
    sentences: spread,
  };
}

const beliefBefore = (inquiry: Inquiry, event: RecordedEvent, about: string) =>
  inquiry.before(event).find((each) => isSuspicion(each) && aboutOf(each) === about);

/** The message from which a node took its belief; undefined when it came to that belief by itself. */
export function rumourFor(inquiry: Inquiry, belief: RecordedEvent): RecordedEvent | undefined {
  const trigger = inquiry.triggerOf(belief);
  const claims = fieldOf(trigger, "rumours") ?? detailOf(trigger, "JOIN", "JOIN_REPLY").members ?? [];
  const incarnation = detailOf(belief, "member").incarnation ?? null;
  // A death in a list of members is taken as a suspicion.
  const wasReceived = [statusOf(belief), "dead"].some((status) =>
    claims.includes(`${aboutOf(belief)} ${status} ${incarnation}`),
  );
  return wasReceived ? trigger : undefined;
}

function failedProbe(inquiry: Inquiry, suspicion: RecordedEvent): Omit<Explanation, "question"> {
  const { node, at } = suspicion;
  const about = aboutOf(suspicion);
  const probe = unansweredPing(inquiry, suspicion);
  const from = probe?.ping.at ?? at;
  const fault =
    faultOn(inquiry.history, { sender: node, receiver: about, from, to: at }) ??
    faultOn(inquiry.history, { sender: about, receiver: node, from, to: at });
  const truth =
    blindSpot(inquiry.history, about, from, at) !== null
      ? `The lab does not know whether ${about} was running.`
      : fault === undefined
        ? `In truth, ${about} was running.`
        : "node" in fault
          ? `In truth, ${fault.node} was ${fault.kind === "paused" ? "only paused" : "not running"}.`
          : `In truth, ${about} was running, but the link between them was ${fault.kind === "link" && !fault.isBlocked ? "disturbed" : "cut"}.`;
  const helped =
    probe === undefined || probe.helpers.length === 0 ? "" : ` through ${listed(probe.helpers, "or")} either`;
  return {
    answer: `${node} got no answer from ${about}. ${truth}`,
    sentences: [
      ...faultSentences(inquiry, fault),
      ...(probe?.silence ?? []),
      say(`${node} could not reach ${about}${helped}, and suspected it.`, suspicion),
    ],
  };
}

/**
 * The node's last own ping of the suspect, if it had no answer. Otherwise the probe began with a connection that the
 * network closed or refused.
 */
function unansweredPing(
  inquiry: Inquiry,
  suspicion: RecordedEvent,
): { ping: RecordedEvent; silence: Sentence[]; helpers: string[] } | undefined {
  const helpers = new Set<string>();
  for (const event of inquiry.before(suspicion)) {
    const { type, name, peer, at } = event;
    if (peer === undefined || at === suspicion.at) continue;
    if (type === "send" && name === "PING_REQ" && peer !== aboutOf(suspicion)) helpers.add(peer);
    if (peer !== aboutOf(suspicion)) continue;
    if (type === "receive" && name === "ACK") return undefined;
    if (type !== "send" || name !== "PING" || inquiry.triggerOf(event)?.name === "PING_REQ") continue;
    const silence = silenceOf(inquiry, event, suspicion, (answer) => answer.name === "ACK");
    return { ping: event, silence, helpers: [...helpers].sort() };
  }
  return undefined;
}

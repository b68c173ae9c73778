/** What a node of the register decided in a step. It is read from the field `decided` alone, which older events lack. */
import type { RecordedEvent } from "../../../events/event.ts";
import { listed } from "../../../text/listed.ts";
import { truncated } from "../../../text/phrases.ts";
import { comparedInOrder, type Side } from "../../../trace/decisions/compared.ts";
import type { Compared, Decision } from "../../../trace/decisions/decision.ts";
import { naturalOrder } from "../../../trace/event-log.ts";
import type { Version } from "../register.ts";
import { type Decided, decided as decidedField } from "./names.ts";
import { tagText } from "./tags.ts";
import { signatureOf } from "./signature.ts";

type Wording = Omit<Decision, "kind" | "event" | "signature">;
type Answer = Version & { readonly node: string };

const valueLengthMax = 16;

const valueText = ({ counter, value }: Version): string =>
  value !== null ? truncated(value, valueLengthMax) : counter === 0 ? "“no value”" : "the deletion";

const listedNodes = (nodes: readonly string[]): string => listed(nodes.toSorted(naturalOrder));
const nodesHave = (nodes: readonly string[]): string =>
  `${listedNodes(nodes)} ${nodes.length === 1 ? "has" : "have"}`;
const answerers = (answers: readonly Answer[]): string => listedNodes(answers.map(({ node }) => node));

const tagColumns = ["counter", "writer"];

const sideOf = (role: string, { counter, writer, value }: Version): Side => ({
  role,
  value: value ?? undefined,
  cells: [counter, writer],
});

const comparedTags = (had: Version, got: Version): Compared =>
  comparedInOrder("tags", tagColumns, [sideOf("had", had), sideOf("got", got)]);

/** `isHighest` tells the cells that have decided. */
function comparedAnswers(answers: readonly Answer[], isHighest: (answer: Answer) => boolean): Compared {
  const rows = answers
    .toSorted((a, b) => naturalOrder(a.node, b.node))
    .map((answer) => ({
      role: answer.node,
      ...(answer.value !== null && { value: answer.value }),
      cells: [String(answer.counter), answer.writer || "–"].map((text) => ({
        text,
        isDecisive: answer.counter > 0 && isHighest(answer),
      })),
    }));
  return { title: "tags in the responses", columns: tagColumns.map((name) => ({ name })), rows };
}

function readWording(action: string, answers: readonly Answer[], highest: Version): Wording {
  const { counter, writer } = highest;
  return {
    action: `${action} ${valueText(highest)}`,
    reason:
      counter === 0
        ? `${nodesHave(answers.map(({ node }) => node))} nothing`
        : `the tag ${tagText(highest)} is the highest in the responses of ${answerers(answers)}`,
    compared: comparedAnswers(answers, (each) => each.counter === counter && each.writer === writer),
    ends: "request",
  };
}

function keptReason(had: Version, got: Version): string {
  if (had.counter === 0) return "it had nothing";
  return `the tag ${tagText(got)} is higher than its own tag ${tagText(had)}`;
}

function ignoredReason(had: Version, got: Version): string {
  if (got.counter === 0) return had.counter === 0 ? "there is nothing to store" : `it has ${valueText(had)}`;
  if (had.counter === got.counter && had.writer === got.writer)
    return `it has the tag ${tagText(got)} already`;
  return `the tag ${tagText(got)} is lower than its own tag ${tagText(had)}`;
}

function wordingOf(decided: Decided, { op }: RecordedEvent): Wording {
  const request = op === "get" ? "read" : "write";
  switch (decided.kind) {
    case "tag-chosen": {
      const { answers, chosen } = decided;
      return {
        action: `gives ${valueText(chosen)} the tag ${tagText(chosen)}`,
        reason: `the highest counter in the responses of ${answerers(answers)} is ${chosen.counter - 1}`,
        compared: comparedAnswers(answers, ({ counter }) => counter === chosen.counter - 1),
        ends: "request",
      };
    }
    case "written-back":
      return readWording("writes back", decided.answers, decided.highest);
    case "read-returned":
      return readWording("returns", decided.answers, decided.highest);
    case "value-kept": {
      const { had, got } = decided;
      return {
        action: `keeps ${valueText(got)}`,
        reason: keptReason(had, got),
        compared: comparedTags(had, got),
      };
    }
    case "value-ignored": {
      const { had, got } = decided;
      const action = `ignores ${valueText(got)}`;
      return { action, reason: ignoredReason(had, got), compared: comparedTags(had, got) };
    }
    case "majority-reached":
      return {
        action: `${op === "get" ? "returns" : "confirms"} ${valueText(decided.version)}`,
        reason: `${nodesHave(decided.answered)} acknowledged it, which is a majority`,
        ends: "request",
      };
    case "majority-missed":
      return {
        action: `abandons the ${request}`,
        reason: `it has timed out, and counts only ${listedNodes(decided.answered)}, which is not a majority`,
        ends: "request",
      };
    case "round-repeated":
      return {
        action: decided.round === "read" ? "asks again" : "sends the value again",
        reason: `it has no majority yet, and no response from ${listedNodes(decided.silent)}`,
      };
  }
}

/** What the coordinator decides about a request weighs more than what it does with its own copy. */
export function registerDecisionsIn(step: readonly RecordedEvent[]): Decision[] {
  return step.flatMap((event): Decision | [] => {
    const recorded = event.detail?.["decided"];
    const decided = recorded === undefined ? undefined : decidedField.read(recorded);
    if (decided === undefined) return [];
    const wording = wordingOf(decided, event);
    const signature = signatureOf(decided, event);
    return {
      ...wording,
      kind: decided.kind,
      event,
      signature,
      weight: decided.kind === "value-kept" ? -1 : 0,
    };
  });
}

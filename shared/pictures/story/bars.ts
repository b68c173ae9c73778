/** The clients' requests as bars. That of a request which one step takes and answers has no length. */
import type { RequestId } from "../../ids.ts";
import { oncePer } from "../../memoise.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { isReply, isRequest, requestOf } from "../../trace/clients/requests.ts";
import { fieldOf } from "../../events/typed.ts";
import type { StoryStyle } from "./style.ts";
import type { Bar, Mark, Story, Value } from "./types.ts";
import type { StoryValues } from "./key-values.ts";
import { heldAt, type Values } from "./values.ts";
import { readValues } from "./labels.ts";
import { quorumLabel } from "./quorum.ts";

/** `unanswered`: see unanswered.ts. */
export function barsOf(
  { marks, faults }: Pick<Story, "marks" | "faults">,
  { all: values, of }: StoryValues,
  unanswered: ReadonlyMap<RequestId, RecordedEvent>,
  style: StoryStyle,
  awaitedBy: (request: RecordedEvent) => string | undefined,
  isAbandoned: (request: RecordedEvent) => boolean,
): Bar[] {
  const nameOf = (node: string, request: string | undefined) =>
    `${style.answersAnywhere ? "" : node} ${request}`;
  const replies = new Map(
    marks.flatMap((mark) =>
      mark.events
        .filter(isReply)
        .map((reply) => [nameOf(mark.node, requestOf(reply)), { mark, reply }] as const),
    ),
  );
  // Nobody has written the value of a set, and a new value may change the short form of another. So all come first.
  for (const { reply } of replies.values()) readValues(reply, values.shorten);
  const endOf = ({ node, x }: Mark) =>
    faults.find(
      (fault) => (fault.kind === "down" || fault.kind === "gap") && fault.node === node && fault.from > x,
    );
  const knownOf = oncePer(({ changes }: Values) =>
    [...changes.values()].flat().flatMap((change) => change.values),
  );
  return marks.flatMap((asked): Bar[] => {
    const { request, label } = asked;
    if (request === null || label === null || !isRequest(asked.lead)) return [];
    const answer = replies.get(nameOf(asked.node, request));
    const client = style.clientOf && { client: style.clientOf(asked.lead) };
    const bar = { ...client, request, asked, from: asked.x, value: asked.value, quorum: null };
    if (unanswered.has(request)) {
      const end = faults.find(({ event }) => event === unanswered.get(request)!.id) ?? endOf(asked);
      const result = (end?.from ?? Infinity) < asked.x ? "too late" : "no response";
      const text = `${label}: ${result}`;
      return [
        {
          ...bar,
          to: Math.max(asked.x, end?.from ?? asked.x),
          answered: null,
          outcome: "failed",
          text,
          result,
        },
      ];
    }
    if (answer === undefined) {
      const end = style.look.clientsAtNodes ? undefined : endOf(asked);
      const awaited = end === undefined ? awaitedBy(asked.lead) : undefined;
      if (awaited !== undefined)
        return [{ ...bar, to: null, answered: null, outcome: "open", text: `${label}: ${awaited}`, awaited }];
      const isDown = end?.kind === "down";
      const result = end === undefined ? "in flight" : isDown ? "no response" : "response not recorded";
      const text = `${label}: ${result}`;
      return [
        { ...bar, to: end?.from ?? null, answered: null, outcome: isDown ? "failed" : "open", text, result },
      ];
    }
    const { mark, reply } = answer;
    if (isAbandoned(asked.lead)) {
      const text = `${label}: too late, the client gave up`;
      return [{ ...bar, to: mark.x, answered: mark, outcome: "failed", text, result: "too late" }];
    }
    const [read, ...others] = readValues(reply, values.shorten) ?? [];
    const isRead = (value: Value) => value.text === read && others.length === 0;
    const own = of(asked.lead).values;
    return [
      {
        ...bar,
        to: mark.x,
        answered: mark,
        outcome: fieldOf(reply, "ok") === true ? "ok" : "failed",
        text: `${label}: ${style.outcome(reply, values.shorten)}`,
        ...(style.briefOutcome && { result: style.briefOutcome(reply) }),
        quorum: quorumLabel(asked.lead, reply),
        value: asked.value ?? heldAt(own, reply).find(isRead) ?? knownOf(own).findLast(isRead) ?? null,
      },
    ];
  });
}

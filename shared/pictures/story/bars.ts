/** The clients' requests as bars. That of a request which one step takes and answers has no length. */
import { isReply, isRequest, requestOf } from "../../trace/requests.ts";
import { fieldOf } from "../../trace/typed.ts";
import type { StoryStyle } from "./style.ts";
import type { Bar, Fault, Mark, Value } from "./types.ts";
import { heldAt, type Values } from "./values.ts";
import { readValues } from "./labels.ts";
import { quorumLabel } from "./quorum.ts";

/** `endOf`: the end of the node's process after a mark, or the gap in its lane; undefined when there is neither. */
export function barsOf(
  marks: readonly Mark[],
  values: Values,
  endOf: (mark: Mark) => Fault | undefined,
  style: StoryStyle,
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
  const known = [...values.changes.values()].flat().flatMap((change) => change.values);
  return marks.flatMap((asked): Bar[] => {
    const { request, label } = asked;
    if (request === null || label === null || !isRequest(asked.lead)) return [];
    const answer = replies.get(nameOf(asked.node, request));
    const client = style.clientOf && { client: style.clientOf(asked.lead) };
    const bar = { ...client, request, asked, from: asked.x, value: asked.value, quorum: null };
    if (answer === undefined) {
      const end = style.look.clientsAtNodes ? undefined : endOf(asked);
      const isDown = end?.kind === "down";
      const text = `${label}: ${end === undefined ? "under way" : isDown ? "no answer" : "answer not recorded"}`;
      return [{ ...bar, to: end?.from ?? null, answered: null, outcome: isDown ? "failed" : "open", text }];
    }
    const { mark, reply } = answer;
    const [read, ...others] = readValues(reply, values.shorten) ?? [];
    const isRead = (value: Value) => value.text === read && others.length === 0;
    return [
      {
        ...bar,
        to: mark.x,
        answered: mark,
        outcome: fieldOf(reply, "ok") === true ? "ok" : "failed",
        text: `${label}: ${style.outcome(reply, values.shorten)}`,
        quorum: quorumLabel(asked.lead, reply),
        value: asked.value ?? heldAt(values, reply).find(isRead) ?? known.findLast(isRead) ?? null,
      },
    ];
  });
}

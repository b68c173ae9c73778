/** The clients' requests as bars. A request that one step takes and answers has no length, and so no bar. */
import { clientOf } from "../../trace/clients.ts";
import { isReply, isRequest, requestOf } from "../../trace/requests.ts";
import type { Bar, Fault, Mark, Story, Value } from "./types.ts";
import { heldAt, type Values } from "./values.ts";
import { outcomeLabel, quorumLabel, readValues } from "./labels.ts";
import { programOutcome } from "../../kinds/program/story/meaning.ts";
import { systemOutcome } from "../../kinds/system/story/meaning.ts";

/** `endOf`: the end of the node's process after a mark, or the gap in its lane; undefined when there is neither. */
export function barsOf(
  marks: readonly Mark[],
  values: Values,
  endOf: (mark: Mark) => Fault | undefined,
  { isProgram, isSystem }: Pick<Story, "isProgram" | "isSystem">,
): Bar[] {
  // A program may hand a request to another node, which then answers the client.
  const nameOf = (node: string, request: string | undefined) => `${isProgram ? "" : node} ${request}`;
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
    const client = isSystem
      ? { client: `client at ${asked.node}` }
      : isProgram && { client: clientOf(asked.lead).replace(/^c\d+$/, "client $&") };
    const bar = { ...client, request, asked, from: asked.x, value: asked.value, quorum: null };
    if (answer === undefined) {
      // The client of a real server outlives the node at which it is located.
      const end = isSystem ? undefined : endOf(asked);
      const isDown = end?.kind === "down";
      const text = `${label}: ${end === undefined ? "under way" : isDown ? "no answer" : "answer not recorded"}`;
      return [{ ...bar, to: end?.from ?? null, answered: null, outcome: isDown ? "failed" : "open", text }];
    }
    const { mark, reply } = answer;
    if (mark === asked) return [];
    const [read, ...others] = readValues(reply) ?? [];
    const isRead = (value: Value) => value.text === read && others.length === 0;
    return [
      {
        ...bar,
        to: mark.x,
        answered: mark,
        outcome: reply.detail?.["ok"] === true ? "ok" : "failed",
        text: `${label}: ${(isSystem ? systemOutcome : isProgram ? programOutcome : outcomeLabel)(reply)}`,
        quorum: quorumLabel(asked.lead, reply),
        value: asked.value ?? heldAt(values, reply).find(isRead) ?? known.findLast(isRead) ?? null,
      },
    ];
  });
}

/** The register's messages in the list of those that wait. It has none that run in the background. */
import type { HandKind } from "../../../lab/hand/types.ts";
import { tracedValue } from "../../../events/traced-value.ts";
import { type Message, register } from "../register.ts";

const words = { READ: "ask", READ_REPLY: "answer", WRITE: "copy", WRITE_ACK: "ack" };

export const registerHand: HandKind<Message> = {
  describe: (body) => register.describe(body),
  replies: ["reply"],
  handlingOf: (body) => ({
    lane: "listed",
    words: body.kind === "WRITE" && body.about.op === "get" ? "write-back" : words[body.kind],
    ...("version" in body && {
      values: body.version.value === null ? [] : [tracedValue(body.version.value)],
    }),
  }),
};

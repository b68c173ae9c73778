#!/usr/bin/env node
/** Mistakes of the workload echo. */
import "../echo.mjs";
import { after, isLastNode, makeMistake, onReply } from "./mistakes.mjs";

const change = (edit) => onReply("echo", ({ echo }) => ({ echo: edit(echo) }));

makeMistake({
  /** Turns the text into JSON, although the library does that too. */
  quoted: () => change((text) => JSON.stringify(text)),

  "node-adds-newline": () => change((text) => (isLastNode() ? `${text}\n` : text)),

  "null-late"() {
    const isLate = after(3);
    change((text) => (isLate() ? null : text));
  },
});

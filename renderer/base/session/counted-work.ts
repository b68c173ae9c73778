/** Makes every command to the lab count as work (../working.ts), so that no view has to remember the sign. */
import type { CommandName, LabConnection } from "../../../shared/contract/contract.ts";
import { whileWorking } from "../working.ts";

/** The window sends these by itself, again and again, and nobody waits for them. */
const polls: readonly CommandName[] = [
  "events.density",
  "events.ofKey",
  "events.outline",
  "events.page",
  "events.piece",
  "events.requests",
  "lab.state",
  "node.storage",
];
/** A client's request is drawn as open, and by hand it stays so for as long as the user likes. */
const requests: readonly CommandName[] = ["data.delete", "data.get", "data.put", "hand.answer", "node.call"];
/** A transfer shows its own progress. */
const transfers: readonly CommandName[] = ["transfer.read", "transfer.wait", "transfer.write"];
const uncounted: ReadonlySet<CommandName> = new Set([...polls, ...requests, ...transfers]);

export const withCountedWork = (lab: LabConnection): LabConnection => ({
  call: ((name: CommandName, params: never) => {
    const answer = lab.call(name, params);
    return uncounted.has(name) ? answer : whileWorking(answer);
  }) as LabConnection["call"],
  on: (name, listener) => lab.on(name, listener),
  onConnected: (listener) => lab.onConnected(listener),
  close: () => lab.close(),
});

/** Exports a session as the scenario of what was done in it by hand. */
import { badInput } from "../../shared/contract/errors.ts";
import type { SessionPart } from "../../shared/contract/transfer.ts";
import { HandEvents } from "../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../shared/formats/saved-scenario/saved-scenario.ts";
import type { RedactedSession } from "../sessions/redacted.ts";
import { batchEvents, type Report } from "./recording.ts";

/** Returns the text of the file. Throws LabError. */
export async function scenarioOf(
  session: RedactedSession,
  { key, to, load, membership: _membership, ...others }: SessionPart,
  report: Report,
  warn: (sentence: string) => void,
): Promise<string> {
  const [other] = Object.keys(others);
  if (other !== undefined)
    throw badInput(
      `A scenario needs every fault from the beginning, so --${other} cannot choose a part of it: use --key or --to.`,
    );
  const manual = new HandEvents(load);
  for (let after = 0; after < session.last; after += batchEvents) {
    await report({ words: "Reading the recording", share: after / session.last });
    manual.add(session.page(after, batchEvents));
  }
  await report({ words: "Trying the scenario", share: null });
  const { text, notes } = savedScenario(manual, { name: session.meta.name, key, to });
  for (const note of notes) warn(note);
  return text;
}

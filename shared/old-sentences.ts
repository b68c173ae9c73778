/**
 * Reads facts from the sentences of releases up to 0.9.0, whose recordings have no fields for them. Call these
 * functions only where the field is absent. The patterns match what those releases wrote, so they must not change when
 * a current message is reworded.
 */
/** The `finding` of the event "property-broken". */
export function oldFinding(
  name: string,
  text: string,
): { isFalse: boolean; isFalseAtEnd: boolean; blamesNoStep: boolean; reason: string } {
  const atEnd = `"${name}" is false at the end.`;
  const opening = [`"${name}" is false.`, atEnd].find((each) => text.startsWith(each));
  return {
    isFalse: opening !== undefined,
    isFalseAtEnd: opening === atEnd,
    blamesNoStep: text.endsWith("No single step is to blame."),
    reason: text.slice(opening?.length ?? 0).trim(),
  };
}

/** Whether the event with this `text` reports the result that has `found` this. A judge may add to a proof's text. */
export const isOldReportOf = (found: string, text: string): boolean => found.startsWith(text);

/** Whether a "raft-request" has this `type`. Its text names a transaction with its keys, and shortens a long name. */
export function isOldRequestOfType(text: string, type: string): boolean {
  const [name = ""] = text.split(" on ");
  return name === type || (name.endsWith("…") && type.startsWith(name.slice(0, -1)));
}

/** The `isUnnamed` of a request whose protocol the lab could not read. */
export const isOldUnnamedRequest = (request: string): boolean => request === "a request";

/** The `headline` of the event "misbehaved" about a crash. */
export const oldCrashHeadline = (text: string): string => text.split(/(?<=\.) /u)[0]!;

/** The words of a "step" without `namedRequests`. The nodes and keys of its requests are among them. */
export const oldWordsOf = (words: string): string[] => words.split(/[,:]?\s+/);

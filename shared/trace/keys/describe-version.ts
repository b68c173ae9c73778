/** Names a version of a key as people know it: by its value. Its dot means nothing to them. */
import type { RecordedEvent } from "../../events/event.ts";
import type { Write } from "./versions.ts";
import { detailOf } from "../../events/typed.ts";

/** The trace does not have long values. */
export const describeVersion = ({ op, value, node }: Pick<Write, "op" | "value" | "node">): string =>
  op === "delete" ? "the deletion" : value === null ? `the value written at ${node}` : `“${value}”`;

/** Names a version so that it differs from another one: of two deletions, or two equal values. */
export function describeBeside(write: Write, other: Write): string {
  const name = describeVersion(write);
  if (name !== describeVersion(other)) return name;
  if (write.node !== other.node)
    return `${name} ${write.op === "delete" ? "made" : "written"} at ${write.node}`;
  const noun = write.op === "delete" ? "deletion" : write.value === null ? "value" : name;
  return `the ${write.stored < other.stored ? "first" : "second"} ${noun}`;
}

/** What the client did. */
export const describeWrite = ({ op, value }: Pick<Write, "op" | "value">): string =>
  op === "delete" ? "deleted the key" : value === null ? "wrote a value" : `wrote “${value}”`;

/** ", beside 2 concurrent ones" for an event that counts siblings; otherwise empty. */
export function siblingsNote(event: RecordedEvent): string {
  const { siblings: count = 1 } = detailOf(event, "stored", "reply");
  return count > 1 ? `, beside ${count - 1} concurrent ${count === 2 ? "one" : "ones"}` : "";
}

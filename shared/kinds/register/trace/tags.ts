/** The tags of the register's versions, as the window shows them: "(2, node-1)" is the counter and the writer. */
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf } from "../../../events/typed.ts";
import type { Carried } from "../../../trace/decisions/numbers.ts";

export const tagText = ({ counter, writer }: { readonly counter: number; readonly writer: string }): string =>
  `(${counter}, ${writer})`;

/** Takes the name of a version, "counter:writer". */
export function tagOfVersion(name: string): string | null {
  const [, counter, writer] = /^(\d+):(.+)$/.exec(name) ?? [];
  return writer === undefined ? null : tagText({ counter: Number(counter), writer });
}

export function carriedByRegister(send: RecordedEvent): Carried[] {
  const { version, value } = detailOf(send, "send");
  if (version === undefined) return [];
  const content = { op: value === undefined ? "delete" : "put", value: value ?? null } as const;
  return [{ numbers: tagOfVersion(version), content, dot: version }];
}

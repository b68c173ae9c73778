import { jsonOf } from "../../text/escape.ts";
import type { Source } from "./source.ts";
import { faultsField } from "./labels.ts";

export function* jsonLines({ history, isWanted }: Source): Generator<string> {
  for (const event of history.all)
    if (isWanted(event)) yield `${jsonOf({ ...event, ...faultsField(history, event) })}\n`;
}

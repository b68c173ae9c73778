/** The parts that the sentences about Raft's decisions share. */
import { listed } from "../../../../../text/listed.ts";
import { truncated } from "../../../../../text/phrases.ts";
import type { Decision } from "../../../../../trace/decisions/decision.ts";
import { naturalOrder } from "../../../../../trace/event-log.ts";
import type { Span } from "../../../raft/decisions.ts";
import { describeEntries, nodeOf } from "../state.ts";

export type Wording = Omit<Decision, "event" | "signature">;

const valueLengthMax = 16;

/** "entry 5 (milk)", or "entries 5 to 7". */
export const describeSpan = ({ first, last, value }: Span): string =>
  describeEntries(first, last) + (value === undefined ? "" : ` (${truncated(value, valueLengthMax)})`);

export const itOrThem = ({ first, last }: Span): string => (first === last ? "it" : "them");

export const listedNodes = (members: readonly string[]): string =>
  listed(members.map(nodeOf).sort(naturalOrder));

/** "A has", or "A and B have". */
export const nodesHave = (members: readonly string[]): string =>
  `${listedNodes(members)} ${members.length === 1 ? "has" : "have"}`;

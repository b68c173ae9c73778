/** What the register adds to the common events: the field `decided`, with the values that a node decided by. */
import { list, nullable, number, oneOf, optional, text, texts } from "../../../events/schema.ts";
import { type Variant, variants, whole } from "../../../events/variants.ts";

/** A value with its tag. A node that has nothing has the counter 0. */
const tagged = { counter: number, writer: text, value: nullable(text) };
const version = whole(tagged);
const answers = list(whole({ node: text, ...tagged }));
const round = oneOf("read", "write");

const kinds = {
  /** A write has the answers of a majority, and takes the tag `chosen`. */
  "tag-chosen": { answers, chosen: version },
  /** A read has the answers of a majority. The first of these kinds writes back. */
  "written-back": { answers, highest: version },
  "read-returned": { answers, highest: version },
  "value-kept": { had: version, got: version },
  "value-ignored": { had: version, got: version },
  "majority-reached": { answered: texts, version },
  "majority-missed": { answered: texts, round },
  "round-repeated": { silent: texts, round },
};

export const decided = optional(variants(kinds));
export type Decided = Variant<typeof kinds>;

export const registerEvents = {
  /**
   * `decided` says what the node decided on a message, or why it repeats one: its `kind`, and the tags or responses.
   */
  send: { decided },
  /** `decided` has the tag that the node had, and the one that it got. */
  stored: { decided },
  /** `decided` says which nodes have responded. */
  reply: { decided },
  /** It has `decided` if the node is a majority by itself. */
  request: { decided },
};

/** The names of the events that can hold each kind. A decision goes to the latest such event of its step. */
export const holdersOfDecided: Readonly<Record<Decided["kind"], readonly string[]>> = {
  "tag-chosen": ["READ_REPLY", "request"],
  "written-back": ["READ_REPLY", "request"],
  "read-returned": ["reply"],
  "value-kept": ["stored"],
  "value-ignored": ["WRITE"],
  "majority-reached": ["reply"],
  "majority-missed": ["reply"],
  "round-repeated": ["READ", "WRITE"],
};

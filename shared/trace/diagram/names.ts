/** The two event clocks of the store and the register. Whatever shows one of them calls it by this name. */
export const eventClocks = ["diagram", "node"] as const;
/** The clock that counts the story of all the user's keys, or the one that the node stores. */
export type EventClock = (typeof eventClocks)[number];

interface ClockWords {
  /** Inside a sentence. */
  readonly name: string;
  readonly title: string;
  /** Its definition, after "counts". */
  readonly counts: string;
  /** What light cones and comparisons follow while it is shown. */
  readonly order: string;
}

export const clockWords: Readonly<Record<EventClock, ClockWords>> = {
  diagram: {
    name: "diagram clock",
    title: "Diagram clock",
    counts: "your keys' requests and their messages",
    order: "the diagram clock",
  },
  node: {
    name: "node's clock",
    title: "Node's clock",
    counts: "every event, drawn or not",
    order: "the true order",
  },
};

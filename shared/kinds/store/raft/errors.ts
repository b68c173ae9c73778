/** The two findings after which a member must not go on. The checks stay on in production. */

/** The safety properties of Ongaro and Ousterhout 2014, figure 3. */
type Invariant = "election safety" | "log matching" | "leader completeness" | "state machine safety";

/** Raft's guarantees are broken: by a bug, or by a disk that lost what it had called durable. */
export class InvariantError extends Error {
  readonly invariant: Invariant;

  constructor(invariant: Invariant, message: string) {
    super(message);
    this.name = "InvariantError";
    this.invariant = invariant;
  }
}

/** The member lacks entries that it acknowledged, so it may have forgotten votes too. It needs a new name. */
export class AmnesiaError extends Error {
  constructor(acknowledged: number, lastIndex: number) {
    super(`It acknowledged entry ${acknowledged}, but its log ends at ${lastIndex}.`);
    this.name = "AmnesiaError";
  }
}

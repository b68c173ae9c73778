/**
 * The causal sessions of a simulated cluster's clients. A real node seals a session into a text that the client carries.
 * Here the session never leaves the page, so the client gets a name for it.
 */
import { LabError } from "../../../../contract/errors.ts";
import type { Session } from "../../replication/types.ts";

/** A client sends back the session of its newest answer, so old ones are not needed. */
const keptMax = 200;

export class ClientSessions {
  readonly #cluster: string;
  readonly #kept = new Map<string, Session>();
  #count = 0;

  constructor(cluster: string) {
    this.#cluster = cluster;
  }

  nameOf(session: Session): string {
    const name = `${this.#cluster}.${(this.#count += 1)}`;
    this.#kept.set(name, session);
    if (this.#kept.size > keptMax) this.#kept.delete(this.#kept.keys().next().value!);
    return name;
  }

  /** Throws LabError. */
  named(name: string): Session {
    const session = this.#kept.get(name);
    if (session !== undefined) return session;
    throw new LabError("bad_input", "This session is too old, or of another cluster: begin a new one.");
  }
}

/**
 * The events of programs, with the fields of their `detail`. The host records them, so they have no clock.
 *
 * Nodes have lanes, and so has each service that is used. Clients have none: they are the events "request" and "reply".
 * The name of a message is its `type` in capitals. Its "send" is on the lane of the process that printed it, whatever
 * its `src` says. Its "receive" means that it was written to stdin, not that the program has read it.
 */

/** A body as the JSON text that was sent. */
export interface TracedBody {
  body: string;
  /** The length of the whole text, when `body` is only its beginning. */
  length?: number;
}

/** @public */
export interface ProgramEventDetails {
  /** The detail of each event of the type "send". A "receive" and a "lost" have no body. `src`: it names another sender. */
  send: TracedBody & { src?: string };
  /** The process was started. Each life of a node begins with it. */
  start: Record<string, never>;
  /** A client's message was delivered. The op is "get" for one that only reads, "internal" for set-up, otherwise "put". */
  request: TracedBody & { client: string; type: string };
  /**
   * The process printed the reply, which may be for a request that another node has got. When the client gave up, this
   * is on the lane of the request, with the error "timeout" and without a body.
   */
  reply: Partial<TracedBody> & { client: string; ok: boolean; error?: string };
  /** Lines of stderr. `more` counts lines that were not recorded. */
  log: { text: string; more?: number };
  /** The program broke the protocol. `text` says how, and what to do. `isFatal`: this fails the run. */
  misbehaved: { kind: string; text: string; isFatal?: true };
  /**
   * From here on, the recording lacks something on all lanes, until an event with the same `what` and `isOver`. Without
   * "messages" it still has requests, replies and the messages that were lost at once; without "lost" it lacks the last.
   */
  limited: { what: "messages" | "lost" | "bodies" | "log"; text: string; isOver?: true };
}

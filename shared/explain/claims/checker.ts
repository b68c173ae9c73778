/**
 * The checker of claims: tests what an explanation says against the plain recorded events.
 *
 * It is a second opinion, so it shares no index and no helper with any explainer, and knows no kind of node. It prefers
 * the obvious way to the fast one. But an export explains each failed request, so the usual claims must not cost a pass
 * over all events. A claim that something did not happen fails wherever the recording may lack events.
 */
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { type BlindSpot, blindSpotsIn, isHarmless } from "./blind-spots.ts";
import { type Chain, type Claim, eventsOf, type Lasting, type Pattern, type Span } from "./claim.ts";
import { changesOfLink, changesOfProcess, lasts } from "./conditions.ts";
import { match } from "./matching.ts";
import { inTimeOrder, Recording } from "./recording.ts";

const unless = (holds: boolean, why: string): string | null => (holds ? null : why);

/** The limits of a recording that may hide an event of this sort. A body that was cut says so itself. */
function hiding({ type, name = "log" }: Pattern): string[] {
  const ofMessages = type === "local" ? [] : type === "lost" ? ["messages", "lost"] : ["messages"];
  return (type ?? "local") === "local" && [name].flat().includes("log") ? [...ofMessages, "log"] : ofMessages;
}

export class ClaimChecker {
  readonly #recording: Recording;
  /** For each event, the next one in its lane. */
  #next: ReadonlyMap<RecordedEvent, RecordedEvent | undefined> | undefined;
  #blindSpots: readonly BlindSpot[] | undefined;
  readonly #processes = new Map<string, ReturnType<typeof changesOfProcess>>();

  /** `events`: in any order. */
  constructor(events: readonly RecordedEvent[]) {
    this.#recording = new Recording(events);
  }

  /** Why the claim fails. Null when it holds. */
  refute(claim: Claim): string | null {
    const missing = eventsOf([claim]).find((id) => this.#recording.event(id) === undefined);
    const why = missing === undefined ? this.#test(claim) : `there is no event ${missing}`;
    return why === null ? null : `${why}: ${JSON.stringify(claim)}`;
  }

  #event(id: number): RecordedEvent {
    return this.#recording.event(id)!;
  }

  #test(claim: Claim): string | null {
    const recording = this.#recording;
    switch (claim.kind) {
      case "is":
        return unless(
          match(recording, this.#event(claim.event), claim) === "yes",
          "the event does not match",
        );
      case "dropped": {
        const losses = recording.ends(this.#event(claim.send), "lost");
        const isIt = ({ detail }: RecordedEvent) =>
          claim.reason === undefined || claim.reason === detail?.["reason"];
        return unless(losses.some(isIt), "no such loss is recorded");
      }
      case "arrived":
        return unless(this.#hasArrived(claim.send, claim.before), "it had not arrived");
      case "unarrived": {
        if (this.#hasArrived(claim.send, claim.before)) return "it had arrived";
        const { peer } = this.#event(claim.send);
        return this.#blindness({ type: "receive", node: peer }, { after: claim.send, before: claim.before });
      }
      case "cut": {
        const isCut = (by: number[]) => (claim.by === undefined ? by.length > 0 : by.includes(claim.by));
        const changes = changesOfLink(recording, claim.from, claim.to);
        return unless(lasts(changes, isCut, ...this.#ends(claim)), "that link was not blocked then");
      }
      case "uncut": {
        const changes = changesOfLink(recording, claim.from, claim.to);
        const holds = lasts(changes, (by) => by.length === 0, ...this.#ends(claim));
        return unless(holds, "that link was blocked then");
      }
      case "down":
      case "paused":
      case "running": {
        const changes = this.#processes.getOrInsertComputed(claim.node, (node) =>
          changesOfProcess(recording, node),
        );
        const holds = lasts(changes, (status) => status === claim.kind, ...this.#ends(claim));
        return unless(holds, `the node was not ${claim.kind} then`);
      }
      case "order": {
        const events = claim.events.map((id) => this.#event(id));
        const holds = events.slice(1).every((event, index) => inTimeOrder(events[index]!, event) < 0);
        return unless(holds, "the order was different");
      }
      case "reached":
        return unless(this.#hasChain(claim), "no chain of messages leads there");
      case "unreached":
        if (this.#hasChain(claim)) return "a chain of messages leads there";
        return this.#blindness({ type: "send" }, { after: claim.cause, before: claim.effect });
      case "none": {
        const found = this.#within(claim).find((event) => match(recording, event, claim.of) !== "no");
        return found === undefined ? this.#blindness(claim.of, claim) : `event ${found.id} may be one`;
      }
      case "count": {
        const found = this.#within(claim).filter((event) => match(recording, event, claim.of) === "yes");
        if (found.length < claim.least) return `there are only ${found.length}`;
        if (claim.most === undefined) return null;
        return found.length > claim.most ? `there are ${found.length}` : this.#blindness(claim.of, claim);
      }
    }
  }

  #ends({ at, until = at }: Lasting): [RecordedEvent, RecordedEvent] {
    return [this.#event(at), this.#event(until)];
  }

  /** Happened-before, by a plain search along program order and messages. */
  #hasChain(chain: Chain): boolean {
    const cause = this.#event(chain.cause);
    const effect = this.#event(chain.effect);
    if (cause.node === effect.node && inTimeOrder(cause, effect) <= 0) return true;
    const lanes = this.#recording.lanes.values();
    this.#next ??= new Map(lanes.flatMap((lane) => lane.map((event, at) => [event, lane[at + 1]] as const)));
    // A set is walked in the order of insertion, including what is added on the way.
    const reached = new Set([cause]);
    for (const event of reached) {
      if (event === effect) return true;
      reached.add(this.#next.get(event) ?? event);
      if (event.type === "send")
        for (const arrival of this.#recording.ends(event, "receive")) reached.add(arrival);
    }
    return false;
  }

  #hasArrived(send: number, before: number | undefined): boolean {
    return this.#recording
      .ends(this.#event(send), "receive")
      .some((arrival) => before === undefined || inTimeOrder(arrival, this.#event(before)) < 0);
  }

  /** The events of the span that may match the pattern. */
  #within({ after, before, of }: Span & { readonly of: Pattern }): RecordedEvent[] {
    const recording = this.#recording;
    return recording.between(recording.event(after), recording.event(before), of.name);
  }

  /** Why an event of this sort may be missing from the span. The lab's own lane is always whole. */
  #blindness(pattern: Pattern, { after, before }: Span): string | null {
    if (pattern.node === labLane) return null;
    const recording = this.#recording;
    const [from, to] = [recording.event(after), recording.event(before)];
    const limits = hiding(pattern);
    const spot = (this.#blindSpots ??= blindSpotsIn(recording)).find(
      (each) =>
        each.from <= (to?.at ?? Infinity) &&
        each.to > (from?.at ?? -Infinity) &&
        (each.node === undefined || [pattern.node ?? each.node].flat().includes(each.node)) &&
        (each.what === undefined || limits.includes(each.what)) &&
        !isHarmless(recording, each, from, to),
    );
    return spot?.why ?? null;
  }
}

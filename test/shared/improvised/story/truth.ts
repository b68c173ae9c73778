/** What was true at each moment of a session, read from its plain events. */
import type { RecordedEvent } from "../../../../shared/events/event.ts";

export interface Moment {
  readonly at: number;
  readonly id: number;
}

interface Fields {
  readonly node: string;
  readonly from: string;
  readonly to: string;
  readonly name: string;
  readonly cut: string[];
  readonly settings: Record<string, unknown>;
  readonly dots: string[];
  readonly keys: string[];
  readonly held: string[][];
  readonly values: (string | null)[];
  readonly answered: string[];
  readonly replicas: string[];
  readonly index: number;
  readonly commit: number;
  readonly term: number;
  readonly role: string;
  readonly [other: string]: unknown;
}

export const fields = ({ detail = {} }: RecordedEvent) => detail as unknown as Fields;
export const isUpTo = (a: Moment, b: Moment): boolean => a.at < b.at || (a.at === b.at && a.id <= b.id);
export const endOf = (at: number): Moment => ({ at, id: Infinity });

/** The simulated lab records what it has awaited at its next turn, which comes within this time. */
export const turnMs = 10;

export const linkWords = { loss: "lossy", latency: "slow", duplicate: "duplicating", reorder: "reordering" };
export const diskWords = { slow: "slow", full: "full", fail: "fails" };
/** These break nothing, or another event reports their effect. */
const harmless =
  /^(cluster|effect|load|pace|hand-\w+|waiting|waiting-ended|node-added|node-started|restart|wipe|request-sent|request-failed|request-ended|demonstration|step|compare|note|violation)$/;

const wordsIn = (words: object, given: object, what: string) =>
  Object.entries(words).flatMap(([name, word]) => (name in given ? `${what} ${word}` : []));

/** A fact reads "cut a>b", "link a>b slow", "down a killed", "paused a", "disk a full" or "rule name". */
function factsAfter(before: readonly string[], event: RecordedEvent, cut: readonly string[]): string[] {
  const detail = fields(event);
  const [node, { settings }] = [event.node === "lab" ? detail.node : event.node, detail];
  const without = (pattern: string) => before.filter((fact) => !new RegExp(`^(${pattern})( |$)`).test(fact));
  const down = (how: string) =>
    before.some((fact) => fact.startsWith(`down ${node} `))
      ? [...before]
      : [...without(`(paused|disk|stopping) ${node}`), `down ${node} ${how}`];
  if (event.name === "traitor") return [...before, `traitor ${node}`];
  if (event.node !== "lab") return event.name === "start" ? without(`down ${node}`) : down("stopped");
  switch (event.name) {
    case "kill":
      return down("killed");
    case "exited":
      return down(detail["code"] === 0 ? "stopped" : "crashed");
    case "node-removed":
      return down("stopped").filter((fact) => !fact.includes(">") || !fact.split(/[ >]/).includes(node));
    case "stop":
      return [...before, `stopping ${node}`];
    case "pause":
      return [...before, `paused ${node}`];
    case "resume":
      return without(`paused ${node}`);
    case "partition":
      return [...before, ...detail.cut.map((link) => `cut ${link}`)];
    case "heal":
      return (detail["rules"] === true ? without("rule") : before).filter(
        (fact) => !cut.includes(fact.slice(4)),
      );
    case "link": {
      const link = `${detail.from}>${detail.to}`;
      const blocked = settings["blocked"] === true ? [`cut ${link}`] : [];
      return [...without(`(cut|link) ${link}`), ...blocked, ...wordsIn(linkWords, settings, `link ${link}`)];
    }
    case "disk": {
      if (detail["power-cut"] === true) return down("power cut");
      if (detail["heal"] !== true) return [...before, ...wordsIn(diskWords, detail, `disk ${node}`)];
      const [only] = wordsIn(diskWords, detail["only"] ?? {}, `disk ${node}`);
      return only === undefined
        ? without(`disk ${node}`)
        : before.filter((_, at) => at !== before.indexOf(only));
    }
    case "clock":
      return [...without(`clock ${node}`), ...(detail["offset"] || detail["drift"] ? [`clock ${node}`] : [])];
    case "rule":
      return [...before, `rule ${detail.name}`];
    case "end-rule":
      return without(`rule ${detail.name}`);
    default:
      return [...before, `unknown act ${event.name}`];
  }
}

export class Truth {
  readonly acts: readonly RecordedEvent[];
  readonly locals: readonly RecordedEvent[];
  readonly byMessage: ReadonlyMap<string | undefined, readonly RecordedEvent[]>;
  readonly byRequest: ReadonlyMap<string | undefined, readonly RecordedEvent[]>;
  /** Until when it is known which messages arrive. */
  readonly lastAt: number;
  /** The faults in force after each event that may change them. */
  readonly changes: { readonly event: RecordedEvent; readonly facts: readonly string[] }[] = [];

  /** `isComplete`: the run has ended, so no message can still arrive. */
  constructor(events: readonly RecordedEvent[], { isComplete = false } = {}) {
    this.locals = events.filter(({ type }) => type === "local").sort((a, b) => a.at - b.at || a.id - b.id);
    this.acts = this.locals.filter(({ node }) => node === "lab");
    this.byMessage = Map.groupBy(events, ({ message }) => message);
    this.byRequest = Map.groupBy(this.locals, ({ request }) => request);
    this.lastAt = isComplete ? Infinity : events.reduce((last, { at }) => Math.max(last, at), 0);
    let cut: readonly string[] = [];
    for (const event of this.locals) {
      if (event.node === "lab" ? harmless.test(event.name) : !/^(start|stop|traitor)$/.test(event.name))
        continue;
      this.changes.push({ event, facts: factsAfter(this.changes.at(-1)?.facts ?? [], event, cut) });
      if (event.name === "partition" || event.name === "heal") cut = fields(event).cut ?? [];
    }
  }

  factsAt(moment: Moment): readonly string[] {
    return this.changes.findLast(({ event }) => isUpTo(event, moment))?.facts ?? [];
  }

  isByHand(moment: Moment): boolean {
    const mode = this.acts.findLast((act) => act.name === "hand-mode" && isUpTo(act, moment));
    return mode?.detail?.["on"] === true;
  }

  isDown(node: string, moment: Moment): boolean {
    return this.factsAt(moment).some((fact) => fact.startsWith(`down ${node} `));
  }
}

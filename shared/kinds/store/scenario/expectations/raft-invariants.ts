/**
 * "raft-invariants": turns the trace into the facts that ../../checks/raft.ts judges, for each charter and group.
 *
 * A node that finds an invariant broken counts too, and so does one that has forgotten something although its disk lost
 * nothing. A member whose disk did lose something is not blamed for its own past. Only the harm to the group counts
 * then, such as two leaders in one term.
 */
import { checkRaft, type RaftFact } from "../../checks/raft.ts";
import { labLane, type RecordedEvent } from "../../../../events/event.ts";
import type { RaftEventDetails } from "../../trace/raft-names.ts";
import { type RaftEvent, raftEventOf } from "../raft-groups.ts";
import type { Scenario } from "../../../../scenario/schema.ts";
import { plural } from "../../../../text/phrases.ts";
import { asResult, result } from "../../../../scenario/expectations/subject.ts";
import type { Judge } from "./subject.ts";
import { fieldOf, typed } from "../../../../events/typed.ts";

type Source = Pick<RaftFact, "node" | "event">;

export const judgeRaftInvariants: Judge<"raft-invariants"> = (wanted, subject) => {
  const label = wanted === "hold" ? "Raft's invariants hold" : "an invariant of Raft is broken";
  const verdictIf = (found: typeof wanted) => (found === wanted ? "holds" : "violated");
  const trace = new Trace(subject.scenario.cluster);
  for (const event of subject.inTime) trace.see(event);
  if (trace.groups.size === 0) return result(label, "unknown", "No Raft group was founded.");
  let count = 0;
  for (const { facts } of trace.groups.values()) {
    const verdict = checkRaft(facts);
    if (verdict.verdict === "invalid")
      return asResult(label, verdict, subject, wanted === "hold" ? "valid" : "invalid");
    count += facts.length;
  }
  if (trace.report !== null)
    return result(label, verdictIf("broken"), trace.report.found, [trace.report.event]);
  return result(
    label,
    verdictIf("hold"),
    `${plural(count, "change")} of terms, votes and logs broke no invariant.`,
  );
};

class Trace {
  /** By charter and number. */
  readonly groups = new Map<string, GroupFacts>();
  /** The first violation that the events of one node show alone. */
  report: { readonly found: string; readonly event: RecordedEvent } | null = null;
  readonly #storage: NonNullable<Scenario["cluster"]["storage"]>;
  /** By node and number of the group. */
  readonly #members = new Map<string, { readonly name: string; readonly group: GroupFacts }>();
  /** By node: how often its disk lost something. */
  readonly #losses = new Map<unknown, number>();
  /** By node: the memories that it has had. People read "B" and "B (memory 2)" more easily than members' names. */
  readonly #memories = new Map<string, string[]>();

  constructor({ storage = {} }: Scenario["cluster"]) {
    this.#storage = storage;
  }

  see(recorded: RecordedEvent): void {
    const { node, life, seq } = recorded;
    if (node === labLane && this.#isLoss(recorded)) {
      const hit = fieldOf(recorded, "node");
      this.#losses.set(hit, (this.#losses.get(hit) ?? 0) + 1);
    }
    const event = raftEventOf(recorded);
    if (event === null) return;
    const found = this.#reportIn(event, node);
    if (found !== null) this.report ??= { found, event: recorded };
    if (!("group" in event.detail)) return;
    const place = `${node} ${event.detail.group}`;
    if (event.name === "raft-log" && event.detail.reason === "start") {
      const id = `${event.detail.charter} ${event.detail.group}`;
      const group = this.groups.get(id) ?? new GroupFacts();
      this.groups.set(id, group);
      this.#members.set(place, { name: this.#nameOf(node, event.detail.member), group });
    }
    const member = this.#members.get(place);
    if (member === undefined) return;
    member.group.add(event, { node: member.name, event: { node, life, seq } });
    if (event.name !== "raft-role") return;
    const { term, vote } = event.detail;
    const { votedIn } = member.group;
    if (vote !== null) votedIn.set(member.name, term);
    else if (votedIn.get(member.name) === term)
      this.report ??= { found: `${node} has forgotten its vote in term ${term}.`, event: recorded };
  }

  #reportIn({ name, detail }: RaftEvent, node: string): string | null {
    if (name === "raft-violation") return `${node} found "${detail.invariant}" broken. ${detail.why}`;
    if (name !== "raft-amnesia" || this.#losses.has(node)) return null;
    return `${node} gave up its vote and its log, although its disk had lost nothing. ${detail.why}`;
  }

  #nameOf(node: string, member: string): string {
    const memories = this.#memories.get(node) ?? [];
    this.#memories.set(node, memories);
    const memory = `${member} ${this.#losses.get(node) ?? 0}`;
    if (memories.at(-1) !== memory) memories.push(memory);
    return memories.length === 1 ? node : `${node} (memory ${memories.length})`;
  }

  #isLoss(event: RecordedEvent): boolean {
    const { name, detail } = typed(event);
    const { sync, log } = this.#storage;
    if (name === "disk") return detail.rot !== undefined || (detail.tear === true && sync === "off");
    return (
      ["wipe", "old-disk", "node-removed"].includes(event.name) || (name === "exited" && log === "memory")
    );
  }
}

class GroupFacts {
  readonly facts: RaftFact[] = [];
  /** By member: the latest term in which it voted. */
  readonly votedIn = new Map<string, number>();
  /** What each entry does, by index and term. The log at a start names only terms. */
  readonly #values = new Map<string, string>();

  add({ name, detail }: RaftEvent, source: Source): void {
    const { facts } = this;
    switch (name) {
      case "raft-log":
        return this.#addLog(detail, source);
      case "raft-role": {
        const { role, term, vote } = detail;
        facts.push(
          vote === null
            ? { kind: "term", term, ...source }
            : { kind: "vote", term, candidate: vote, ...source },
        );
        if (role === "leader") facts.push({ kind: "leader", term, ...source });
        return;
      }
      case "raft-append":
        for (const [offset, { term, text, request }] of detail.entries.entries()) {
          const index = detail.index + offset;
          const value = request === undefined ? text : `${text} (${request})`;
          this.#values.set(`${index} ${term}`, value);
          facts.push({ kind: "append", index, term, value, ...source });
        }
        return;
      case "raft-commit":
        facts.push({ kind: "commit", index: detail.index, ...source });
        return;
      default:
    }
  }

  #addLog({ reason, base, baseTerm, terms, last }: RaftEventDetails["raft-log"], source: Source): void {
    const { facts } = this;
    facts.push({ kind: "snapshot", index: base, term: baseTerm, ...source });
    if (reason === "compacted") return;
    if (reason === "start") facts.push({ kind: "restart", applied: base, ...source });
    facts.push({ kind: "truncate", index: base + 1, ...source });
    for (let index = base + 1; index <= last; index++) {
      const [, term] = terms.findLast(([first]) => first <= index)!;
      facts.push({
        kind: "append",
        index,
        term,
        value: this.#values.get(`${index} ${term}`) ?? null,
        ...source,
      });
    }
  }
}

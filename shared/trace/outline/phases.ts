/** The phases of a session while it grows. Each is measured again only when one of its own facts has changed. */
import type { RecordedEvent } from "../../events/event.ts";
import { fieldOf, isLab } from "../../events/typed.ts";
import type { TimeMs } from "../../ids.ts";
import type { Fact } from "../impact/figures.ts";
import { type PhaseFigures, phaseFiguresOf, type PhaseTally, tallyOf } from "../impact/phase-figures.ts";
import { type JudgedPhase, judgePhases, type Phase, type PhaseStart } from "../impact/phases.ts";
import type { TimeSpan } from "../search/subject.ts";
import { lateSpansOf } from "../standstills.ts";
import type { Changes } from "./changes.ts";
import type { Facts } from "./facts.ts";
import type { Table } from "./journal.ts";
import type { Parts } from "./kind.ts";
import type { Margins } from "./margins.ts";
import type { Throughput } from "./throughput.ts";

interface Measured {
  readonly tally: PhaseTally;
  readonly figures: () => PhaseFigures;
}

export class Phases {
  readonly #changes: Changes;
  readonly #margins: Margins;
  readonly #facts: Facts;
  readonly #throughput: Throughput;
  readonly #findsStaleReads: boolean;
  /** By node: when the lab last lost its connection. */
  readonly #unheardSince: Table<string, TimeMs>;
  readonly #gaps: Table<number, TimeSpan>;
  /** The phases whose facts are forgotten. */
  readonly #kept: Table<PhaseStart, Measured>;
  readonly #spans = new WeakMap<PhaseStart, TimeSpan>();
  readonly #measured = new WeakMap<readonly Fact[], Measured>();

  constructor(
    { journal, changes, margins, facts }: Pick<Parts, "journal" | "changes" | "margins" | "facts">,
    throughput: Throughput,
    findsStaleReads: boolean,
  ) {
    [this.#changes, this.#facts, this.#throughput] = [changes, facts, throughput];
    this.#margins = margins;
    this.#findsStaleReads = findsStaleReads;
    this.#unheardSince = journal.table();
    this.#gaps = journal.table();
    this.#kept = journal.table();
    facts.beforeForgetting = (isDue) => {
      for (const [start, span] of this.#withSpans()) {
        const measured = isDue(span) && !this.#kept.all.has(start) ? this.#measure(start, span) : null;
        if (measured === null) continue;
        const figures = measured.figures();
        this.#kept.set(start, { tally: measured.tally, figures: constant(figures) });
      }
    };
  }

  take(event: RecordedEvent): void {
    if (event.op !== "lab") return;
    this.#changes.take(event);
    for (const { from, to } of lateSpansOf(event))
      this.#facts.put(`late-${from}`, { kind: "late", at: from, to });
    if (!isLab(event, "disconnected", "gap")) return;
    const node = fieldOf(event, "node") ?? "";
    if (isLab(event, "disconnected")) this.#unheardSince.set(node, event.at);
    else this.#gaps.set(event.id, { from: this.#unheardSince.get(node) ?? event.at, to: event.at });
  }

  get judged(): JudgedPhase[] {
    const tallied = this.#withSpans().map(([start, span]) => ({
      start,
      span,
      tally: this.#measure(start, span)?.tally ?? null,
      hasGap: this.#gaps.all.values().some(({ from, to }) => span.from <= to && from < span.to),
    }));
    return judgePhases(tallied, (span) => this.#throughput.capacityDuring(span));
  }

  get all(): Phase[] {
    return this.judged.map(({ phase, start, span }, index, all) => {
      const margin = this.#margins.of(this.#changes.place - (all.length - 1 - index));
      return { ...phase, ...(margin && { margin }), figures: this.#measure(start, span)?.figures() ?? null };
    });
  }

  /** A span stays the same object while its times do. */
  #withSpans(): [PhaseStart, TimeSpan][] {
    return this.#changes.starts.map((start, place, all) => {
      const to = all[place + 1]?.from ?? Infinity;
      if (this.#spans.get(start)?.to !== to) this.#spans.set(start, { from: start.from, to });
      return [start, this.#spans.get(start)!];
    });
  }

  #measure(start: PhaseStart, span: TimeSpan): Measured | null {
    const facts = this.#facts.within(span);
    if (facts === null) return this.#kept.get(start) ?? null;
    if (!this.#measured.has(facts)) {
      const { members, broken, isLimited, isByHand } = start;
      const [zones, findsStaleReads] = [this.#changes.zones, this.#findsStaleReads];
      const layout = { members, sides: broken.sides, zones, isLimited, isByHand, findsStaleReads };
      const tally = tallyOf(facts, span);
      let figures: PhaseFigures | undefined;
      this.#measured.set(facts, {
        tally,
        figures: () => (figures ??= phaseFiguresOf(facts, span, tally, layout)),
      });
    }
    return this.#measured.get(facts)!;
  }
}

/** Unlike a closure that is made beside the facts, it does not keep them alive. */
function constant<Value>(value: Value): () => Value {
  return () => value;
}

/** The statements of a sequence diagram, for Mermaid and PlantUML. */
import type { NodeId } from "../../../ids.ts";
import { wrap } from "../../../pictures/drawing/text.ts";
import { escapeLine } from "../../../text/escape.ts";
import { cutSentence } from "../../../pictures/part/left-out.ts";
import {
  type Diagram,
  type FaultRow,
  isOfLab,
  type Message,
  type Row,
  type StepRow,
  type StubRow,
  type Work,
} from "./types.ts";

/** Lanes are given by their place from the left. `lines` are broken, but not escaped. */
export type Statement = { readonly lines: readonly string[] } & (
  | { readonly kind: "note"; readonly look: NoteStyle; readonly first: number; readonly last: number }
  | {
      readonly kind: "arrow";
      readonly from: number;
      readonly to: number;
      /** Its message left at the note with the same number. */
      readonly isNumbered: boolean;
      readonly isLost: boolean;
    }
  | { readonly kind: "activate" | "deactivate"; readonly lane: number }
);

export type NoteStyle = "step" | "failure" | "fault" | "caption" | "remark";

/** Letters in a line at one lane, and at most in one across all lanes. */
const widths = { lane: 32, all: 64 };

/** Chinese and Japanese letters are twice as wide. */
const lettersIn = (text: string): number => text.length + (text.match(/[\u2e80-\ud7ff]/g)?.length ?? 0);

const broken = (lines: readonly string[], width: number, { keepsBreaks }: Diagram): string[] =>
  lines.flatMap((line) =>
    keepsBreaks && line.includes("\n")
      ? line.split("\n")
      : wrap(escapeLine(line), { size: 1, weight: 400 }, width, lettersIn),
  );

/** `lettersAcross`: how many fit into a line of a note across all lanes, if the note does not grow with its text. */
export function statementsOf(diagram: Diagram, lettersAcross = Infinity): Statement[] {
  const sequence = new Sequence(diagram, Math.min(lettersAcross, widths.all));
  return [...diagram.rows.flatMap((row) => sequence.of(row)), ...sequence.end()];
}

/**
 * Finds the messages that a level arrow would tell wrongly. Such an arrow stands where its message ends, and also says
 * that the message left there. That is wrong when the sender or the lab has done something in between.
 * The messages whose sends need a note in their own place, each with the number that ties the note to its arrows.
 */
function numberedSends(rows: readonly Row[]): ReadonlyMap<Message, number> {
  /** The messages of each node's latest step, since the lab's latest act. */
  const fresh = new Map<NodeId, Set<Message>>();
  const late = new Set<Message>();
  for (const row of rows) {
    if (isOfLab(row)) {
      fresh.clear();
      continue;
    }
    const ended = row.kind === "step" ? row.received : row.message;
    // The second arrival of a duplicated message is late too: two plain arrows would be two sends.
    if (ended !== null && fresh.get(ended.from)?.delete(ended) !== true) late.add(ended);
    if (row.kind === "step") fresh.set(row.node, new Set(row.sent));
  }
  const inOrder = rows.flatMap((row) => (row.kind === "step" ? row.sent : []));
  return new Map(
    inOrder.filter((message) => late.has(message)).map((message, index) => [message, index + 1]),
  );
}

class Sequence {
  readonly #diagram: Diagram;
  readonly #numbers: ReadonlyMap<Message, number>;
  readonly #places: ReadonlyMap<NodeId, number>;
  /** A lane has one bar while any request or span is open: the bars of these languages cannot overlap freely. */
  readonly #open = new Map<NodeId, readonly Work[]>();
  /** A bar that ends with a step lasts until the plain arrows of that step are drawn. */
  readonly #lastArrows = new Map<NodeId, Set<Message>>();
  readonly #lettersAcross: number;

  constructor(diagram: Diagram, lettersAcross: number) {
    this.#diagram = diagram;
    this.#lettersAcross = lettersAcross;
    this.#numbers = numberedSends(diagram.rows);
    this.#places = new Map(diagram.lanes.map(({ node }, place) => [node, place]));
  }

  of(row: Row): Statement[] {
    if (row.kind === "step") return this.#step(row);
    if (row.kind === "stub") return [this.#stub(row), ...this.#behind(row.message)];
    return row.kind === "fault" ? this.#fault(row) : [this.#note("caption", null, [row.text])];
  }

  end(): Statement[] {
    const { remarks, beyond } = this.#diagram;
    const lines = [
      ...(beyond === 0 ? [] : [cutSentence(beyond)]),
      ...(this.#numbers.size === 0 ? [] : ["A dashed arrow was sent earlier, at the note with its number."]),
      ...remarks,
    ];
    const bars = [...this.#open.keys()].flatMap((node) => this.#bar(node, []));
    return lines.length === 0 ? bars : [...bars, this.#note("remark", null, lines)];
  }

  #step({ node, received, lines, sent, opens, closes, isFailure }: StepRow): Statement[] {
    const sends = sent.flatMap((message) => {
      const number = this.#numbers.get(message);
      return number === undefined ? [] : this.#sendLines(message, `(${number}) sends`);
    });
    const all = [...lines, ...sends];
    const arrow = received === null ? [] : [this.#arrow(received, null), ...this.#behind(received)];
    const open = [...(this.#open.get(node) ?? []), ...opens].filter((work) => !closes.includes(work));
    const plain = sent.filter((message) => !this.#numbers.has(message));
    if (open.length === 0) this.#lastArrows.set(node, new Set(plain));
    return [
      ...arrow,
      ...(open.length > 0 ? this.#bar(node, open) : []),
      ...(all.length === 0 ? [] : [this.#note(isFailure ? "failure" : "step", node, all)]),
      ...(open.length === 0 && plain.length === 0 ? this.#bar(node, []) : []),
    ];
  }

  #behind(message: Message): Statement[] {
    const last = this.#lastArrows.get(message.from);
    return last?.delete(message) === true && last.size === 0 ? this.#bar(message.from, []) : [];
  }

  #stub({ message, fate, reason }: StubRow): Statement {
    if (fate === "lost") return this.#arrow(message, reason === null ? "(lost)" : `(lost: ${reason})`);
    return this.#note(
      "step",
      message.from,
      this.#sendLines(message, `(${fate === "under way" ? "in flight" : fate}) sends`),
    );
  }

  #fault({ node, lines, down, gap }: FaultRow): Statement[] {
    if (gap !== undefined) return [this.#note("caption", node, lines), ...this.#bar(node!, [])];
    return [this.#note("fault", node, lines), ...down.flatMap((each) => this.#bar(each, []))];
  }

  #bar(node: NodeId, open: readonly Work[]): Statement[] {
    const wasBusy = (this.#open.get(node) ?? []).length > 0;
    this.#open.set(node, open);
    if (wasBusy === open.length > 0) return [];
    return [{ kind: wasBusy ? "deactivate" : "activate", lane: this.#places.get(node)!, lines: [] }];
  }

  #sendLines({ phrase, to, isQuoted }: Message, sends: string): string[] {
    const receiver = this.#diagram.lanes[this.#places.get(to)!]!.name;
    if (phrase === "") return [`${sends} to ${receiver}`];
    return isQuoted ? [`${sends} to ${receiver}:`, phrase] : [`${sends} “${phrase}” to ${receiver}`];
  }

  #arrow(message: Message, loss: string | null): Statement {
    const number = this.#numbers.get(message);
    const phrase = [
      number !== undefined && `(${number})`,
      message.phrase,
      loss,
      message.isGuessed && "(guessed)",
    ];
    return {
      kind: "arrow",
      from: this.#places.get(message.from)!,
      to: this.#places.get(message.to)!,
      isNumbered: number !== undefined,
      isLost: loss !== null,
      lines: broken([phrase.filter(Boolean).join(" ")], widths.lane, this.#diagram),
    };
  }

  /** Without a node it spans all lanes. */
  #note(look: NoteStyle, node: NodeId | null, lines: readonly string[]): Statement {
    const place = node === null ? undefined : this.#places.get(node)!;
    const [first, last] = [place ?? 0, place ?? this.#places.size - 1];
    return {
      kind: "note",
      look,
      first,
      last,
      lines: broken(lines, node === null ? this.#lettersAcross : widths.lane, this.#diagram),
    };
  }
}

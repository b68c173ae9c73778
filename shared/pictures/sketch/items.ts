/** Follows the lines of a sketch from top to bottom, and keeps track of the messages under way and the crashed lanes. */
import type { Mutable } from "../../mutable.ts";
import { listed } from "../../text/listed.ts";
import { lanesIn, lanesMax } from "./lanes.ts";
import { guessed, messageName } from "./names.ts";
import { type Message, type Receipt, spelled, unquoted, withSender } from "./notation.ts";
import type { Problems } from "./problems.ts";
import type { Numbered } from "./read.ts";
import type { Copy, Item, Send, SketchLane } from "./types.ts";

/** The story level draws so much as a whole (../story/choose.ts). A loss and a copy of a broadcast count as events. */
const eventsMax = 400;
const crashesMax = 40;

interface UnderWay {
  readonly send: Send;
  readonly copy: Mutable<Copy>;
}

/** `end`: the first line that was not read, because the sketch is too large or has too many mistakes. */
export function itemsOf(
  read: readonly Numbered[],
  lanes: ReadonlyMap<string, SketchLane>,
  problems: Problems,
): { items: readonly Item[]; end: number } {
  const course = new Course(read, lanes, problems);
  for (const statement of read) {
    const [{ line }, count] = [statement, course.items.length];
    const extra = lanesIn(statement).find((word) => !lanes.has(word));
    if (extra === undefined) course.follow(statement);
    const excess = extra === undefined ? course.excess : `${lanesMax} lanes, and "${extra}" is one more`;
    if (excess !== null)
      problems.add(
        line,
        `A sketch can have ${excess}. Nothing from this line on is read: split the sketch into several.`,
      );
    if (excess !== null || problems.isFull) return { items: course.items.slice(0, count), end: line };
  }
  course.end();
  return { items: course.items, end: Infinity };
}

const called = (text: string): string => (text === "" ? "The message" : `The message "${text}"`);

class Course {
  readonly items: Item[] = [];
  readonly #read: readonly Numbered[];
  readonly #lanes: ReadonlyMap<string, SketchLane>;
  readonly #problems: Problems;
  /** The line in which each lane that is down has crashed. */
  readonly #down = new Map<SketchLane, number>();
  #underWay: UnderWay[] = [];
  /** Losses and copies of broadcasts. */
  #extra = 0;
  #crashes = 0;

  constructor(read: readonly Numbered[], lanes: ReadonlyMap<string, SketchLane>, problems: Problems) {
    [this.#read, this.#lanes, this.#problems] = [read, lanes, problems];
  }

  get excess(): string | null {
    if (this.items.length + this.#extra > eventsMax) return `${eventsMax} events, and this one has more`;
    return this.#crashes > crashesMax ? `${crashesMax} crashes, and this one has more` : null;
  }

  follow(statement: Numbered): void {
    const { line, kind } = statement;
    if (kind === "problem") return this.#problems.add(line, statement.message, statement.level);
    if (kind === "message") return this.#send(statement);
    if (kind === "receipt") return this.#receive(statement);
    if (kind === "arrival" || kind === "loss") return this.#endWay(line, statement.text, kind === "loss");
    if (kind !== "local" && kind !== "crash" && kind !== "restart") return;
    const lane = this.#lanes.get(statement.lane)!;
    if (kind === "restart" && !this.#down.delete(lane))
      return this.#problems.add(
        line,
        `${lane.name} cannot restart, because it is running. Write "${spelled(lane.word)} crashes" before this line.`,
      );
    if (!this.#isUp(lane, line)) return;
    this.items.push({ kind, line, lane, text: statement.text, lines: statement.lines });
    if (kind !== "crash") return;
    this.#down.set(lane, line);
    this.#crashes += 1;
  }

  end(): void {
    for (const [send, open] of Map.groupBy(this.#underWay, (each) => each.send)) {
      const at = send.copies.length > 1 ? ` at ${listed(open.map(({ copy }) => copy.to.name))}` : "";
      const advice = `Add the line "${`... ${messageName(send)}`.trim()}" where it arrives, or write "-x" for a message that is lost.`;
      this.#problems.add(send.line, `${called(messageName(send))} never arrives${at}. ${advice}`, "warning");
    }
  }

  #isUp(lane: SketchLane, line: number): boolean {
    const since = this.#down.get(lane);
    if (since !== undefined)
      this.#problems.add(
        line,
        `${lane.name} has crashed in line ${since}. Write "${spelled(lane.word)} restarts" before this line.`,
      );
    return since === undefined;
  }

  #send({ line, from, to, text, lines, way, name }: Numbered<Message>): void {
    const lane = this.#lanes.get(from)!;
    if (!this.#isUp(lane, line)) return;
    const named = to === "all" ? this.#lanes.values() : new Set(to.map((word) => this.#lanes.get(word)!));
    const copies = [...named]
      .filter((other) => other !== lane)
      .map((other): Mutable<Copy> => ({ to: other, fate: "under way" }));
    if (copies.length === 0) {
      if (to === "all")
        this.#problems.add(
          line,
          'There is no other lane to send to. Name the lanes, as in "lanes: P, Q, R".',
        );
      else if (way === "at once") this.items.push({ kind: "local", line, lane, text, lines });
      else
        this.#problems.add(
          line,
          "A message to its own sender is drawn as one event, so it cannot be lost or arrive later.",
        );
      return;
    }
    const send: Send = { kind: "send", line, lane, text, lines, name, copies };
    this.items.push(send);
    if (copies.length > 1) this.#extra += copies.length;
    if (way === "later") this.#underWay.push(...copies.map((copy) => ({ send, copy })));
    else for (const copy of copies) this.#settle({ send, copy }, line, way === "lost");
  }

  /** A message that reaches a crashed lane is lost too. */
  #settle({ send, copy }: UnderWay, line: number, isLost: boolean, name?: string): void {
    copy.endLine = line;
    copy.fate = isLost || this.#down.has(copy.to) ? "lost" : "arrived";
    if (copy.fate === "lost") this.#extra += 1;
    else
      this.items.push({
        kind: "receive",
        line,
        lane: copy.to,
        text: send.text,
        lines: send.lines,
        name,
        send,
      });
  }

  #receive({ line, lane: word, text, name }: Numbered<Receipt>): void {
    const lane = this.#lanes.get(word)!;
    if (!this.#isUp(lane, line)) return;
    const coming = this.#underWay.filter(({ copy }) => copy.to === lane);
    const ended = firstCalled(text, coming) ?? this.#bySender(line, text, coming);
    if (typeof ended === "string") return this.#problems.add(line, ended);
    this.#underWay = this.#underWay.filter((each) => each !== ended);
    this.#settle(ended, line, false, name);
  }

  /** The message of "m from P", or a sentence that says why there is none. */
  #bySender(line: number, written: string, coming: readonly UnderWay[]): UnderWay | string {
    const [text, word] = withSender(written);
    const sender = this.#lanes.get(word);
    if (sender === undefined) return this.#whyNot(line, written);
    const any = firstCalled(text, coming);
    if (any === undefined) return this.#whyNot(line, text);
    const own = coming.filter(({ send }) => send.lane === sender);
    return firstCalled(text, own) ?? `${called(text)} comes from ${any.send.lane.word}, not from ${word}.`;
  }

  /** Among messages with the same name, the oldest one is meant. */
  #endWay(line: number, written: string, isLost: boolean): void {
    const fitting = this.#underWay.filter(({ send, copy }) => isCalled(written, send, copy.to));
    const ended = fitting.filter(({ send }) => send === fitting[0]!.send);
    if (ended.length === 0) return this.#problems.add(line, this.#whyNot(line, written));
    this.#underWay = this.#underWay.filter((each) => !ended.includes(each));
    for (const each of ended) this.#settle(each, line, isLost);
  }

  #whyNot(line: number, written: string): string {
    if (written === "") return 'The name of the message is missing. Write it as in "... m1".';
    const name = unquoted(written.replace(/ at .*/, ""));
    const isIt = (send: Pick<Send, "text" | "name">) =>
      namesOf(send).some((each) => each === name || each === written);
    const open = this.#underWay.filter(({ send }) => isIt(send)).map(({ copy }) => copy.to.word);
    if (open.length > 0) return `${called(name)} is only in flight to ${listed(open)}.`;
    const later = this.#read.find((each) => each.line > line && each.kind === "message" && isIt(each));
    if (later !== undefined)
      return `${called(name)} cannot arrive before it is sent in line ${later.line}. Move this line below that one.`;
    const earlier = this.items.findLast((item) => item.kind === "send" && isIt(item));
    if (earlier !== undefined)
      return `${called(name)} of line ${earlier.line} is not in flight any more. A message stays in flight if its line ends with "...", and it arrives once.`;
    const names = this.#underWay.flatMap(({ send }) => namesOf(send));
    return `No message "${name}" is in flight${guessed(name, names)}`;
  }
}

/** The name of a send goes before that of a message. */
const firstCalled = (text: string, among: readonly UnderWay[]): UnderWay | undefined =>
  among.find(({ send }) => send.name === text) ?? among.find(({ send }) => send.text === text);

const namesOf = ({ text, name }: Pick<Send, "text" | "name">): string[] =>
  name === undefined ? [text] : [text, name];

/** Whether `written` is the name of the message or of its send, or "NAME at LANE". */
function isCalled(written: string, send: Send, { word }: SketchLane): boolean {
  const names = namesOf(send).flatMap((name) => [name, `"${name}"`]);
  const places = ["", ` at ${word}`, ` at "${word}"`, ` at “${word}”`];
  return names.some((each) => places.some((place) => `${each}${place}`.trim() === written));
}

/** The steps of a sequence diagram, for Mermaid and PlantUML. A message is drawn where it arrives. A lost one is drawn where it was sent. */
import type { RecordedEvent } from "../trace/event.ts";
import { laneName } from "../trace/sketched.ts";
import { sendsOf } from "./sends.ts";
import { drawnOf, lanesOf, sendOf, type Source } from "./source.ts";
import { faultsText, leftOutText, messageText, noteText } from "./words.ts";

/** How a language writes each kind of line. Nodes are given by their aliases, and texts are escaped already. */
export interface SequenceSyntax {
  readonly charactersMax: number;
  readonly stepsMax: number;
  escape(text: string): string;
  participant(alias: string, name: string): string;
  note(over: string, text: string): string;
  message(from: string, to: string, text: string): string;
  /** A message whose send is marked further up. */
  arrival(from: string, to: string, text: string): string;
  lost(from: string, to: string, text: string): string;
}

/** Room for the first and the last lines. */
const reserve = 100;

export function* sequence(source: Source, syntax: SequenceSyntax): Generator<string> {
  const events = drawnOf(source);
  const involved = new Set(events.flatMap(({ node, peer }) => [node, peer]));
  const nodes = lanesOf(source.history).filter((node) => involved.has(node));
  const aliases = new Map<string | undefined, string>(nodes.map((node, index) => [node, `n${index}`]));
  const everyone = nodes.length > 1 ? `n0,n${nodes.length - 1}` : "n0";

  const { ends, numbers } = sendsOf(source, events);

  function stepOf(event: RecordedEvent): string | null {
    const [own, other] = [aliases.get(event.node)!, aliases.get(event.peer)];
    const words = syntax.escape(messageText(source.history, event));
    const send = event.type === "send" ? event : sendOf(source, event);
    const [number, fates = []] = send === undefined ? [] : [numbers.get(send), ends.get(send)];
    const isLost = fates.length > 0 && fates.every(({ type }) => type === "lost");
    if (event.type === "send" && number !== undefined) {
      const to = syntax.escape(laneName(source.history, fates.find(({ type }) => type === "receive")!.node));
      return syntax.note(own, `(${number}) sends ${words} to ${to}`);
    }
    // In an imported log, a send may have other words than its receive. Then it is drawn too.
    const isInArrow = !isLost && fates.some(({ name }) => name === event.name);
    if (event.type === "send" ? isInArrow : isLost) return null;
    if (event.type === "receive" && other !== undefined)
      return number === undefined
        ? syntax.message(other, own, words)
        : syntax.arrival(other, own, `(${number}) ${words}`);
    if ((event.type === "lost" || isLost) && other !== undefined)
      return syntax.lost(own, other, `${words} (lost)`);
    return syntax.note(own, syntax.escape(noteText(source.history, event)));
  }

  const head = nodes
    .map(
      (node) =>
        `  ${syntax.participant(aliases.get(node)!, syntax.escape(laneName(source.history, node)))}\n`,
    )
    .join("");
  yield head;
  let [characters, steps, faults] = [head.length + reserve, 0, ""];
  for (const [index, event] of events.entries()) {
    const step = stepOf(event);
    if (step === null) continue;
    const now = faultsText(source.history, event);
    const change =
      now === faults ? "" : `  ${syntax.note(everyone, syntax.escape(`Faults: ${now || "none"}`))}\n`;
    const lines = event.op === "lab" ? `  ${step}\n${change}` : `${change}  ${step}\n`;
    [characters, steps, faults] = [characters + lines.length, steps + 1, now];
    if (characters > syntax.charactersMax || steps > syntax.stepsMax) {
      const sentence = leftOutText(events.length - index);
      source.warn(sentence);
      yield `  ${syntax.note(everyone, sentence)}\n`;
      return;
    }
    yield lines;
  }
}

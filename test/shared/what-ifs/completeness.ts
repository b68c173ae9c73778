/** The check that the diagrams of a what-if have what a reader looks for: the named events, and the answers to votes. */
import { RunDiagram } from "../../../shared/pictures/slides/what-if/run-diagram.ts";
import type { Story } from "../../../shared/pictures/story/types.ts";
import { labLane, type RecordedEvent } from "../../../shared/trace/event.ts";
import type { Tried } from "./offers.ts";

function has({ marks, arrows, stubs }: Story, event: RecordedEvent): boolean {
  if (event.message === undefined) return marks.some(({ events }) => events.includes(event));
  const ends = [...arrows.map(({ to }) => to.events[0]!), ...stubs.flatMap(({ events }) => events)];
  return ends.some(({ message }) => message === event.message);
}

export function checkCompleteness({ deck, outcome, runs }: Tried): string[] {
  const diagrams = deck.slides
    .flatMap((slide) => slide.panels())
    .flatMap(({ figure, isChanged }) => (isChanged && figure instanceof RunDiagram ? figure : []));
  const missing = (rule: string, events: readonly RecordedEvent[]) =>
    events
      .filter((event) => !diagrams.some(({ story }) => has(story, event)))
      .map(({ node, name, id }) => `${rule}: ${name} of ${node}, event ${id}`);
  // Faults have checks of their own, and the lesson has shown what comes before the change.
  // A lesson's own figure shows the headline, and what its clients are told.
  const hasFigure = !(deck.slides[0]!.panels()[0]!.figure instanceof RunDiagram);
  const named = outcome.told
    .filter(({ sentence }) => !hasFigure || !outcome.headline.includes(sentence))
    .filter(({ events }) => !hasFigure || events.some(({ name }) => name !== "request" && name !== "reply"))
    .flatMap(({ events, isNew }) => (isNew ? events : []))
    .filter(({ id, node, name }) => id > runs.shared && node !== labLane && name !== "crash");
  const arrows = diagrams.flatMap(({ story }) => story.arrows);
  const votes = arrows
    .flatMap(({ to }) => to.events)
    .filter(({ type, name }) => type === "send" && name.endsWith("VOTE_REPLY"));
  const labels = [...arrows, ...diagrams.flatMap(({ story }) => story.marks)].flatMap(
    ({ label }) => label ?? [],
  );
  return [
    ...missing("named event not drawn", named),
    ...missing("vote not drawn", votes),
    ...labels.filter((label) => /\{[\w.]+\}|[A-Z_]{4}/.test(label)).map((label) => `raw label: ${label}`),
  ];
}

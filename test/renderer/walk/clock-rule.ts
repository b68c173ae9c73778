/** The rule that an event has the same diagram clock whenever it is shown. It fails in ./rules.browser.test.ts. */
import type { Page } from "playwright-core";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { type Finding, findingsOf } from "./screen-rules.ts";

interface ShownClock {
  readonly event: RecordedEvent;
  /** Such as "2,0,1". */
  readonly entries: string;
}

/** Runs in the page. Reads the rows of the inspector's table and the labels of the story. */
function readDiagramClocks(): ShownClock[] {
  const hook = (window as { __lightcone?: { events(): readonly RecordedEvent[] } }).__lightcone;
  const rows = [...document.querySelectorAll("[data-clock=diagram] tr[data-event]")].map((row) => ({
    id: Number(row.getAttribute("data-event")),
    entries: [...row.querySelectorAll("td")].map(({ textContent }) => textContent).join(),
  }));
  const labels = [...document.querySelectorAll("[data-clock=diagram] text[data-target]")].map((label) => ({
    id: (JSON.parse(label.getAttribute("data-target")!) as { id?: number }).id,
    // Among diagram clocks, a node's clock is labelled.
    entries: /(?<!clock )⟨([\d,]+)⟩/.exec(label.textContent)?.[1],
  }));
  return [...rows, ...labels].flatMap(({ id, entries }) => {
    const event = entries === undefined ? undefined : hook?.events().find((each) => each.id === id);
    return event === undefined ? [] : { event, entries: entries! };
  });
}

/** A node that joins adds a zero at the end of every earlier clock. */
const significant = (entries: string): string => entries.replace(/(,0)+$/, "");

export class ClockWatch {
  /** Ids begin again in each session, so an event is known by its time and its node's clock too. */
  readonly #first = new Map<string, string>();

  async judge(page: Page): Promise<Finding[]> {
    const changes = (await page.evaluate(readDiagramClocks)).flatMap(({ event, entries }) => {
      const { id, node, name, at, clock } = event;
      const identity = JSON.stringify([id, node, name, at, clock]);
      const first = this.#first.get(identity) ?? entries;
      this.#first.set(identity, first);
      return significant(first) === significant(entries)
        ? []
        : `“${name}” at ${node} had the diagram clock ⟨${first}⟩, and now has ⟨${entries}⟩`;
    });
    return findingsOf("clock", [...new Set(changes)]);
  }
}

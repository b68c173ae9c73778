/**
 * Keeps the window and the address in step. Another place, lesson or recording is a new entry of the browser's history.
 * Another slide, or a change of the sketch, only changes the entry.
 */
import { scenarios } from "virtual:site";
import { kindPlaces } from "../base/kind-views.ts";
import { labStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import { sketchText, useSketch } from "../sketch/store.ts";
import { useSlides } from "../slides/store.ts";
import { fragmentOf, home, type Link, linkIn } from "./link.ts";
import type { Recordings } from "./recordings.ts";
import { show, shown, shownLink } from "./shown.ts";

/** Safari refuses more than 100 changes of the address in 30 seconds. */
const restMs = 350;

/** An entry remembers the link from which its sketch came; "" for a sketch that came from no link. */
const originIn = (entry: unknown): string | undefined => (entry as { origin?: string } | null)?.origin;

function subjectOf(link: Link): string {
  if (link.kind === "lesson") return `lesson ${link.lesson}`;
  if (link.kind === "recording") return link.session;
  if (link.kind === "code") return `${link.place} ${link.name}`;
  return link.kind === "place" ? link.place : "sketch";
}

/** Tabs, bookmarks and the list behind Back show it. It has no lesson's name, because that may give the answer away. */
function titleOf(link: Link): string {
  if (link.kind === "sketch") return "Sketch · Lightcone";
  if (link.kind === "code") return `${link.name} · Lightcone`;
  const number = link.kind === "lesson" ? scenarios.find(({ id }) => id === link.lesson)?.lesson : null;
  return number == null ? "Lightcone" : `Lesson ${number} · Lightcone`;
}

class Address {
  readonly #recordings: Recordings;
  #origin = originIn(history.state) ?? "";
  /** What the present entry is about. */
  #subject = "";
  /** Grows when the browser goes to another entry. Writes for the entry before are dropped then. */
  #visit = 0;
  #isReading = false;
  #timer: ReturnType<typeof setTimeout> | null = null;
  #writtenAt = -Infinity;
  #seen = "";

  constructor(recordings: Recordings) {
    this.#recordings = recordings;
  }

  async read(): Promise<void> {
    const visit = (this.#visit += 1);
    this.#isReading = true;
    await show(this.#wanted(), this.#recordings);
    if (visit !== this.#visit) return;
    this.#isReading = false;
    this.#subject = subjectOf(shown());
    await this.#write();
  }

  /** Is called for every change of the window's state. */
  follow(): void {
    const link = shown();
    const seen = link.kind === "sketch" ? sketchText() : fragmentOf(link, scenarios);
    if (seen === this.#seen && subjectOf(link) === this.#subject) return;
    this.#seen = seen;
    const isNew = subjectOf(link) !== this.#subject;
    clearTimeout(this.#timer ?? undefined);
    this.#timer = setTimeout(
      () => void this.#write(),
      isNew ? 0 : this.#writtenAt + restMs - performance.now(),
    );
  }

  #wanted(): Link {
    const link = linkIn(location.hash, scenarios);
    if (link === null) {
      const text =
        "This link matches nothing on this site. Perhaps it was cut short: ask for the whole link.";
      showToast({ level: "error", text });
      return home;
    }
    if (link.kind !== "sketch") return link;
    const origin = originIn(history.state);
    // The entry holds an earlier state of the sketch that is open. What was typed since must stay.
    if (origin === this.#origin && sketchText() !== "") return { kind: "place", place: "sketch" };
    this.#origin = origin ?? link.packed.slice(-16);
    return link;
  }

  async #write(): Promise<void> {
    const visit = this.#visit;
    const link = await shownLink();
    if (this.#isReading || visit !== this.#visit) return;
    const [subject, fragment] = [subjectOf(link), fragmentOf(link, scenarios)];
    history[subject === this.#subject ? "replaceState" : "pushState"]({ origin: this.#origin }, "", fragment);
    document.title = titleOf(link);
    this.#subject = subject;
    this.#writtenAt = performance.now();
  }
}

/** Shows what the address names, now and whenever it changes. Must be called once. */
export function followAddress(recordings: Recordings): void {
  const address = new Address(recordings);
  void address.read();
  // A link that is pasted into the tab comes as this event too.
  addEventListener("popstate", () => void address.read());
  for (const store of [labStore, useSlides, useSketch, ...kindPlaces().map(({ state }) => state)])
    store.subscribe(() => address.follow());
}

/** The simulated cluster as a part of the site's lab: it gives it time, and keeps a bounded number of its events. */
import type { Handlers } from "../../../shared/contract/handlers.ts";
import type { LabState } from "../../../shared/contract/state.ts";
import { SimulatedLab } from "../../../shared/simulated-lab/lab.ts";
import type { RecordedEvent } from "../../../shared/trace/event.ts";
import { labClock } from "../../base/lab-clock.ts";
import { labStore } from "../../base/store.ts";
import { dateText, groupedCount } from "../../base/words.ts";
import type { SiteLab, SitePart } from "../lab.ts";
import type { Recording } from "../recording.ts";
import { Follower } from "./follower.ts";

/** Most events of the running cluster, and most events of all earlier clusters together. */
const eventsMax = 200_000;
/** More than the window keeps of a long session, because it reads the state before those from here. */
const eventsLeft = 150_000;

export class SiteCluster implements SitePart {
  readonly handlers: Partial<Handlers>;
  readonly #site: SiteLab;
  readonly #lab: SimulatedLab;
  /** The recordings of its clusters, newest first. */
  #recordings: readonly Recording[] = [];

  /** Adds itself to the site's lab. The cluster rests while it is not shown. */
  constructor(site: SiteLab, isShown: () => boolean) {
    const lab = new SimulatedLab({
      seed: Math.floor(Math.random() * 2 ** 32),
      now: Date.now(),
      pace: "slow",
      onCluster: () => {
        this.#beginRecording();
        follower.wake();
      },
      onEvents: (events) => this.#record(events),
      onChange: () => site.changed(),
      onNotice: (notice) => site.notice(notice),
    });
    const follower = new Follower({
      gait: () => (lab.isStarting ? "hurry" : isShown() && !document.hidden ? "follow" : "rest"),
      advance: (ms) => lab.advance(ms),
      afterBeat(lostMs) {
        labClock.stood(lostMs);
        lab.flush();
      },
    });
    this.#site = site;
    this.#lab = lab;
    this.handlers = lab.handlers;
    labStore.subscribe(() => follower.wake());
    document.addEventListener("visibilitychange", () => follower.wake());
    site.add(this);
  }

  state(): Partial<LabState> {
    return this.#lab.state() ?? {};
  }

  #beginRecording(): void {
    const { recordings } = this.#site;
    const earlier = this.#recordings.filter(({ id }) => recordings.has(id));
    this.#recordings = [recordings.beginLive({ name: `Simulated cluster of ${dateText(Date.now())}` })];
    let room = eventsMax;
    for (const recording of earlier) {
      if (recording.isWhole && recording.last <= room) {
        room -= recording.last;
        this.#recordings = [...this.#recordings, recording];
      } else recordings.delete(recording.id);
    }
    this.#site.changed();
  }

  #record(events: readonly RecordedEvent[]): void {
    const { recordings } = this.#site;
    const { live } = recordings;
    recordings.record(events);
    if (live.held <= eventsMax) return;
    if (live.isWhole) {
      const text = `The page keeps only the newest ${groupedCount(eventsLeft)} events from now on. The cluster goes on.`;
      this.#site.notice({ level: "info", text });
    }
    live.keepNewest(eventsLeft);
  }
}

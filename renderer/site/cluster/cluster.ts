/** The simulated cluster as a part of the site's lab: it gives it time, and keeps a bounded number of its events. */
import type { LabState } from "../../../shared/contract/contract.ts";
import type { Handlers } from "../../../shared/contract/handlers.ts";
import { SimulatedLab } from "../../../shared/simulation/lab/lab.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { labClock } from "../../base/lab-clock.ts";
import { labStore } from "../../base/store.ts";
import { dateText, groupedCount } from "../../base/format.ts";
import type { SiteLab, SitePart } from "../lab.ts";
import type { Recording } from "../recording.ts";
import { readDemonstration } from "./demonstration.ts";
import { Follower } from "./follower.ts";

interface Memory {
  /** Most events of the running cluster, and most events of all earlier clusters together. */
  readonly eventsMax: number;
  /** More than the window keeps of a long session, because it reads the state before those from here. */
  readonly eventsLeft: number;
}

const usualMemory: Memory = { eventsMax: 200_000, eventsLeft: 150_000 };

export class SiteCluster implements SitePart {
  readonly handlers: Partial<Handlers>;
  readonly #site: SiteLab;
  readonly #lab: SimulatedLab;
  readonly #memory: Memory;
  /** The recordings of its clusters, newest first. */
  #recordings: readonly Recording[] = [];

  /** The cluster rests while it is not shown. */
  constructor(site: SiteLab, isShown: () => boolean, memory: Memory = usualMemory) {
    const lab: SimulatedLab = new SimulatedLab({
      seed: Math.floor(Math.random() * 2 ** 32),
      now: Date.now(),
      pace: "slow",
      onCluster: () => {
        this.#beginRecording();
        follower.wake();
      },
      onEvents: (events) => this.#record(events),
      read: (from) => readDemonstration(site, from),
      eventsAfter: (id, limit) => site.recordings.live.read(id, limit),
      onChange: () => {
        site.changed();
        if (lab.isStarting) follower.wake();
      },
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
    this.#memory = memory;
    this.handlers = lab.handlers;
    labStore.subscribe(() => follower.wake());
    document.addEventListener("visibilitychange", () => follower.wake());
  }

  state(): Partial<LabState> {
    return this.#lab.state() ?? this.#lab.continuing;
  }

  #beginRecording(): void {
    const { recordings } = this.#site;
    const earlier = this.#recordings.filter(({ id }) => recordings.has(id));
    this.#recordings = [recordings.beginLive({ name: `Simulated cluster of ${dateText(Date.now())}` })];
    let room = this.#memory.eventsMax;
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
    const { eventsMax, eventsLeft } = this.#memory;
    recordings.record(events);
    if (live.held <= eventsMax) return;
    const wasWhole = live.isWhole;
    live.keepNewest(eventsLeft);
    if (live.isWhole === wasWhole) return;
    const text = `The page keeps only the newest ${groupedCount(eventsLeft)} events from now on. The cluster keeps running.`;
    this.#site.notice({ level: "info", text });
  }
}

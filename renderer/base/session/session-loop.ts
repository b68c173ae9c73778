import type { LabConnection } from "../../../shared/contract/contract.ts";
import { LabError } from "../../../shared/contract/errors.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import { watchLag } from "../as-of.ts";
import type { Files } from "../host/files.ts";
import { labClock } from "../lab-clock.ts";
import { createMeter } from "../meter.ts";
import { labStore } from "../store.ts";
import { closeErrors, showToast } from "../toasts.ts";
import type { PageMemory } from "./feed.ts";
import { OpenSessions } from "./open-sessions.ts";

const measureEveryMs = 1_000;
const joinAgainMs = 1_000;
/** About 25 minutes at the usual load. */
const usualMemory: PageMemory = { max: 250_000, reach: 40_000 };

/**
 * Keeps the store up to date: the lab's state, the events of the open session, and the state of the connection.
 */
export interface SessionLoop {
  /** Resolves when everything that was received is in the store. */
  settled(): Promise<void>;
  end(): void;
}

export function startSessionLoop(
  connection: LabConnection,
  files: Files | null,
  memory: PageMemory = usualMemory,
): SessionLoop {
  const sessions = new OpenSessions(connection, memory);
  const joining = new Joining(connection, sessions);
  const meter = createMeter();
  let lastEventAt = labClock.now();
  const measuring = setInterval(() => {
    const now = labClock.now();
    labStore.setState({ rates: meter.read(now), silentSeconds: Math.floor((now - lastEventAt) / 1_000) });
  }, measureEveryMs);
  const stops = [
    () => clearInterval(measuring),
    () => sessions.stopTimers(),
    () => joining.end(),
    watchLag(),
    connection.on("state", (lab) => sessions.takeState(lab)),
    connection.on("events", ({ session, events }) => {
      if (session === sessions.live?.session) {
        lastEventAt = labClock.now();
        meter.count(events, lastEventAt);
        if (labStore.getState().silentSeconds > 0) labStore.setState({ silentSeconds: 0 });
      }
      return sessions.take({ session, events });
    }),
    connection.on("notice", (notice) => showToast(notice)),
    connection.onConnected((connected) => {
      if (connected) return void joining.join();
      labStore.setState({ connected: "lost" });
      for (const { feed } of sessions.all) feed.disconnected();
    }),
    labStore.subscribe((state, before) => {
      if (state.mode !== before.mode) void sessions.showMode();
      else if (state.cursor === null && before.cursor !== null) sessions.pager.leave();
    }),
  ];
  labStore.setState({
    connection,
    files,
    lookAt(from, to) {
      sessions.pager.lookAt(from, to);
      return sessions.pager.isPartComing;
    },
  });
  void joining.join();
  return { settled: () => sessions.settled(), end: () => stops.forEach((stop) => stop()) };
}

/** Reads the lab's state and the missing events, at the start and after each lost connection, until the lab answers. */
class Joining {
  readonly #connection: LabConnection;
  readonly #sessions: OpenSessions;
  #retry: ReturnType<typeof setTimeout> | undefined;
  #hasShownError = false;
  #hasEnded = false;

  constructor(connection: LabConnection, sessions: OpenSessions) {
    this.#connection = connection;
    this.#sessions = sessions;
  }

  async join(): Promise<void> {
    if (labStore.getState().isPage) {
      labStore.setState({ connected: "open" });
      return this.#sessions.showMode();
    }
    try {
      const lab = await this.#connection.call("lab.state", {});
      labStore.setState({ connected: "open" });
      this.#sessions.takeState(lab);
    } catch (error) {
      return this.#failed(error);
    }
    if (this.#hasShownError) closeErrors();
    this.#hasShownError = false;
    await Promise.all(this.#sessions.all.map(({ feed }) => feed.read()));
  }

  end(): void {
    this.#hasEnded = true;
    clearTimeout(this.#retry);
  }

  #failed(error: unknown): void {
    const code = error instanceof LabError ? error.code : null;
    // The next connection joins again.
    if (this.#hasEnded || code === "unreachable") return;
    clearTimeout(this.#retry);
    this.#retry = setTimeout(() => void this.join(), joinAgainMs);
    // A banner says that the lab does not answer.
    if (code === "timed_out" || this.#hasShownError) return;
    this.#hasShownError = true;
    showToast({ level: "error", text: messageOf(error) });
  }
}

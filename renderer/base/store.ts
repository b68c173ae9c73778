import { createContext, use } from "react";
import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import type {
  CommandName,
  CommandParams,
  CommandResults,
  LabConnection,
  LabState,
} from "../../shared/contract/contract.ts";
import type { SessionInfo } from "../../shared/contract/state.ts";
import { asKey, type NodeId, type TimeMs } from "../../shared/ids.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import type { EventClock } from "../../shared/pictures/story/types.ts";
import { Causality, causalityOf } from "../../shared/trace/order/causality.ts";
import { isSimulatedLab } from "../../shared/trace/cluster.ts";
import { carriesDataIn } from "../../shared/trace/order/data-messages.ts";
import { hasDiagramClock } from "../../shared/trace/diagram/clocks.ts";
import { EventLog, type Opening } from "../../shared/trace/event-log.ts";
import { subjectOfKey } from "../../shared/trace/clients/latest-request.ts";
import type { Subject } from "../../shared/trace/search/subject.ts";
import type { KeyChoice } from "../../shared/pictures/story/followed.ts";
import type { Files } from "./host/files.ts";
import { isKindPlace, type PlaceName } from "./places.ts";
import { firstPrefs, type Prefs, type Theme } from "./prefs.ts";
import { isPageRun } from "./session/page-runs.ts";
import { showToast } from "./toasts.ts";
import type { ViewId } from "./view.ts";

export type Selection =
  | { readonly kind: "event"; readonly id: number }
  | { readonly kind: "node"; readonly node: string }
  | { readonly kind: "key"; readonly key: string }
  | { readonly kind: "link"; readonly from: string; readonly to: string };

export interface ChosenSubject extends Subject {
  /** The id of its row in the outline, if it was chosen there. */
  readonly row: string | null;
  /** True for a conflict: the story draws its key alone. */
  readonly isConflict?: boolean;
}

/** "live" shows what the lab does now, "recorded" a session from a file. */
type Mode = { readonly kind: "live" } | { readonly kind: "recorded"; readonly session: SessionInfo };

/** The range of time that a lesson shows. Null means the present: the last seconds, which the view follows. */
interface Frame {
  readonly span: { readonly from: TimeMs; readonly to: TimeMs } | null;
}

/** The dialog of a kind of node is named KIND.NAME. */
export type Overlay =
  | "palette"
  | "keys"
  | "note"
  | "group"
  | "new-cluster"
  | "join"
  | "save"
  | "restart"
  | "disk"
  | "tidy"
  | "settings"
  | "client"
  | "capacity"
  | `${string}.${string}`
  | null;

/** Rates of the arriving events, measured over the last second. */
export interface Rates {
  readonly eventsPerSecond: number;
}

export interface LabStore extends Prefs {
  /** "refused": another lab runs at this page's address and does not know the page's token. */
  readonly connected: "connecting" | "open" | "lost" | "refused";
  /** The lab has not answered for some seconds, although no connection was lost. */
  readonly isLabFrozen: boolean;
  /** The same for so short a time that only the age of the picture is shown. */
  readonly isLabSilent: boolean;
  /** The shown events lack some that the lab recorded seconds ago (./as-of.ts). */
  readonly isLagging: boolean;
  readonly connection: LabConnection | null;
  readonly files: Files | null;
  /** True in an exported page, which has one recording and no lab. */
  readonly isPage: boolean;
  /** True in the site, where the page itself is the lab. It has no processes and no files, and its nodes are simulated. */
  readonly isSite: boolean;
  /** True while a comparison fills the window. Keys must not act on the cluster behind it. */
  readonly isCovered: boolean;
  /** The present state of the lab, even while a recording is open. Null until the first answer. */
  readonly lab: LabState | null;
  readonly mode: Mode;
  /** What the Lab showed before a kind's place put its run there. */
  readonly modeBehind: Mode;
  /** The recording that the user has left for the live cluster. The top bar leads back to it. */
  readonly leftRecording: SessionInfo | null;
  /** Id of the session that is shown; null before the first one. */
  readonly session: string | null;
  /**
   * The events, or of a long session a part of them. The object grows in place, so draw again when `eventLogVersion`
   * changes. Each session has a new object, and each part of it too.
   */
  readonly eventLog: EventLog;
  readonly causality: Causality;
  /** The causal order by messages that carry data. */
  readonly dataCausality: Causality;
  readonly eventLogVersion: number;
  /** How many of the session's events have been read; null when all are here. */
  readonly loading: { readonly loaded: number; readonly last: number } | null;
  readonly rates: Rates;
  /** How long the live cluster has had no event, in whole seconds. Nodes without gossip are silent between requests. */
  readonly silentSeconds: number;
  /** The moment that is shown; null for the present (live) or the end (recording). */
  readonly cursor: TimeMs | null;
  /** The step of a demonstration that the user has gone back to, and the moment after it (./demonstration.ts). */
  readonly step: { readonly number: number; readonly at: TimeMs } | null;
  /** Why the lab cannot repeat the shown demonstration. It is asked when a choice would need that. */
  readonly whyUnrepeatable: string | null;
  /** True while a scenario is played step by step. Events after the cursor are then hidden. */
  readonly unfolding: boolean;
  /** True when the live timeline follows the present. Removing the cursor starts that again. */
  readonly following: boolean;
  /** The moment from which the timeline counts clocks; null for the first request of a client. */
  readonly clocksFrom: TimeMs | null;
  /** The event clock that the user has chosen. Null means the diagram clock in the story, and the node's at finer levels. */
  readonly eventClock: EventClock | null;
  /** The end of the session when the timeline stopped following it. */
  readonly stoppedAt: TimeMs;
  /** Null while the views follow the latest request. Views read it through ./subject.ts. */
  readonly subject: ChosenSubject | null;
  /** True when the latest request may be one of the load, although the user has sent one. */
  readonly followsLoad: boolean;
  /** Which of the user's keys the story draws beside the subject's. */
  readonly keyChoice: KeyChoice;
  readonly selection: Selection | null;
  /** The node whose perspective the timeline and the map show; null for the whole cluster. */
  readonly seenBy: NodeId | null;
  /** A second chosen event, from which the distance to the selected one is measured. */
  readonly anchor: number | null;
  /** The text of the search field. The timeline marks the events that match. */
  readonly search: string;
  /**
   * Events that are marked in addition to the selected one. The timeline shows the marks while the search field is
   * empty.
   */
  readonly marked: ReadonlySet<number>;
  /** The timeline goes to this range whenever it is set. */
  readonly frame: Frame | null;
  readonly place: PlaceName;
  /** The view that is open below the timeline; null for the first tab. */
  readonly view: ViewId | null;
  /** What has the room of the others as well: the open view, the timeline or the inspector. */
  readonly enlarged: "view" | "timeline" | "inspector" | null;
  /** True while the inspector shows the answer to a "why". */
  readonly isAsking: boolean;
  readonly overlay: Overlay;
  /** The node that the open dialog is about. It need not be selected. */
  readonly overlayNode: string | null;
  /**
   * The view for lecture rooms: nothing but the slide, or without slides the timeline and map in large
   * type. "blank" hides these too.
   */
  readonly lecture: "off" | "on" | "blank";
  /** "shown": a deck covers all places. "wanted": it will, if the recording that is being opened has slides. */
  readonly slides: "off" | "wanted" | "shown";

  /**
   * Reads the events between two moments, if the page does not hold them and they fit into its memory. The cursor then
   * moves to this part of the session, unless it is there already. Returns true while such a part is on its way.
   */
  readonly lookAt: (from: TimeMs, to: TimeMs) => boolean;
  /** Opens a recorded session instead of the live one. */
  readonly openRecorded: (session: SessionInfo) => void;
  readonly backToLive: () => void;
  /** Opens the Lab on the live cluster, if there is one. */
  readonly openLab: () => void;
  /** Stops showing or offering these recordings, before they are deleted. */
  readonly closeRecordings: (ids: readonly string[]) => void;
  readonly select: (selection: Selection | null) => void;
  readonly setCursor: (cursor: TimeMs | null) => void;
  readonly follow: (following: boolean) => void;
  readonly setSearch: (search: string) => void;
  readonly mark: (events: readonly number[]) => void;
  readonly showSpan: (from: TimeMs, to: TimeMs) => void;
  /** Shows the last seconds again, with nothing selected or marked. */
  readonly showPresent: () => void;
  readonly setCauses: (causes: Prefs["causes"]) => void;
  readonly countClocksFrom: (moment: TimeMs | null) => void;
  readonly setAxis: (axis: 1 | 2 | 3) => void;
  readonly setTheme: (theme: Theme) => void;
  readonly setDetail: (detail: Prefs["detail"]) => void;
  readonly togglePanel: (panel: keyof Prefs["hidden"]) => void;
  readonly openPlace: (place: PlaceName) => void;
  /** Opens a view below the timeline, or enlarged. */
  readonly openView: (view: ViewId, options?: { readonly isEnlarged?: boolean }) => void;
  readonly closeView: () => void;
  /** Brings the inspector into sight, with or without the answer to a "why". */
  readonly openInspector: (isAsking: boolean) => void;
  readonly closeWhy: () => void;
  readonly enlarge: (enlarged: LabStore["enlarged"]) => void;
  readonly keepSizes: (group: string, sizes: Readonly<Record<string, number>>) => void;
  readonly setLecture: (lecture: LabStore["lecture"]) => void;
  readonly openOverlay: (overlay: Overlay, node?: string | null) => void;
  /**
   * Brings the live cluster to the step that the user has gone back to, if the command is a choice. Resolves to false
   * when that fails. Null means that the command can be sent at once.
   */
  readonly prepareFor: (command: CommandName) => Promise<boolean> | null;
  /** Sends a command to the lab. If it fails, shows the error as a message and resolves to undefined. */
  readonly run: <Name extends CommandName>(
    command: Name,
    params: CommandParams<Name>,
  ) => Promise<CommandResults[Name] | undefined>;
}

/**
 * The causal order of searches and paths, and of light cones in a session without a diagram clock (./event-clock.ts).
 * In a session with one, choosing the node's clock makes every message count.
 */
export function conesOf({ causes, causality, dataCausality, eventClock, eventLog }: LabStore): Causality {
  const countsAll = hasDiagramClock(eventLog) ? eventClock === "node" : causes === "everything";
  return countsAll ? causality : dataCausality;
}

export const selectedId = ({ selection }: Pick<LabStore, "selection">): number | null =>
  selection?.kind === "event" ? selection.id : null;

/** Undefined also when the page does not hold the event. */
export const selectedEvent = ({ eventLog, selection }: Pick<LabStore, "eventLog" | "selection">) =>
  selection?.kind === "event" ? eventLog.event(selection.id) : undefined;

/** Gossip and probes are shown only at the finest level of detail. */
export const showsMembership = ({ detail }: Pick<LabStore, "detail">): boolean => detail === "everything";

export const emptyHistory = (opening: Opening | null = null) => {
  const eventLog = new EventLog(opening);
  return {
    eventLog,
    causality: causalityOf(eventLog),
    dataCausality: new Causality(eventLog, carriesDataIn(eventLog)),
    eventLogVersion: 0,
    clocksFrom: null as TimeMs | null,
  };
};

/** True while the open session is being recorded, so that new events appear. */
export const isGoingOn = ({ mode }: LabStore): boolean => mode.kind === "live" || mode.session.recording;

/** True while the lab has no cluster, because it was started to show a recording. */
export const lacksCluster = ({ lab }: Pick<LabStore, "lab">): boolean => lab?.session.id === "";

/** The recording that takes the place of the live cluster, also while a kind's place shows a run of its own. */
export function recordingInLab({ mode, modeBehind, session }: LabStore): SessionInfo | null {
  const own = isPageRun(session) ? modeBehind : mode;
  return own.kind === "recorded" ? own.session : null;
}

/** False in Sketch and Report, which have something of their own to save, and in a kind's place before a run. */
export const isSessionInFront = ({ place, session }: LabStore): boolean =>
  place !== "sketch" && place !== "report" && (!isKindPlace(place) || isPageRun(session));

/** The place that shows the timeline and the inspector: the Lab, unless a kind's place has its run there. */
const timelinePlace = ({ place, session }: LabStore): PlaceName =>
  isKindPlace(place) && isPageRun(session) ? place : "lab";

/** True when the cluster that is shown is the simulated one of the site, live or recorded. */
export const isSimulated = ({ isSite, mode, eventLog }: LabStore): boolean =>
  (isSite && mode.kind === "live") || isSimulatedLab(eventLog);

/** Leaves the span of the chosen subject, with its marks and its explanation. Its key stays. */
function withoutSpan({ subject }: LabStore): Partial<LabStore> {
  if (subject?.span == null) return {};
  const kept =
    subject.key === null ? null : { ...subject, request: null, span: null, row: null, isConflict: false };
  return { subject: kept, marked: new Set(), isAsking: false };
}

/** A selected key is the subject. */
function withKey({ subject, eventLog }: LabStore, key: string): Partial<LabStore> {
  if (subject?.key === key) return {};
  return { subject: { ...subjectOfKey(eventLog, asKey(key)), row: null }, marked: new Set() };
}

const stopped = ({ following, eventLog, stoppedAt }: LabStore): Partial<LabStore> => ({
  following: false,
  stoppedAt: following ? eventLog.last : stoppedAt,
});

/** The window's state. Components read it with {@link useLab}. */
export const labStore = createStore<LabStore>()((set, get) => ({
  ...firstPrefs,
  ...emptyHistory(),
  connected: "connecting",
  isLabFrozen: false,
  isLabSilent: false,
  isLagging: false,
  connection: null,
  files: null,
  isPage: false,
  isSite: false,
  isCovered: false,
  lab: null,
  mode: { kind: "live" },
  modeBehind: { kind: "live" },
  leftRecording: null,
  session: null,
  loading: null,
  rates: { eventsPerSecond: 0 },
  silentSeconds: 0,
  cursor: null,
  step: null,
  whyUnrepeatable: null,
  unfolding: false,
  following: true,
  stoppedAt: 0,
  subject: null,
  followsLoad: false,
  eventClock: null,
  keyChoice: "recent",
  selection: null,
  seenBy: null,
  anchor: null,
  search: "",
  marked: new Set(),
  frame: null,
  place: "lab",
  view: null,
  enlarged: null,
  isAsking: false,
  overlay: null,
  overlayNode: null,
  lecture: "off",
  slides: "wanted",

  lookAt: () => false,
  prepareFor: () => null,
  openRecorded: (session) =>
    set({
      mode: { kind: "recorded", session },
      leftRecording: null,
      place: "lab",
      enlarged: null,
      isAsking: false,
      slides: get().slides === "shown" ? "shown" : "wanted",
    }),
  backToLive: () => set({ mode: { kind: "live" }, isAsking: false, slides: "off" }),
  openLab() {
    const leftRecording = recordingInLab(get());
    if (leftRecording === null || lacksCluster(get())) return get().openPlace("lab");
    set({ mode: { kind: "live" }, leftRecording, place: "lab", isAsking: false, slides: "off" });
  },
  closeRecordings(ids) {
    const { mode, leftRecording, backToLive } = get();
    if (mode.kind === "recorded" && ids.includes(mode.session.id)) backToLive();
    if (leftRecording !== null && ids.includes(leftRecording.id)) set({ leftRecording: null });
  },
  select: (selection) =>
    set({
      selection,
      ...(selection === null && { anchor: null }),
      ...(selection?.kind === "key" && withKey(get(), selection.key)),
      // An explanation stays while somebody follows it from event to event.
      ...(selection !== null && selection.kind !== "event" && { isAsking: false }),
    }),
  setCursor(wanted) {
    const span = get().subject?.span;
    if (span && (wanted === null || wanted < span.from || wanted > span.to)) set(withoutSpan);
    // The cursor moves when its part arrives. Showing another moment first would only delay that.
    if (wanted !== null && get().lookAt(wanted, wanted) && get().cursor !== null) return;
    const { eventLog } = get();
    // Until the events of that moment are here, the cursor stays at the nearest known one.
    const cursor =
      wanted === null
        ? null
        : Math.min(Math.max(wanted, eventLog.knownFrom ?? -Infinity), eventLog.wholeTo ?? Infinity);
    set({ cursor, following: cursor === null });
  },
  // Following the present removes the cursor.
  follow: (following) => set(following ? { ...withoutSpan(get()), following, cursor: null } : stopped),
  setSearch: (search) => set({ search }),
  mark: (events) => set({ marked: new Set(events) }),
  showSpan: (from, to) => set({ frame: { span: { from, to } }, ...stopped(get()) }),
  showPresent: () =>
    set({
      ...withoutSpan(get()),
      frame: { span: null },
      following: true,
      cursor: null,
      selection: null,
      anchor: null,
      marked: new Set(),
    }),
  setCauses: (causes) => set({ causes }),
  countClocksFrom: (clocksFrom) => set({ clocksFrom }),
  setAxis: (axis) => set({ axis }),
  setTheme: (theme) => set({ theme }),
  setDetail: (detail) => set({ detail }),
  togglePanel: (panel) =>
    set(({ hidden }) => ({ hidden: { ...hidden, [panel]: !hidden[panel] }, enlarged: null })),
  openPlace: (place) =>
    set({
      place,
      slides: "off",
      ...(!isKindPlace(place) && isPageRun(get().session) && { mode: get().modeBehind }),
      // Keys must not kill a selected node that cannot be seen.
      ...(place !== "lab" && get().mode.kind === "live" && { selection: null, anchor: null }),
    }),
  openView: (view, { isEnlarged = false } = {}) =>
    set(({ hidden }) => ({
      place: "lab",
      slides: "off",
      view,
      enlarged: isEnlarged ? "view" : null,
      hidden: { ...hidden, views: false },
    })),
  openInspector: (isAsking) =>
    set(({ hidden }) => ({
      place: timelinePlace(get()),
      slides: "off",
      isAsking,
      enlarged: null,
      hidden: { ...hidden, inspector: false },
    })),
  closeView: () => set(({ enlarged }) => ({ view: null, enlarged: enlarged === "view" ? null : enlarged })),
  closeWhy: () => set({ isAsking: false, marked: new Set() }),
  enlarge: (enlarged) => set({ enlarged }),
  keepSizes: (group, sizes) => set({ sizes: { ...get().sizes, [group]: { ...sizes } } }),
  setLecture: (lecture) =>
    set(({ slides, place, enlarged }) =>
      slides === "shown"
        ? { lecture }
        : {
            lecture,
            place: timelinePlace(get()),
            enlarged: place === "lab" && enlarged === "view" ? enlarged : null,
          },
    ),
  openOverlay: (overlay, overlayNode = null) => set({ overlay, overlayNode }),

  async run(command, params) {
    const { connection } = get();
    if (connection === null) return undefined;
    const preparing = get().prepareFor(command);
    if (preparing !== null && !(await preparing)) return undefined;
    try {
      return await connection.call(command, params);
    } catch (error) {
      showToast({ level: "error", text: messageOf(error) });
      return undefined;
    }
  },
}));

/** The state that a part of the window shows. It is the present one, except below `Lagging`. */
export const ShownStore = createContext(labStore);

/** Returns what `selector` picks, and draws again when that changes. Without a selector, returns the whole state. */
export function useLab(): LabStore;
export function useLab<Picked>(selector: (state: LabStore) => Picked): Picked;
export function useLab(selector: (state: LabStore) => unknown = (state) => state): unknown {
  return useStore(use(ShownStore), selector);
}

export function sessionName(): string {
  const { mode, lab } = labStore.getState();
  return (mode.kind === "recorded" ? mode.session : lab?.session)?.name ?? "";
}

export const closeOverlay = (): void => labStore.getState().openOverlay(null);
export const { select } = labStore.getState();
export const selectEvent = (id: number): void => select({ kind: "event", id });

/**
 * KindViews: all that a kind of node adds to the window. Each kind declares it in one file, kinds/KIND/views.tsx.
 * Every member is optional, so a plain kind such as the register needs no declaration.
 */
import type { ComponentType, ReactNode } from "react";
import type { StoreApi } from "zustand";
import type { CommandParams, LabState } from "../../shared/contract/contract.ts";
import type { KindInfo, ProgramState } from "../../shared/contract/state.ts";
import type { Source } from "../../shared/guard/types.ts";
import type { NodeId, RequestId, TimeMs } from "../../shared/ids.ts";
import type { Feature } from "../../shared/node/features.ts";
import type { NodeMarks } from "../../shared/pictures/cluster/node-facts.ts";
import type { Mark } from "../../shared/pictures/story/types.ts";
import { clusterIn, defaultCluster } from "../../shared/trace/cluster.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import type { SessionModel } from "../../shared/trace/state/model.ts";
import type { Subject } from "../../shared/trace/search/subject.ts";
import type { Spot, WindowCommand } from "./commands.ts";
import { featuresOf } from "./features.ts";
import type { ShownNode } from "./nodes.ts";
import type { KindPlaceName, Place, PlaceName } from "./places.ts";
import type { Detail } from "./prefs.ts";
import type { Way } from "./request-way.ts";
import { labStore, type LabStore, type Overlay, useLab } from "./store.ts";
import type { KindForm, SettingsProps } from "./ui/kind-fields.tsx";
import type { MenuEntry } from "./ui/menu.tsx";
import type { Facts, View } from "./view.ts";

/** `Own` names the facts of a session that only this kind's views need. */
export interface KindViews<Own extends string = string> extends Additions<Own>, Parts<Own> {
  /** The feature that only clusters of this kind have. */
  readonly feature: Feature;
}

/** Every kind is asked for these in every session, and adds nothing where the session lacks what they are about. */
interface Additions<Own extends string> {
  /** Two kinds may list the same view or command. It then stands where the first one has it. */
  readonly views?: readonly View<Own>[];
  readonly commands?: readonly WindowCommand[];
  /** Commands that are listed with the lab's own faults. */
  readonly faults?: readonly WindowCommand[];
  readonly faultsOfNode?: (node: string) => WindowCommand[];
  readonly clusterMenu?: () => MenuEntry[];
  /** The end of the menu More faults. */
  readonly faultMenu?: () => MenuEntry[];
  /** The end of the menu Cluster in the desktop shell. `node` is the selected one. */
  readonly menuBar?: (node: string | null) => readonly Spot[];
  readonly nodeMenu?: (node: string) => MenuEntry[];
  /** Undefined leaves the request to the general way, which lists its messages. Null shows no way. */
  readonly requestWay?: (eventLog: EventLog, request: RequestId) => Way | null | undefined;
  readonly dialogs?: Partial<Record<NonNullable<Overlay>, ComponentType>>;
  /** It stands below the top bar. */
  readonly Banner?: ComponentType;
  readonly place?: KindPlace;
  readonly newCluster?: ClusterChoice;
  /** Runs once, before the lab's first state arrives. */
  readonly start?: () => void;
  /** Follows the window's state once that is drawn. Returns the function that stops this. */
  readonly watch?: () => () => void;
  /** Brings the first failure of the session into view. Returns false when it knows of none. */
  readonly showFailure?: () => boolean;
}

/** Only the kind of the session or of the running cluster is asked for these. */
interface Parts<Own extends string> {
  /** Its own facts, and general ones that it knows better. */
  readonly factsOf?: (
    model: SessionModel,
    eventLog: EventLog,
    subject: Subject,
  ) => Record<Own, boolean> & Partial<Facts>;
  /** The inspector while nothing is selected. With either, the cards about keys are absent. */
  readonly Overview?: ComponentType;
  readonly LiveOverview?: ComponentType;
  /**
   * What an event other than "stored" writes to the log of its node, if anything. `version` is present when a later step
   * may write the record, and names the value in it.
   */
  readonly storedBy?: (event: RecordedEvent) => {
    readonly key: string | undefined;
    readonly version?: string;
  };
  /** For a source that records of several purposes have: better words, by the message that their node was handling. */
  readonly recordSources?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** What becomes of concurrent versions of a key. */
  readonly strategyOf?: (eventLog: EventLog, key: string) => string;
  /** More about a request, in its row of the outline and in the inspector. */
  readonly RequestFacts?: ComponentType<EventProps>;
  /** What menus say of a node that leads, such as "leader". Null for other nodes. */
  readonly leadOf?: (node: string) => string | null;
  /** A few words for a node without which requests would fail, such as "needed for a quorum". Null for other nodes. */
  readonly needOf?: (node: string) => string | null;
  /** Sentences that warn of what the removal of a node would do. Null when there is nothing to warn of. */
  readonly removalWarning?: (node: string) => string | null;
  readonly node?: NodeParts;
  readonly event?: EventParts;
  readonly buttons?: KindButtons;
  readonly map?: MapParts;
  /** A sentence below the zones of the cluster picture: what the loss of one means for the data. */
  readonly describeZones?: (
    eventLog: EventLog,
    model: SessionModel,
    situation: ZoneSituation,
  ) => string | null;
  readonly timeline?: TimelineParts;
  /** Present when its links carry streams of bytes. A cut then holds what is sent, and connections can be reset. */
  readonly streams?: Streams;
  /** Present when its nodes are other people's processes. */
  readonly hosting?: Hosting;
  /** What wiping the disk of a node does, as a sentence without a full stop. */
  readonly wiping?: string;
  /** Present when its data ends with the cluster: the warnings before a new cluster, and before an earlier one. */
  readonly ending?: { readonly forNew: string; readonly forResumed: string };
}

/** The parts of the Lab that a kind's place can lay out in its own way. */
export interface LabParts {
  readonly timeline: ReactNode;
  readonly inspector: ReactNode;
  /** Lays out two parts with a border that can be dragged. */
  readonly split: (name: "code" | "verdict", first: ReactNode, second: ReactNode) => ReactNode;
}

export interface Example {
  readonly name: string;
  readonly title: string;
  readonly about: string;
}

/** What the frame follows of a kind's place, which itself loads lazily. */
export interface PlaceState {
  /** What is open. Null until the first file, when the place has no tab. */
  readonly slot: string | null;
  /** What lecture mode shows of the place, if it has a view of its own for that. */
  readonly lectureView: ReactNode;
  /** The open code, unless it is an example that is unchanged. A link has to carry it. */
  readonly own: Source | null;
}

/** A place with an editor and a timeline. It takes the room of the Lab, and has its own undo and redo. */
export interface KindPlace extends Place {
  readonly name: KindPlaceName;
  readonly Content: ComponentType<LabParts>;
  readonly state: Pick<StoreApi<PlaceState>, "getState" | "getInitialState" | "subscribe">;
  /** The beginning of the menu File in the desktop shell. */
  readonly fileMenu: readonly Spot[];
  /** The shipped files that it can open, with their heading among the lessons and more words that find them there. */
  readonly examples: {
    readonly heading: string;
    readonly keywords: string;
    readonly load: () => Promise<Example[]>;
  };
  /** The name by which a link finds what is open. Null when only this browser has it. */
  readonly linkedName: () => string | null;
  readonly openExample: (name: string) => void;
  /** Shows code from elsewhere. It runs only when the user agrees. */
  readonly openCode: (code: Source) => void;
  /** Shows a file that somebody drops or chooses. Resolves to false when none is for it, and rejects with a sentence. */
  readonly openFiles: (files: readonly File[]) => Promise<boolean>;
  /** The function that opens the code of a lesson's run. Null unless the lesson is about one of the examples. */
  readonly openerOf: (eventLog: EventLog, lesson: LessonRun) => (() => void) | null;
}

export interface LessonRun {
  readonly name: string;
  /** The text of its scenario. */
  readonly scenario: string;
  readonly seed: number;
}

/** What is chosen in the dialog New cluster. */
export interface Chosen {
  readonly lab: LabState | null;
  readonly kind: KindInfo | undefined;
  readonly nodes: number;
  readonly setNodes: (count: string) => void;
}

/** A kind's part of the dialog New cluster. */
interface ClusterChoice {
  /** How the list of kinds shows one of this kind, and the number of nodes that is filled in for it. */
  readonly entryOf?: (kind: KindInfo) => { group: string; label: string; nodes?: number | undefined };
  /** A further entry of the list, which stands for any file of the user. */
  readonly ownFile?: KindInfo;
  /** Whether the name of a running cluster's kind is a file of the user. */
  readonly isOwnFile?: (kind: string) => boolean;
  /** By the name of the entry, the forms that replace the general fields. */
  readonly useForms?: (chosen: Chosen) => Partial<Record<string, KindForm>>;
  /** Replaces only the fields of the settings. */
  readonly settingsOf?: (kind: KindInfo, props: SettingsProps) => ReactNode;
}

/** In the inspector of a node. */
interface NodeParts {
  /** Says how the node is. Null leaves that to the general sentence for its status. */
  readonly sentence?: (node: NodeId, model: SessionModel, eventLog: EventLog) => string | null;
  /** It stands above the node's buttons, and `Facts` below its faults. */
  readonly State?: ComponentType<{ readonly node: NodeId }>;
  readonly Facts?: ComponentType<{ readonly node: NodeId }>;
}

export interface EventProps {
  readonly eventLog: EventLog;
  readonly event: RecordedEvent;
}

/** In the inspector of an event. */
interface EventParts {
  /** The name and the sentence of the event as a mark of the story, where it stands for its whole step. */
  readonly markName: (event: RecordedEvent, eventLog: EventLog, mark: Mark) => string;
  readonly markSentence?: (eventLog: EventLog, event: RecordedEvent) => string | undefined;
  readonly Facts: ComponentType<EventProps>;
  /** The clock of an event is shown only beside that of a second one. */
  readonly hidesClock?: boolean;
}

/** In the lab's bar, and with `node` in the inspector of that node. */
interface KindButtons {
  /** Whether the running cluster has something for `Actions`. */
  readonly hasActions: (lab: LabState) => boolean;
  readonly Actions: ComponentType<{ readonly node?: string }>;
  readonly Faults?: ComponentType<{ readonly node?: string }>;
  /** It ends the bar, in place of the speeds. */
  readonly Last?: ComponentType;
}

/** Bytes by ordered pair "a>b". A link that holds nothing is absent. */
export type Held = ReadonlyMap<string, number>;

export interface MapMoment {
  readonly eventLog: EventLog;
  readonly at: TimeMs;
  /** The end of the selected step, or else the time cursor. Null means the present. */
  readonly upTo: RecordedEvent | TimeMs | null;
  readonly held: Held;
}

export interface ZoneSituation {
  /** The zone of each node of the cluster. */
  readonly zones: ReadonlyMap<string, string>;
  /** The running nodes on the main side of a partition, or all of them. */
  readonly side: readonly string[];
  readonly subject: Pick<Subject, "key" | "isStrong">;
}

interface MapParts {
  readonly marksAt: (moment: MapMoment) => (node: ShownNode) => NodeMarks;
  /** A caption that takes the place of the usual one. */
  readonly alarmOf?: (nodes: readonly (ShownNode & NodeMarks)[]) => string | null;
  /** The picture shows the moment of the selected step, as the kind's own views do. */
  readonly followsSelection?: boolean;
}

interface TimelineParts {
  /** What each level of detail shows. */
  readonly levels?: Readonly<Record<Detail, string>>;
  /** The finest level shows more than the one before it, although the kind has no gossip. */
  readonly hasHeartbeats?: boolean;
  /** What a live timeline says while it is empty. Null leaves that to the general sentence. */
  readonly invitation: (lab: LabState | null) => string | null;
}

interface Streams {
  readonly heldAt: (state: LabStore, at: TimeMs) => Held;
  /** Only datagrams can be lost, delivered twice or reordered. */
  readonly hasDatagrams: (lab: LabState) => boolean;
}

export type Request = CommandParams<"node.call">["request"];

/** What the general parts in ../hosting need to know of a kind. */
export interface Hosting {
  /** The kinds of request that the running cluster takes. Empty for a cluster of another kind. */
  readonly requestsOf: (lab: LabState | null, node?: string) => readonly string[];
  /** Those of them that have a button, if not all do. */
  readonly usualOf?: (requests: readonly string[]) => readonly string[];
  /** The form for a request with any fields, and the words on its button and above it. */
  readonly form: { readonly label: string; readonly title: string; readonly Content: ComponentType };
  /** Follows the name of a node that is starting. */
  readonly notReady: string;
  /** The two halves of a row in the view Requests. */
  readonly requestText: (request: RecordedEvent) => string;
  readonly answerText: (reply: RecordedEvent) => string;
  /** Fills that view while the running cluster takes no requests. */
  readonly withoutRequests?: ReactNode;
  readonly misbehavioursOf: (lab: LabState) => ProgramState["misbehaviours"] | undefined;
  /** Starts all nodes again, where that takes more than a new cluster. Resolves to false when the person declines. */
  readonly again?: {
    readonly title: string;
    readonly start: (lab: LabState, params: CommandParams<"cluster.new">) => Promise<boolean>;
  };
}

/** The shell fills it from kinds/index.ts. The kinds use the floors below the shell, so those cannot import the index. */
export const kinds: KindViews[] = [];

const plain: Partial<KindViews> = {};

export const kindWith = (features: readonly Feature[]): Partial<KindViews> =>
  kinds.find(({ feature }) => features.includes(feature)) ?? plain;

export const kindIn = (eventLog: EventLog): Partial<KindViews> => kindWith(clusterIn(eventLog).features);

/** The kind that is shown. Of a live cluster, it is known before the first event. */
export const shownKind = (state: LabStore): Partial<KindViews> => kindWith(featuresOf(state));

export const useKind = (): Partial<KindViews> => useLab(shownKind);

/** The kind of the running cluster, also while a recording is shown. */
export const liveKind = ({ lab }: Pick<LabStore, "lab"> = labStore.getState()): Partial<KindViews> =>
  kindWith(lab?.cluster.features ?? defaultCluster.features);

export const kindPlaces = (): KindPlace[] => kinds.flatMap(({ place }) => place ?? []);

/** Undefined for the places of the frame. */
export const kindPlace = (name: PlaceName): KindPlace | undefined =>
  kindPlaces().find((place) => place.name === name);

/** Returns false when no kind knows of a failure in the session. */
export const showFirstFailure = (): boolean => kinds.some(({ showFailure }) => showFailure?.() === true);

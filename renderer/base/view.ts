/** The declaration of a view below the timeline, and the facts about a session that decide whether it has the view. */
import type { ComponentType } from "react";
import type { Feature } from "../../shared/node/features.ts";

/** Names a view or one of its parts. The window remembers it, and the command `show.ID` opens it. */
export type ViewId = string;

/** The features of a session's kind of node, and further facts. An imported log may have keys, but no other feature. */
export interface Facts extends Readonly<Record<Feature, boolean>> {
  /** An installed lab answers questions about the session. An exported page and the site have none. */
  readonly lab: boolean;
  /** Nodes with their links. Logs of other programs have none. */
  readonly cluster: boolean;
  /** Its nodes have files. */
  readonly files: boolean;
  /** A cluster without these features shows its keys, or else its events, in the place of the ring. */
  readonly lacksRing: boolean;
  readonly lacksKeys: boolean;
  /** Its nodes are programs or real servers. */
  readonly foreign: boolean;
}

/** Without `isLarge`, it shares the room below the timeline with two others, and has no controls. */
export type Content = ComponentType<{ readonly isLarge?: boolean }>;

/** `Own` names the facts that the view's kind of node adds. */
interface Declared<Own extends string> {
  readonly id: ViewId;
  readonly title: string;
  /** The title inside a sentence: "Show the ring". */
  readonly named: string;
  /** More words by which the palette finds it. */
  readonly keywords: string;
  /** It is absent from sessions that lack one of these. */
  readonly needs?: readonly (keyof Facts | Own)[] | undefined;
}

export interface Part extends Declared<never> {
  readonly Content: Content;
}

export interface View<Own extends string = string> extends Declared<Own> {
  /** A view with parts may have no content of its own. */
  readonly Content?: Content;
  /** True if it can be saved: an element of its content has its id as `data-picture`. */
  readonly hasPicture?: true;
  /** A few words behind the title. */
  readonly Subtitle?: ComponentType;
  /** What stands for the content in a lecture, and among the usual views. */
  readonly Presented?: Content;
  /** A lecture gives it the larger part below the timeline, or the smaller part ("low"), or the room of the map. */
  readonly inLecture?: "low" | "map";
  /** True when Present shows it in place of the map while messages are delivered by hand. */
  readonly replacesMapByHand?: true;
  /** One at a time stands beside the content while the view is open. */
  readonly parts?: readonly Part[];
  /** In a session with `when`, it is shown without being opened. The three of the lowest rank are. */
  readonly usual?: { readonly when: keyof Facts | Own; readonly rank: number };
  /** The relative widths of the usual views, while it is the second of them. */
  readonly shares?: readonly number[];
}

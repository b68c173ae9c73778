/** A running node, as the parts that serve joined labs know it. */
import type { Notice } from "../../terminal/notices.ts";
import type { LabView, RunningNode } from "../adapter.ts";
import type { NodeOptions } from "../options.ts";

export interface JoinedNode {
  readonly running: RunningNode;
  readonly view: LabView;
  readonly options: NodeOptions;
  readonly notice: Notice;
}

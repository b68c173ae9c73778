/** What the kinds of node add to the general parts of the window. shell/kinds.ts registers them. */
import type { RequestId } from "../../shared/ids.ts";
import type { History } from "../../shared/trace/history.ts";
import type { WindowCommand } from "./commands.ts";
import type { Way } from "./request-way.ts";
import type { MenuEntry } from "./ui/menu.tsx";

/** Every extension is asked in every session, and adds nothing where the session lacks what it is about. */
interface Extension {
  readonly commands?: readonly WindowCommand[];
  /** Commands that are listed with the lab's own faults. */
  readonly faults?: readonly WindowCommand[];
  faultsOfNode?(node: string): WindowCommand[];
  clusterMenu?(): MenuEntry[];
  nodeMenu?(node: string): MenuEntry[];
  /** Undefined leaves the request to the general way, which lists its messages. Null shows no way. */
  requestWay?(history: History, request: RequestId): Way | null | undefined;
}

export const extensions: Extension[] = [];

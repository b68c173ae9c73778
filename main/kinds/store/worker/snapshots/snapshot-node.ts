/** The parts of a node that take and restore cluster snapshots. */
import type { Schema } from "../../../../../shared/node/tables/schema.ts";
import type { StoreHost } from "../ask-strong.ts";
import type { Subject } from "../views.ts";
import type { Keeper } from "./keeper.ts";
import type { Messenger } from "../messenger.ts";

export interface SnapshotNode {
  readonly subject: Subject;
  readonly host: StoreHost;
  readonly schema: Schema;
  readonly keeper: Keeper;
  readonly messenger: Messenger;
}

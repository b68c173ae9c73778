/** Cluster snapshots on one node. Any node coordinates the requests that it gets, and all others answer its questions. */
import type { TableChoices } from "../../../../../shared/kinds/store/cluster-snapshots/local-changes.ts";
import type { Schema } from "../../../../../shared/node/tables/schema.ts";
import type { StoreHost } from "../ask-strong.ts";
import { HttpError } from "../../../../worker/http/http.ts";
import type { Subject } from "../views.ts";
import { Catalogue } from "./catalogue.ts";
import type { Keeper } from "./keeper.ts";
import type { Messenger } from "../messenger.ts";
import { Restore } from "./restore.ts";
import type { SnapshotNode } from "./snapshot-node.ts";

export class ClusterSnapshots implements SnapshotNode {
  readonly subject: Subject;
  readonly host: StoreHost;
  readonly schema: Schema;
  readonly keeper: Keeper;
  readonly messenger: Messenger;
  /** The last restore that this process coordinated. */
  restore: Restore | null = null;

  constructor(subject: Subject, host: StoreHost, schema: Schema, keeper: Keeper, messenger: Messenger) {
    this.subject = subject;
    this.host = host;
    this.schema = schema;
    this.keeper = keeper;
    this.messenger = messenger;
  }

  catalogue(): Promise<Catalogue> {
    return Catalogue.read(this.messenger);
  }

  /**
   * Two restores at once would both correct a counter. A node marks itself before it asks the others, so of two nodes
   * that reach each other, at least one gives up.
   */
  async beginRestore(name: string, choices: TableChoices): Promise<Restore> {
    const { keeper, messenger, subject } = this;
    if (keeper.isRestoring) throw busy(subject.node);
    keeper.isRestoring = true;
    try {
      const [catalogue, { answers }] = await Promise.all([
        this.catalogue(),
        messenger.askAll({ kind: "restoring" }),
      ]);
      for (const [node, isRestoring] of answers) if (isRestoring && node !== subject.node) throw busy(node);
      this.restore = new Restore(this, catalogue, catalogue.idOf(name), choices);
    } catch (error) {
      keeper.isRestoring = false;
      throw error;
    }
    void this.restore.ended.then(() => (keeper.isRestoring = false));
    return this.restore;
  }
}

const busy = (node: string): HttpError =>
  new HttpError("refused", `${node} is already restoring a snapshot: wait for it, or cancel it there.`);

/** The readers of the nodes' files. Each is kept while somebody asks it, and while its node keeps its process. */
import { rowReaderOf } from "../../../shared/kinds/rows.ts";
import type { Supervisor } from "../processes/supervisor.ts";
import { StorageReader } from "./storage-reader.ts";

const idleMs = 120_000;

export class StorageReaders {
  readonly #kept = new Map<string, { readonly reader: StorageReader; readonly idle: NodeJS.Timeout }>();
  readonly #supervisor: Supervisor;
  readonly #kind: string;

  constructor(supervisor: Supervisor, kind: string) {
    this.#supervisor = supervisor;
    this.#kind = kind;
  }

  /** Throws LabError for an unknown node. */
  of(id: string): StorageReader {
    const node = this.#supervisor.get(id);
    const kept = this.#kept.get(id);
    if (kept?.reader.isCurrent === true) {
      kept.idle.refresh();
      return kept.reader;
    }
    this.forget(id);
    // A start may cut the log or set it aside.
    const { pid, storage } = node;
    const wasStarting = node.status === "starting";
    const isCurrent = () =>
      node.pid === pid && (node.status === "starting") === wasStarting && node.storage === storage;
    const reader = new StorageReader(this.#supervisor.locationOf(node), rowReaderOf(this.#kind), isCurrent);
    this.#kept.set(id, { reader, idle: setTimeout(() => this.forget(id), idleMs).unref() });
    return reader;
  }

  /** Call it when the lab has changed the node's files. */
  forget(id: string): void {
    const kept = this.#kept.get(id);
    clearTimeout(kept?.idle);
    kept?.reader.close();
    this.#kept.delete(id);
  }

  close(): void {
    for (const id of this.#kept.keys()) this.forget(id);
  }
}

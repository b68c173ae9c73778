/**
 * One restore of a cluster snapshot, while the cluster serves.
 *
 * It verifies and reads every part, takes a snapshot of the present, and writes the differences (shared/kinds/store/cluster-snapshots/changes).
 * Nothing is written before all differences are known to be writable. It keeps no state on the disk: a repeated restore
 * finds the differences that remain.
 */
import { randomUUID } from "node:crypto";
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { merge } from "../../../../../shared/clock/vector-clock.ts";
import type { RestoreProgress } from "../../../../../shared/contract/snapshots.ts";
import { Strategies } from "../../../../../shared/kinds/store/replication/strategies/behaviours.ts";
import type {
  ClientRequest,
  OperationOutcome,
  OperationResult,
} from "../../../../../shared/kinds/store/replication/types.ts";
import {
  type KeyChange,
  keyChange,
  keysOfBoth,
  problemOfValues,
  type StrongChange,
  strongChanges,
  versionRaises,
} from "../../../../../shared/kinds/store/cluster-snapshots/changes.ts";
import { Content } from "../../../../../shared/kinds/store/cluster-snapshots/content.ts";
import {
  type LocalChange,
  localChanges,
  placedTables,
  problemOfTargets,
  type TableChoices,
  type TablesByNode,
} from "../../../../../shared/kinds/store/cluster-snapshots/local-changes.ts";
import { frozenByTakeOver } from "../../../../../shared/kinds/store/replica/strong-requests.ts";
import type { NodeId } from "../../../../../shared/ids.ts";
import { listed } from "../../../../../shared/text/listed.ts";
import { plural } from "../../../../../shared/text/phrases.ts";
import type { Manifest } from "../../storage/cluster-snapshots/manifest.ts";
import { readHead, readRows } from "../../../../storage/snapshots/frames.ts";
import { HttpError } from "../../../../worker/http/http.ts";
import { askStrong } from "../ask-strong.ts";
import { Catalogue } from "./catalogue.ts";
import { httpErrorOf } from "./errors.ts";
import { takeSnapshot } from "./take.ts";
import type { SnapshotNode } from "./snapshot-node.ts";

const writesAtOnce = 32;
const keysPerTurn = 500;
/** A key is read and written again when a replica was behind, or when clients changed it too fast. */
const passingErrors: readonly string[] = ["not_yet", "bad_context"];
/** A strong write is repeated after an election or a slow commit. It sets values, so it may be carried out twice. */
const passingStrongErrors: readonly string[] = ["timed_out", "quorum_not_met"];
const triesMax = 10;
const retryMs = 200;

async function retried(passing: readonly string[], write: () => Promise<void>, tries = 1): Promise<void> {
  try {
    await write();
  } catch (error) {
    if (tries === triesMax || !passing.includes(httpErrorOf(error).shown)) throw error;
    await sleep(retryMs);
    await retried(passing, write, tries + 1);
  }
}

function checkTargets(placed: TablesByNode, available: readonly NodeId[]): void {
  const problem = problemOfTargets(placed, available);
  if (problem !== null) throw new HttpError("refused", problem);
}

/** The sentence about these nodes, if there are any. */
const about = (nodes: readonly string[], sentence: (names: string) => string): string[] =>
  nodes.length === 0 ? [] : [sentence(listed(nodes))];

export class Restore {
  /** Resolves with the error, or with null when all is restored. */
  readonly ended: Promise<HttpError | null>;
  readonly #node: SnapshotNode;
  readonly #id: string;
  readonly #choices: TableChoices;
  readonly #stop = new AbortController();
  #phase: RestoreProgress["phase"] = "verifying";
  #written = 0;
  #total = 0;
  #before: Manifest | null = null;
  #failure = "";
  /** The nodes that keep their node-local rows, because the snapshot has no tables for them. */
  #unchanged: NodeId[] = [];

  constructor(node: SnapshotNode, catalogue: Catalogue, id: string, choices: TableChoices) {
    this.#node = node;
    this.#id = id;
    this.#choices = choices;
    this.ended = this.#run(catalogue).then(
      () => null,
      (error: unknown) => this.#fail(httpErrorOf(error)),
    );
  }

  get progress(): RestoreProgress {
    const undo = this.#before?.id ?? null;
    return {
      id: this.#id,
      phase: this.#phase,
      written: this.#written,
      total: this.#total,
      undo,
      message: this.#message(),
    };
  }

  cancel(): void {
    this.#stop.abort(new HttpError("refused", "The restore was cancelled.", [], "cancelled"));
  }

  async #run(catalogue: Catalogue): Promise<void> {
    const { messenger, subject, schema } = this.#node;
    const wanted = await this.#read(catalogue, catalogue.manifest(this.#id));
    await this.#checkValues(wanted);
    const placed = placedTables(wanted.localTables(), this.#choices, schema.modules);
    if (typeof placed === "string") throw new HttpError("refused", placed);
    checkTargets(placed, subject.replica.ring.with(subject.node).nodes);
    this.#phase = "comparing";
    this.#before = await takeSnapshot(this.#node, `before restoring ${this.#id}`, { restore: this.#id });
    const present = await this.#read(await Catalogue.read(messenger), this.#before);
    const local = this.#compareLocal(placed, present);
    const keys: KeyChange[] = [];
    await this.#inSlices(keysOfBoth(wanted.keys, present.keys), (key) => {
      const change = keyChange(key, wanted, present, this.#node.subject.options.w);
      if (change !== null) keys.push(change);
    });
    const entries = [...versionRaises(wanted, present), ...strongChanges(wanted, present)];
    this.#total = [...entries, ...local].reduce((sum, { count }) => sum + count, keys.length);
    this.#phase = "writing";
    for (const { write, count } of entries) {
      await retried(passingStrongErrors, () => this.#writeStrong(write));
      this.#written += count;
    }
    for (const change of local) await this.#writeLocal(change);
    await Promise.all(Array.from({ length: writesAtOnce }, () => this.#writeKeys(keys)));
    if (this.#written < this.#total) throw this.#stop.signal.reason;
    this.#phase = "done";
  }

  async #read(catalogue: Catalogue, manifest: Manifest): Promise<Content> {
    const content = new Content(new Strategies(manifest.conflicts), manifest.groups);
    for (const part of manifest.parts) {
      const bytes = await catalogue.fetch(manifest, part);
      const read = (offset: number, length: number): Buffer => bytes.subarray(offset, offset + length);
      const decoded = readHead(read);
      const rows = readRows(read, bytes.length, decoded).flatMap((frame) => frame);
      await this.#inSlices(rows, (stored) => {
        for (const row of this.#node.schema.read(stored, decoded.head.versions)) content.add(part.node, row);
      });
    }
    return content;
  }

  #checkValues(wanted: Content): Promise<void> {
    const strategies = new Strategies(this.#node.subject.options.replication.conflicts ?? {});
    return this.#inSlices(wanted.keys.keys(), (key) => {
      const strategy = strategies.of(key);
      const problem = problemOfValues(wanted.values(key), strategy);
      if (problem === null) return;
      const message = `The key "${key}" cannot be restored under the conflict strategy ${strategy}. ${problem} Restore into a cluster that keeps siblings for this key.`;
      throw new HttpError("refused", message);
    });
  }

  #compareLocal(placed: TablesByNode, present: Content): LocalChange[] {
    const tables = present.localTables();
    checkTargets(placed, [...tables.keys()]);
    for (const [node, { taking }] of present.ownTables)
      if (taking !== null) throw new HttpError("refused", frozenByTakeOver(node));
    this.#unchanged = [...tables]
      .filter(([node, { rows }]) => rows.size > 0 && !placed.has(node) && !this.#choices.skipped.has(node))
      .map(([node]) => node);
    return localChanges(placed, tables);
  }

  async #writeLocal({ node, write, count }: LocalChange): Promise<void> {
    this.#stop.signal.throwIfAborted();
    const reply = await this.#node.messenger.ask(node, { kind: "write-local", id: randomUUID(), write });
    if ("problem" in reply)
      throw new HttpError(
        "unavailable",
        `The node-local tables of ${node} could not be restored. ${reply.problem}`,
      );
    this.#written += count;
  }

  async #writeStrong(write: StrongChange["write"]): Promise<void> {
    this.#stop.signal.throwIfAborted();
    await askStrong(this.#node.host, write, undefined, { restore: this.#id });
  }

  /** The node serves its clients between the slices. */
  async #inSlices<Item>(items: Iterable<Item>, visit: (item: Item) => void): Promise<void> {
    let count = 0;
    for (const item of items) {
      if (this.#stop.signal.aborted) break;
      visit(item);
      if (++count % keysPerTurn === 0) await nextTurn();
    }
    this.#stop.signal.throwIfAborted();
  }

  /** Takes changes from the common queue. The first error stops all writers. */
  async #writeKeys(queue: KeyChange[]): Promise<void> {
    try {
      while (queue.length > 0 && !this.#stop.signal.aborted) {
        const change = queue.pop()!;
        await retried(passingErrors, () => this.#writeKey(change));
        this.#written += 1;
      }
    } catch (error) {
      this.#stop.abort(error);
    }
  }

  async #writeKey(change: KeyChange): Promise<void> {
    const { key, values, isDeletedFirst } = change;
    let context = merge((await this.#request({ op: "get", key })).state.context, change.context);
    if (values.length === 0 || isDeletedFirst)
      ({ context } = (await this.#request({ op: "delete", key, context })).state);
    // Writes with the same context do not replace each other, so siblings become siblings again.
    for (const value of values) await this.#request({ op: "put", key, value, context });
  }

  async #request(request: Omit<ClientRequest, "id">): Promise<OperationResult> {
    const outcome = await new Promise<OperationOutcome>((resolve) =>
      this.#node.host.ask<OperationOutcome>(
        { kind: "data", ...request, consistency: "eventual", restore: this.#id },
        resolve,
      ),
    );
    if (outcome.ok) return outcome.result;
    const { code, message } = outcome.error;
    throw new HttpError(
      "unavailable",
      `The key "${request.key}" could not be restored. ${message}`,
      [],
      code,
    );
  }

  #fail({ code, message, shown }: HttpError): HttpError {
    const isUntouched = this.#phase !== "writing";
    const state = isUntouched
      ? "Nothing was changed."
      : `${this.#written} of ${this.#changes()} were written. Restore ${this.#id} again to finish, or ${this.#before!.id} to go back.`;
    this.#phase = "failed";
    this.#failure = `${message} ${state}`;
    return new HttpError(code, this.#failure, [], shown, isUntouched);
  }

  #changes(): string {
    return plural(this.#total, "change");
  }

  #message(): string {
    switch (this.#phase) {
      case "verifying":
        return `Verifying snapshot ${this.#id}…`;
      case "comparing":
        return "Saving the current data and comparing it…";
      case "writing":
        return `Writing ${this.#written} of ${this.#changes()}…`;
      case "failed":
        return this.#failure;
      case "done": {
        const { id, absent } = this.#before!;
        return [
          `Snapshot ${this.#id} is restored, with ${this.#changes()}. Snapshot ${id} has the data from before.`,
          ...about(absent, (names) => `Writes that are only on ${names} were not replaced.`),
          ...about([...this.#choices.skipped], (names) => `The node-local tables of ${names} were skipped.`),
          ...about(
            this.#unchanged,
            (names) =>
              `The node-local tables of ${names} were not restored, because the snapshot does not have them.`,
          ),
        ].join(" ");
      }
    }
  }
}

/** What the store adds to a running node: its API with the fast path, its notices, and its limit of data. */
import type { NodeId } from "../../../../shared/ids.ts";
import { isPartMessage } from "../../../../shared/kinds/store/cluster-snapshots/cutter.ts";
import { recoveredEvent } from "../../../../shared/kinds/store/replica/recovered-event.ts";
import type { Replica } from "../../../../shared/kinds/store/replica/replica.ts";
import type { MessageBody } from "../../../../shared/kinds/store/replica/types.ts";
import { hasLocalRows } from "../../../../shared/kinds/store/tables/local-rows.ts";
import type { NodeInput } from "../../../../shared/node/types.ts";
import { now } from "../../../time.ts";
import type { Extension, NodeParts } from "../../../worker/adapter.ts";
import type { HostHooks } from "../../../worker/host.ts";
import { inFlight } from "../../../worker/limits/in-flight.ts";
import { recoveryReport } from "../../../worker/node-storage.ts";
import { OptionsError } from "../../../worker/options.ts";
import { NamesakeError } from "../../../worker/peers/namesake.ts";
import type { DataLimit } from "./data-limit.ts";
import { handleData } from "./data-routes.ts";
import { addFastPath } from "./fast-path/fast-path.ts";
import { ManySiblings } from "./notices/many-siblings.ts";
import { Notices } from "./notices/notices.ts";
import { OneWay } from "./notices/one-way.ts";
import { storeRoutes } from "./routes.ts";
import { serviceOf, type StoreParts } from "./service.ts";
import { SubscriptionFeed } from "./subscription-feed.ts";
import { subscribePath } from "./subscription-query.ts";
import type { StoreCommand } from "../../../../shared/kinds/store/replica/types.ts";

/** How often the node is asked what it waits for. */
const noticeIntervalMs = 250;

export function extendStore(parts: NodeParts, own: StoreParts): Extension {
  const { node, address, peers, storage } = parts;
  const { options, schema } = own;
  const { notice } = own.callbacks;
  const service = serviceOf(parts, own);
  const { host, seeds, refusals, messenger, replication, dataLimit } = service;
  const { replica } = service.subject;
  const oneWay = new OneWay(node, address, notice);
  const notices = new Notices(node, notice);
  const subscriptions = new SubscriptionFeed(storage.store, schema.modules);
  storage.store.onCommitted(() => subscriptions.committed());
  storage.store.logWhole((mutation) => subscriptions.isWatched(mutation));
  const closeFastPath = addFastPath(parts.server, service, parts.guard);
  const polling = setInterval(() => {
    notices.poll(replica, now());
    oneWay.poll(now());
    notices.checkZones(replica.ring.zones);
  }, noticeIntervalMs);
  /** The first step restores the members of the last life, which are not news. */
  let hasStarted = false;
  return {
    ...stepHooks(parts, replica, dataLimit, new ManySiblings(notice, now)),
    ...leaveAdvice(node, replica),
    api: {
      readiness: replica,
      data: (target, request, response) => handleData(service.data, target, request, response),
      routes: storeRoutes(service),
      feeds: { [subscribePath]: subscriptions },
    },
    metrics: () => service.metrics(),
    drainCore() {
      host.command({ kind: "drain" });
      return () => replica.isDrained;
    },
    labView: async () => (await import("./lab-view.ts")).storeLabView(replica, options),
    started() {
      hasStarted = true;
      storage.store.shrinkWith(() => dataLimit.bytes);
      host.emit(recoveredEvent(replica, recoveryReport(storage), now()));
    },
    emitted(event) {
      replication.observe(event);
      if (hasStarted || event.name !== "member") notices.observe(event, event.at);
      if (event.name === "member" && event.detail?.["status"] === "dead")
        peers.dropConnectionsTo(event.detail["about"] as NodeId);
    },
    received(envelope) {
      const body = envelope.body as MessageBody;
      oneWay.received(envelope.from, now);
      if (isPartMessage(body)) void messenger.received(envelope.from, body);
    },
    unreachable: (to) => messenger.unreachable(to.node),
    namesake: (at, isOlder) => host.command({ kind: "namesake", address: at, isOlder }),
    silent(to, why, wasRefused) {
      if (to.node !== null) {
        if (wasRefused) refusals.set(to.node, why);
        else refusals.delete(to.node);
        return oneWay.failed(to.node, to.address, why, now());
      }
      seeds.failed(to.address, why, performance.now(), wasRefused);
      host.command({ kind: "unanswered", address: to.address, wasRefused });
    },
    answered(at, peer) {
      seeds.answered(at);
      refusals.delete(peer);
      oneWay.reached(peer, at, now());
      host.command({ kind: "answered", address: at, node: peer });
    },
    retime: (message) => host.command(message as StoreCommand),
    close() {
      clearInterval(polling);
      notices.endWindows(Infinity);
      closeFastPath();
    },
  };
}

/** The two duties of a real process in shared/kinds/store/replica/types. */
function stepHooks(
  { node, storage: { store } }: NodeParts,
  replica: Replica,
  dataLimit: DataLimit,
  manySiblings: ManySiblings,
): HostHooks {
  dataLimit.add(store.tables.rowsBeside([]));
  store.onReplaced((row) => dataLimit.remove(row));
  store.onCommitted(() => dataLimit.unsaved.committed());
  dataLimit.isSnapshotting = () => store.snapshotting !== null;
  inFlight.holdings = dataLimit;
  let isOverloaded = false;
  return {
    beforeStep(input) {
      const report = dataLimit.check();
      if (report !== null) return { kind: "memory", ...report };
      if (!bringsWrites(input) || inFlight.isExhausted === isOverloaded) return null;
      isOverloaded = !isOverloaded;
      return { kind: "overload", isOverloaded };
    },
    turnBegan: () => dataLimit.unsaved.turnBegan(),
    afterStep({ mutations }) {
      manySiblings.observe(mutations);
      if (mutations.length > 0) dataLimit.addUnsaved(mutations);
      if (replica.zoneRefusal !== null) return new OptionsError(replica.zoneRefusal);
      return replica.namesakeAt === null ? null : new NamesakeError(node, replica.namesakeAt);
    },
  };
}

/** True for the messages in which other nodes pass on the requests of their clients. */
function bringsWrites(input: NodeInput): boolean {
  if (input.kind !== "message") return false;
  const { kind } = input.envelope.body as MessageBody;
  return kind === "FORWARD" || kind === "PROPOSE";
}

const leaveAdvice = (
  node: NodeId,
  replica: Replica,
): Pick<Extension, "adviceOnInterrupt" | "noticesOfLeave" | "whyStillNeeded"> => ({
  adviceOnInterrupt: () => replica.leave?.advice ?? null,
  whyStillNeeded() {
    const { outcome, voteWarning } = replica.leave!.end!;
    // A call may have added rows after the decommission began.
    if (outcome === "left" && replica.localModules.length > 0)
      return `it ${hasLocalRows(replica.localModules)}, which POST /api/v1/raft/take-over would move`;
    if (outcome === "left")
      return voteWarning === null ? null : "a Raft group has no quorum without its vote";
    return replica.leave!.withholding ?? "the other nodes have not taken over its keys";
  },
  noticesOfLeave() {
    const { advice = null, voteWarning = null } = replica.leave?.end ?? {};
    const { localModules } = replica;
    const tables =
      localModules.length === 0 ? null : `${node} ${hasLocalRows(localModules)}. Keep its data directory.`;
    return [voteWarning, replica.failure === null ? advice : null, tables].filter((line) => line !== null);
  },
});

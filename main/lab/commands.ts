/** The handlers of all commands of the contract, and how Ctrl+Z undoes each. */
import type { CommandParams } from "../../shared/contract/contract.ts";
import { LabError } from "../../shared/contract/errors.ts";
import type { Handlers } from "../../shared/contract/handlers.ts";
import type { LabState, NodeStatus } from "../../shared/contract/state.ts";
import { withoutAbsent } from "../../shared/fields.ts";
import { asKey } from "../../shared/ids.ts";
import { userPath } from "../files/path.ts";
import type { Cluster } from "./cluster.ts";
import type { Clusters } from "./clusters.ts";
import { compareKeys } from "./compare.ts";
import { allowComparison, makeDiffer } from "./differ.ts";
import { diskHandlers } from "./disk-commands.ts";
import { type DataRequest, sendData } from "./data.ts";
import type { Sessions } from "./sessions.ts";
import { snapshotHandlers } from "./snapshots/commands.ts";
import type { Studio } from "./studio.ts";
import type { SqlQueries } from "./sql/queries.ts";
import type { Transfers } from "./transfers.ts";
import { raftHandlers } from "./raft-commands.ts";

/** What commands work on. `cluster` is the running one. */
export interface CommandContext {
  readonly cluster: () => Cluster;
  readonly sessions: Sessions;
  readonly state: () => LabState;
  readonly clusters: Clusters;
  readonly newCluster: (params: CommandParams<"cluster.new">) => Promise<void>;
  readonly resumeCluster: (name: string) => Promise<void>;
  readonly studio: Studio;
  readonly queries: SqlQueries;
  /** The folder for collected cluster snapshots. */
  readonly snapshotsDir: string;
  readonly transfers: Transfers;
}

const done: Record<string, never> = {};

export function createHandlers(context: CommandContext): Handlers {
  const faults = { ...clusterHandlers(context), ...networkHandlers(context) };
  return {
    ...faults,
    ...raftHandlers(context, faults),
    ...dataHandlers(context),
    ...diskHandlers(context),
    ...sessionHandlers(context),
    ...afterCheck(context, readingHandlers(context)),
    ...snapshotHandlers(context),
    ...sqlHandlers(context),
    ...context.transfers.handlers,
    ...context.studio.handlers,
  };
}

function clusterHandlers({ cluster, clusters, state, newCluster, resumeCluster }: CommandContext) {
  return {
    "lab.state": () => state(),
    "cluster.new": async (params) => {
      await newCluster(params);
      return done;
    },
    "cluster.list": () => ({ clusters: clusters.list() }),
    "cluster.resume": async ({ cluster: name }) => {
      await resumeCluster(name);
      return done;
    },
    "cluster.delete": ({ cluster: name }) => {
      clusters.delete(name);
      return done;
    },
    "node.kill": async ({ node }) => {
      const { faults, undo } = cluster();
      await faults.kill(node);
      undo.push({
        words: `Restart ${node}`,
        now: `${node} is running again`,
        stands: standing(cluster(), node, "killed"),
        undo: () => faults.restart(node, "keep"),
      });
      return done;
    },
    "node.pause": async ({ node }) => {
      const { faults, undo } = cluster();
      await faults.pause(node);
      undo.push({
        words: `Resume ${node}`,
        now: `${node} is running again`,
        stands: standing(cluster(), node, "paused"),
        undo: () => faults.resume(node),
      });
      return done;
    },
    "node.resume": async ({ node }) => {
      const { faults, undo } = cluster();
      await faults.resume(node);
      undo.push({
        words: `Pause ${node} again`,
        now: `${node} is paused again`,
        stands: standing(cluster(), node, "running"),
        undo: () => faults.pause(node),
      });
      return done;
    },
    "node.stop": async ({ node }) => {
      const { faults, undo } = cluster();
      const isTooSlow = await faults.stop(node).then(
        () => null,
        (error: unknown) => {
          // The node is still ending; when it has ended, this can be undone.
          if (error instanceof LabError && error.code === "timed_out") return error;
          throw error;
        },
      );
      undo.push({
        words: `Start ${node} again`,
        now: `${node} is running again`,
        stands: standing(cluster(), node, "stopped"),
        undo: () => faults.restart(node, "keep"),
      });
      if (isTooSlow !== null) throw isTooSlow;
      return done;
    },
    "node.restart": async ({ node, clock, clockStore, storage = {} }) => {
      await cluster().faults.restart(node, clock ?? "keep", {
        ...(clockStore !== undefined && { clockStore }),
        storage: withoutAbsent(storage),
      });
      return done;
    },
    "node.add": async () => {
      const { faults, undo, supervisor, network, notify } = cluster();
      const node = await faults.add();
      if (network.partition !== null)
        notify(
          "info",
          `${node} is not on any side of the partition: its links are open, so it connects the sides. Cut the network again to put it on one.`,
        );
      undo.push({
        words: `Remove ${node}`,
        now: `${node} does not belong to the cluster any more`,
        stands: () => supervisor.statusOf(node) !== undefined,
        undo: () => faults.remove(node),
      });
      return { node };
    },
    "node.remove": async ({ node }) => {
      await cluster().faults.remove(node);
      return done;
    },
    "node.wipe": async ({ node }) => {
      await cluster().faults.wipe(node);
      return done;
    },
    undo: async () => {
      const act = await cluster().undo.undo();
      return { undone: act?.words ?? null, now: act?.now ?? null };
    },
  } satisfies Partial<Handlers>;
}

function networkHandlers({ cluster }: CommandContext) {
  return {
    "link.set": ({ from, to, settings }) => setLinks(cluster(), [{ from, to }], settings),
    "links.set": ({ links, settings }) => setLinks(cluster(), links, settings),
    "partition.make": (params) => {
      const { network, undo } = cluster();
      const isFirst = network.partition === null;
      const act = network.undoable(() => void network.makePartition(params));
      const words = isFirst
        ? { words: "Heal the partition", now: "the partition is healed" }
        : { words: "Bring back the partition before", now: "the partition before is back" };
      if (act !== null) undo.push({ ...words, ...act });
      return done;
    },
    "partition.heal": ({ all }) => {
      const { network, undo } = cluster();
      const act = network.undoable(() => network.heal(all ?? false));
      if (act !== null) undo.push({ words: "Cut the links again", now: "the links are cut again", ...act });
      return done;
    },
    "rule.end": ({ name }) => {
      const { network } = cluster();
      if (network.rulesNamed(name).length === 0)
        throw new LabError("wrong_state", `No message rule named “${name}” is in force.`);
      network.endRule(name);
      return done;
    },
    "load.set": ({ running, opsPerSecond }) => {
      const current = cluster();
      const { load, undo } = current;
      const before = load.state;
      const after = { running, opsPerSecond: opsPerSecond ?? before.opsPerSecond };
      if (after.running === before.running && after.opsPerSecond === before.opsPerSecond) return done;
      current.setLoad(after.running, after.opsPerSecond);
      const rate = `${before.opsPerSecond} operation${before.opsPerSecond === 1 ? "" : "s"} a second`;
      undo.push({
        ...(before.running
          ? { words: `Go back to ${rate}`, now: `the load is ${rate} again` }
          : { words: "Stop the load", now: "the load is paused again" }),
        stands: () => load.state.running === after.running && load.state.opsPerSecond === after.opsPerSecond,
        undo: () => current.setLoad(before.running, before.opsPerSecond),
      });
      return done;
    },
    "pace.set": async ({ pace }) => {
      const current = cluster();
      const before = current.pace;
      if (pace === before) return done;
      const setting = current.setPace(pace);
      current.undo.push({
        ...(before === "slow"
          ? { words: "Go back to slow motion", now: "the cluster runs in slow motion again" }
          : { words: "Go back to real speed", now: "the cluster runs at real speed again" }),
        stands: () => current.pace === pace,
        undo: () => current.setPace(before),
      });
      await setting;
      return done;
    },
    note: ({ text }) => {
      cluster().recorder.lab("note", { text });
      return done;
    },
  } satisfies Partial<Handlers>;
}

/** Whether the node is still in this state, in the same process. */
function standing({ supervisor }: Cluster, node: string, status: NodeStatus): () => boolean {
  const { life } = supervisor.get(node);
  return () => supervisor.statusOf(node) === status && supervisor.get(node).life === life;
}

type LinkPair = CommandParams<"links.set">["links"][number];

function setLinks(
  { network, undo }: Cluster,
  links: readonly LinkPair[],
  settings: CommandParams<"links.set">["settings"],
): Record<string, never> {
  const pairs = links.map(({ from, to }) => [from, to] as const);
  const act = network.undoable(() => network.setLinks(pairs, withoutAbsent(settings)));
  if (act !== null) {
    const which = linkWords(links);
    undo.push({
      words: `Set ${which} back`,
      now: `${which} ${links.length === 1 ? "is as it was" : "are as they were"}`,
      ...act,
    });
  }
  return done;
}

function linkWords(links: readonly LinkPair[]): string {
  const [{ from, to } = { from: "", to: "" }] = links;
  if (links.length === 1) return `the link ${from} → ${to}`;
  if (links.every((link) => [link.from, link.to].includes(from) && [link.from, link.to].includes(to)))
    return `the links between ${from} and ${to}`;
  const shared = [from, to].find((node) => links.every((link) => link.from === node || link.to === node));
  return shared === undefined ? `${links.length} links` : `the links of ${shared}`;
}

function dataHandlers({ cluster }: CommandContext) {
  const running = (node: string) => {
    const target = cluster().supervisor.get(node);
    if (target.pid === null) {
      throw new LabError("wrong_state", `${node} is not running (${target.status}): choose another node.`);
    }
    return target;
  };
  const send = async (node: string, request: DataRequest) => {
    const { context } = request;
    if (typeof context === "object") await cluster().expectKnown(context);
    return sendData(running(node), request);
  };
  return {
    "data.put": ({ node, ...request }) => send(node, { op: "put", ...request }),
    "data.get": ({ node, ...request }) => send(node, { op: "get", ...request }),
    "data.delete": ({ node, ...request }) => send(node, { op: "delete", ...request }),
    "merkle.compare": async ({ from, to }) => {
      if (from === to) throw new LabError("bad_input", "A node is compared with another one: choose two.");
      const [asker, peer] = [running(from), cluster().supervisor.get(to).id];
      await allowComparison(cluster(), [from, to]);
      return compareKeys(asker, peer);
    },
    "merkle.differ": ({ from, to }) => makeDiffer(cluster(), from, to),
  } satisfies Partial<Handlers>;
}

function sessionHandlers({ clusters, sessions, transfers }: CommandContext) {
  return {
    "session.list": () => ({ sessions: sessions.list() }),
    "session.save": async ({ name }) => {
      const recorded = sessions.recording;
      const saved = await sessions.save(name, transfers.checkLong);
      if (recorded !== null) clusters.sessionCopied(recorded, saved.id);
      return saved;
    },
    "session.delete": ({ session }) => {
      clusters.deleteSession(session, sessions);
      return done;
    },
    "session.import": ({ path }) => sessions.importAside(userPath(path), transfers.checkLong),
  } satisfies Partial<Handlers>;
}

/** Each of these commands first waits for the check of its session, so that a long file does not block the lab. */
function afterCheck<Some extends Record<string, (params: never) => unknown>>(
  { sessions, transfers }: CommandContext,
  handlers: Some,
): Some {
  const waiting = Object.entries(handlers).map(([name, handler]) => [
    name,
    async (params: { readonly session: string }) => {
      await sessions.prepare(params.session, transfers.checkLong);
      return handler(params as never);
    },
  ]);
  return Object.fromEntries(waiting) as Some;
}

function readingHandlers({ sessions }: CommandContext) {
  return {
    "session.open": ({ session }) => sessions.open(session),
    "session.export": async ({ session, path, force }) => ({
      path: await sessions.export(session, userPath(path), force),
    }),
    "session.source": ({ session }) => ({ source: sessions.source(session) }),
    "annotations.get": ({ session }) => sessions.annotations(session),
    "annotations.change": ({ session, ...change }) => sessions.annotate(session, change),
    "events.page": ({ session, after, limit }) => sessions.page(session, after, limit),
    "events.ofKey": async ({ session, key, before }) => ({
      events: await sessions.ofKey(session, asKey(key), before),
    }),
    "events.find": async ({ session, ...search }) => ({ found: await sessions.find(session, search) }),
    "events.density": async ({ session }) => ({ density: await sessions.density(session) }),
    "events.piece": ({ session, before, at }) =>
      at === undefined ? sessions.piece(session, before) : sessions.around(session, at),
  } satisfies Partial<Handlers>;
}

function sqlHandlers({ sessions, queries }: CommandContext) {
  return {
    "sql.query": ({ session, sql, id }) => queries.run({ path: sessions.open(session).path, sql }, id),
    "sql.cancel": async ({ id }) => {
      await queries.cancel(id);
      return done;
    },
  } satisfies Partial<Handlers>;
}

/** Runs any kind of node with fixed members, knowing only shared/node. */
import { z } from "zod";
import { asNodeId, isNodeId } from "../../../shared/ids.ts";
import { kindNamed } from "../../../shared/kinds/cores.ts";
import { Schema } from "../../../shared/node/tables/schema.ts";
import type { Module } from "../../../shared/node/tables/module.ts";
import type { NodeCore, NodeKind } from "../../../shared/node/types.ts";
import { shown } from "../../../shared/text/settings/shape.ts";
import { sha256Hex } from "../../../shared/text/sha256.ts";
import type { Adapter, NodeCallbacks, NodeSetup } from "../adapter.ts";
import type { Api } from "../http/router.ts";
import {
  nodeOptions,
  OptionsError,
  parsedBy,
  parseOptions,
  settingsTyped,
  type TypedFlags,
} from "../options.ts";
import { recoveryReport } from "../node-storage.ts";
import { parseAddress } from "../peers/address.ts";
import { Seeds } from "../peers/seeds.ts";
import { genericApi } from "./routes.ts";
import { rowsTable } from "../../../shared/node/define-node.ts";
import { heldDetail, recoveredEvent } from "../../../shared/node/recovered-event.ts";
import { now } from "../../time.ts";
import { definedTimers } from "../../../shared/lab/pacer.ts";

/** Throws OptionsError. */
export function kindTyped(name: string): NodeKind {
  try {
    return kindNamed(name);
  } catch (error) {
    throw error instanceof RangeError ? new OptionsError(error.message) : error;
  }
}

const peer = parsedBy((written) => {
  const [, node = "", address = ""] = /^([^=]*)=(.*)$/.exec(written) ?? [];
  if (isNodeId(node) && parseAddress(address) !== null) return { node: asNodeId(node), address };
  throw new OptionsError(`--peer must be like B=localhost:8082, not ${shown(written)}.`);
});

const schema = nodeOptions.safeExtend({ peer: z.array(peer), settings: z.string().default("{}") });

interface GenericSetup extends NodeSetup {
  readonly settings: unknown;
  open(callbacks: NodeCallbacks): Adapter;
}

/** Throws OptionsError. */
export function genericSetup(kind: NodeKind, flags: TypedFlags): GenericSetup {
  const options = parseOptions(schema, flags);
  const settings = settingsTyped("--settings", '{"name": "value"}', kind.settings, options.settings);
  const twice = options.peer.find(
    ({ node }, at) => options.peer.findIndex((each) => each.node === node) < at,
  );
  if (twice !== undefined) throw new OptionsError(`--peer names ${twice.node} twice.`);
  // All members may be given the same list.
  const peers = options.peer.filter(({ node }) => node !== options.nodeId);
  // Nodes with different members would count different majorities.
  const members = sha256Hex([options.nodeId, ...peers.map(({ node }) => node)].sort().join(" "));
  const open = ({ notice }: NodeCallbacks): Adapter => ({
    kind,
    settings,
    peers,
    layout: { kind: kind.name, schema: new Schema([moduleOf(kind)]) },
    handshake: {
      agreement: { ...kind.agreement(settings), "--peer": members },
      differences: { ...kind.differences, "--peer": "have different members" },
    },
    extend(parts) {
      const seeds = new Seeds(
        parts.node,
        peers.map(({ address }) => address),
        notice,
      );
      return {
        api: { readiness: readinessOf(parts.core), ...genericApi(kind, parts, options.requestTimeout) },
        started() {
          const detail = { ...recoveryReport(parts.storage), ...heldDetail(parts.core) };
          parts.host.emit(recoveredEvent(detail, now()));
        },
        retime: (message) => parts.host.command(message),
        labView: () => ({
          settings: { kind: kind.name, settings },
          timers: definedTimers,
          members: () => peers.map(({ node, address }) => ({ node, address, status: null })),
          presentDetail: () => heldDetail(parts.core),
          restated: () => [],
        }),
        silent: ({ address }, why, wasRefused) => seeds.failed(address, why, performance.now(), wasRefused),
        answered: (address) => seeds.answered(address),
      };
    },
  });
  return { options, settings, open };
}

/** A kind saves its rows in the module that has its name. */
const moduleOf = ({ name }: NodeKind): Module => ({
  name,
  version: 1,
  tables: [rowsTable],
  reducers: {},
  queries: {},
  migrations: [],
});

const readinessOf = (core: NodeCore): Api["readiness"] => ({
  get obstacles() {
    const reason = core.phase === "starting" ? "This node is starting." : "This node is leaving the cluster.";
    return core.phase === "ready" ? [] : [{ reason, detail: "" }];
  },
  waitsFor: [],
});

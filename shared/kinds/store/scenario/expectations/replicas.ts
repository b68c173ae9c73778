/** Expectations about the data of single nodes and the placement of keys. */
import { absentKey } from "../../../../clock/dotted.ts";
import type { Key, NodeId } from "../../../../ids.ts";
import { moduloOwner, Ring } from "../../ring/ring.ts";
import { behaviourOf, Strategies } from "../../replication/strategies/behaviours.ts";
import type { NodeView } from "../../../../scenario/run.types.ts";
import type { StoreView } from "../answers.ts";
import { listed } from "../../../../text/listed.ts";
import { quoted } from "../../../../scenario/expectations/describe-operations.ts";
import { result } from "../../../../scenario/expectations/subject.ts";
import type { Judge } from "./subject.ts";

export const judgeState: Judge<"state"> = ({ node, key, values }, { running, scenario }) => {
  const wanted = [...values].sort();
  const text = `at the end ${node} holds ${quoted(wanted)} for key ${key}`;
  const view = running.find((one) => one.node === node);
  if (view === undefined) return result(text, "unknown", `${node} was not running at the end.`);
  const [, state] = view.keys.find(([name]) => name === key) ?? [key, absentKey];
  const strategies = new Strategies(scenario.cluster.replication?.conflicts ?? {});
  const held = [...behaviourOf(strategies.of(key as Key)).values(state)].sort();
  const isSame = held.length === wanted.length && held.every((value, index) => value === wanted[index]);
  return result(text, isSame ? "holds" : "violated", `It holds ${quoted(held)}.`);
};

const percent = (share: number) => `${(100 * share).toFixed(1)} %`;
const between = ([low, high]: readonly [number, number]) => `${percent(low)} to ${percent(high)}`;

export const judgeMoved: Judge<"moved"> = (value, { record }) => {
  const { from, to, keys, ring, modulo, "gained-only-by": gainer } = value;
  const text =
    `from ${from} to ${to} the ring moves ${between(ring)} of ${keys} keys, modulo ${between(modulo)}` +
    (gainer === undefined ? "" : `, and only ${gainer} gains`);
  const rings: Ring[] = [];
  for (const name of [from, to]) {
    const views = record.snapshots.get(name);
    if (views === undefined) return result(text, "violated", `There is no snapshot "${name}".`);
    const common = commonRing(views);
    if (common === null) {
      return result(text, "unknown", `In snapshot "${name}" the nodes do not agree who is on the ring.`);
    }
    rings.push(common);
  }
  if (keys === 0) return result(text, "unknown", "No key was placed.");
  const found = place(rings[0]!, rings[1]!, keys);
  const others = found.gained.filter((node) => node !== gainer);
  const isRing = found.ring >= ring[0] && found.ring <= ring[1];
  const isModulo = found.modulo >= modulo[0] && found.modulo <= modulo[1];
  const isGain = gainer === undefined || (others.length === 0 && found.gained.length > 0);
  const sentence = `The ring moves ${percent(found.ring)}, modulo ${percent(found.modulo)}; ${listed(found.gained)} gained on the ring.`;
  return {
    ...result(text, isRing && isModulo && isGain ? "holds" : "violated", sentence),
    detail: { ring: found.ring, modulo: found.modulo, gained: found.gained },
  };
};

/** The ring that all running nodes have; null when they differ. */
export function commonRing(views: readonly NodeView[]): Ring | null {
  const running = views.filter((view) => view.running) as StoreView[];
  const [first, ...others] = running.map(({ ring, virtualNodes, zones }) =>
    Ring.of(ring, virtualNodes, zones),
  );
  if (first === undefined) return null;
  return others.every(({ name, virtualNodes }) => name === first.name && virtualNodes === first.virtualNodes)
    ? first
    : null;
}

/** The share of `keys` keys whose first owner changes, on the ring and with SHA-256 modulo the number of nodes. */
function place(before: Ring, after: Ring, keys: number) {
  const gained = new Set<NodeId>();
  let [ring, modulo] = [0, 0];
  for (let index = 0; index < keys; index++) {
    const key = `key-${index}` as Key;
    const [owner, next] = [before.owners(key, 1)[0]!, after.owners(key, 1)[0]!];
    if (owner !== next) {
      ring += 1;
      gained.add(next);
    }
    const hash = after.position(key);
    if (moduloOwner(hash, before.nodes) !== moduloOwner(hash, after.nodes)) modulo += 1;
  }
  return { ring: ring / keys, modulo: modulo / keys, gained: [...gained].sort() };
}

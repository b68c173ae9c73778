/**
 * The service seq-kv: a sequentially consistent key-value store that is as stale as that allows.
 *
 * It keeps its latest states, and each caller's position among them. A request is tried on a random state from that
 * position on. If it changes nothing there, that is its answer. Otherwise it runs on the newest state. So reads and
 * failed cas can be stale, and a caller that writes a fresh value becomes current.
 */
import type { Value } from "../../../checks/value.ts";
import type { Random } from "../../../random.ts";
import type { Service } from "../types.ts";
import { effectOf, type Held, isSame, keyOf } from "./key-value.ts";

const statesKept = 32;

export function createSeqKv(random: Random): Service {
  const newest = new Map<string, Value>();
  /** The steps between the kept states, the oldest first. Undoing them gives the older states without copying a map. */
  const steps: { readonly key: string; readonly before: Held }[] = [];
  /** The position of the newest state. */
  let end = 0;
  const positions = new Map<string, number>();

  const heldAt = (position: number, key: string): Held => {
    const next = steps.slice(steps.length - (end - position)).find((step) => step.key === key);
    return next === undefined ? newest.get(key) : next.before;
  };

  return (caller, body) => {
    const key = keyOf(body);
    const earliest = Math.max(positions.get(caller) ?? 0, end - steps.length);
    const position = earliest + Math.floor(random() * (end - earliest + 1));
    const held = heldAt(position, key);
    const tried = effectOf(body, held);
    if (tried.written === undefined || isSame(held, tried.written)) {
      positions.set(caller, position);
      return tried.reply;
    }
    const before = newest.get(key);
    const { reply, written } = effectOf(body, before);
    if (written !== undefined) newest.set(key, written);
    if (steps.push({ key, before }) === statesKept) steps.shift();
    end += 1;
    positions.set(caller, end);
    return reply;
  };
}

/** Node ids for names that people and other programs have chosen, which may have spaces or any script. */
import { asNodeId, isNodeId, type NodeId } from "../ids.ts";

/** An id that is not taken, and that resembles the name. If a number is needed, it is `number` or a later one. */
export function freeNodeId(name: string, taken: ReadonlySet<string>, number: number): NodeId {
  const words = name
    .normalize("NFKD")
    .replaceAll(/\p{M}/gu, "")
    .match(/[A-Za-z0-9][\w.]*/g);
  const base = words?.join("-").slice(0, 52) ?? "node";
  let id = base;
  for (let count = number; !isNodeId(id) || taken.has(id); count++) id = `${base}-${count}`;
  return asNodeId(id);
}

/** A different id for each name. A name that is a valid id stays as it is. */
export function nodeIdsFor(names: readonly string[], reserved: readonly string[]): NodeId[] {
  const taken = new Set([...names, ...reserved, "node"]);
  return names.map((name, index) => {
    if (isNodeId(name) && !reserved.includes(name) && names.indexOf(name) === index) return name;
    const id = freeNodeId(name, taken, index + 1);
    taken.add(id);
    return id;
  });
}

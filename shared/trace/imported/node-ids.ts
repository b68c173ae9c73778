/** Node ids for names that people and other programs have chosen, which may have spaces or any script. */
import { asNodeId, isNodeId, type NodeId } from "../../ids.ts";

function stemOf(name: string): string {
  const words = name
    .normalize("NFKD")
    .replaceAll(/\p{M}/gu, "")
    .match(/[A-Za-z0-9][\w.]*/g);
  return words?.join("-").slice(0, 52) ?? "node";
}

/** Whether {@link freeNodeId} can have made this id of the name. */
export const isIdFor = (id: string, name: string): boolean =>
  id.startsWith(stemOf(name)) && /^(-\d+)?$/.test(id.slice(stemOf(name).length));

/** An id that is not taken, and that resembles the name. If a number is needed, it is `number` or a later one. */
export function freeNodeId(name: string, taken: ReadonlySet<string>, number: number): NodeId {
  const base = stemOf(name);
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

/** Whether the lane is one of Maelstrom's services, which programs may call. */
export const isService = (lane: string): boolean => /^(?:(?:lin|seq|lww)-kv|lin-tso)$/.test(lane);

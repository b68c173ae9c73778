/** The order of an algorithm's nodes, and their neighbours. A scenario may name other nodes than the file. */
import type { Algorithm } from "./define.ts";

/** The nodes that the file names come first, in its order. The others follow, with "node-9" before "node-10". */
export function inOrder({ nodes }: Algorithm, members: readonly string[]): string[] {
  const others = members.filter((node) => !nodes.includes(node));
  others.sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
  return [...nodes.filter((node) => members.includes(node)), ...others];
}

export function neighboursOf({ neighbours }: Algorithm, id: string, all: readonly string[]): string[] {
  const at = all.indexOf(id);
  const named =
    neighbours === "ring"
      ? [all[(at + 1) % all.length]!, all.at(at - 1)!]
      : neighbours === undefined
        ? all
        : (neighbours[id] ?? []);
  return [...new Set(named)].filter((node) => node !== id && all.includes(node));
}

/**
 * So many nodes. The file's own names come first, because its code may rely on them. More names go on from the last one:
 * "D" after "C", and "N4" after "N3".
 */
export function nodesOf(own: readonly string[], count: number): string[] {
  const nodes = own.slice(0, count);
  for (let name = own.at(-1)!; nodes.length < count;) {
    const [, stem, number] = /^(.*?)(\d{1,9})$/.exec(name) ?? [];
    if (/^[a-y]$/i.test(name)) name = String.fromCharCode(name.charCodeAt(0) + 1);
    else name = number === undefined ? `node-${nodes.length + 1}` : `${stem}${Number(number) + 1}`;
    if (!nodes.includes(name)) nodes.push(name);
  }
  return nodes;
}

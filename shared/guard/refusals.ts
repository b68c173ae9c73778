/**
 * Finds, before anything runs, what would make a file behave differently from run to run or from host to host. Only the
 * globals listed here exist, so Node and a browser refuse the same files.
 */
import type { AnyNode } from "acorn";
import { fullAncestor } from "acorn-walk";
import { suggestion } from "../text/names.ts";
import { lineOf, type Parsed } from "./parse.ts";
import { declarerOf, isFunction, namesIn, scopeOf, targetOf } from "./scopes.ts";
import { type Advice, CodeError } from "./types.ts";

const words = (text: string): string[] => text.trim().split(/\s+/);

const globals = words(`
  undefined NaN Infinity Object Array String Number Boolean BigInt Symbol Math JSON Map Set WeakMap WeakSet RegExp
  Reflect Proxy Iterator Error TypeError RangeError SyntaxError ReferenceError AggregateError isFinite isNaN parseInt
  parseFloat encodeURI encodeURIComponent decodeURI decodeURIComponent structuredClone atob btoa TextEncoder TextDecoder
  ArrayBuffer DataView Int8Array Uint8Array Uint8ClampedArray Int16Array Uint16Array Int32Array Uint32Array Float32Array
  Float64Array BigInt64Array BigUint64Array console`);

const forbidden: Readonly<Record<keyof Advice, { readonly does: string; readonly names: string[] }>> = {
  clock: {
    does: "reads the real clock, so no run could be repeated",
    names: words("Date performance Temporal"),
  },
  chance: { does: "gives other numbers in each run", names: words("Math.random crypto") },
  waiting: {
    does: "would run code later",
    names: words(`setTimeout setInterval setImmediate clearTimeout clearInterval queueMicrotask Promise
      requestAnimationFrame`),
  },
  outside: {
    does: "depends on the machine",
    names:
      words(`process fetch Buffer WebSocket XMLHttpRequest Worker document navigator localStorage Intl WeakRef
      SharedArrayBuffer Atomics __dirname __filename`),
  },
  state: { does: "is shared by all nodes and all runs", names: words("globalThis global window self") },
};

export function forbiddenUse(name: string, advice: Advice): string | null {
  const found = Object.entries(forbidden).find(([, { names }]) => names.includes(name));
  return found === undefined ? null : `${name} ${found[1].does}: ${advice[found[0] as keyof Advice]}`;
}

/** Throws CodeError for the first mistake in the text. */
export function refuseMistakes({ file, program }: Parsed, advice: Advice): void {
  let first = null as { readonly node: AnyNode; readonly message: string } | null;
  fullAncestor(program, (node, _state, ancestors) => {
    if (first !== null && first.node.start < node.start) return;
    const message = mistakeAt(node, ancestors, advice);
    if (message !== null) first = { node, message };
  });
  if (first !== null) throw new CodeError(file, lineOf(first.node), first.message);
}

function mistakeAt(node: AnyNode, ancestors: readonly AnyNode[], advice: Advice): string | null {
  const isGlobal = (name: string) => declarerOf(name, ancestors) === -1;
  if (isFunction(node) && node.async)
    return `A function must not be async, because it cannot wait: ${advice.waiting}`;
  if (isFunction(node) && node.generator)
    return `A function must not be a generator: return an array instead. To wait, ${advice.waiting}`;
  if (node.type === "AwaitExpression" || (node.type === "ForOfStatement" && node.await))
    return `The file cannot use await: ${advice.waiting}`;
  if (node.type === "ImportExpression" || (node.type === "MetaProperty" && node.meta.name === "import"))
    return "The file cannot use import() or import.meta: copy the code that you need into this file";
  if (node.type === "ExportAllDeclaration" || (node.type === "ExportNamedDeclaration" && node.source))
    return "The file cannot export from another one: copy the code that you need into this file";
  if (node.type === "Identifier") return isGlobal(node.name) ? unknown(node.name, ancestors, advice) : null;
  if (node.type === "MemberExpression" && node.object.type === "Identifier" && isGlobal(node.object.name))
    return node.property.type === "Identifier"
      ? forbiddenUse(`${node.object.name}.${node.property.name}`, advice)
      : null;
  const changed = namesIn(rootOf(targetOf(node))).find((name) => isGlobal(name) && globals.includes(name));
  return changed === undefined ? null : `${changed} ${forbidden.state.does}: ${advice.state}`;
}

function rootOf(node: AnyNode | null): AnyNode | null {
  if (node?.type === "ParenthesizedExpression") return rootOf(node.expression);
  return node?.type === "MemberExpression" ? rootOf(node.object) : node;
}

function unknown(name: string, ancestors: readonly AnyNode[], advice: Advice): string | null {
  if (globals.includes(name)) return null;
  if (["require", "module", "exports"].includes(name))
    return `${name} belongs to CommonJS: write import and export default instead`;
  if (["eval", "Function"].includes(name))
    return `${name} would run code that has no line number in this file: write the code directly`;
  const visible = [...ancestors.flatMap((node) => [...scopeOf(node)]), ...globals];
  return forbiddenUse(name, advice) ?? `${name} is not defined${suggestion(name, visible)}`;
}

/** The modules of a node: those that every node has, and those of users. */
import type { Module } from "../../../node/tables/module.ts";
import { compareText } from "../../../text/canonical.ts";
import { sha256Hex } from "../../../text/sha256.ts";
import { bank } from "./modules/bank.ts";
import { counter } from "./modules/counter.ts";
import { kv, node } from "./modules/core.ts";
import { raft, replicatedTablesOf, strong } from "./modules/strong.ts";

export const builtInModules: readonly Module[] = [
  bank,
  counter,
  kv,
  node,
  raft,
  strong,
  replicatedTablesOf(bank),
  replicatedTablesOf(counter),
];

/** All modules of a node that has these modules of users. */
export const withUserModules = (own: readonly Module[]): readonly Module[] =>
  own.length === 0 ? builtInModules : [...builtInModules, ...own, ...own.map(replicatedTablesOf)];

export const noUserModules = "none";

/** The longest value of an agreement. */
const textLengthMax = 80;

/** Names the users' modules among these, with their versions and code: "stock@2#1f0c9a4be2d3". */
export function userModulesText(modules: readonly Module[]): string {
  if (modules === builtInModules) return noUserModules;
  const own = modules.filter(({ origin, closed }) => origin !== undefined && closed === undefined);
  const text = own
    .map(({ name, version, origin }) => `${name}@${version}#${origin!.digest.slice(0, 12)}`)
    .sort(compareText)
    .join(",");
  if (text.length <= textLengthMax) return text || noUserModules;
  return `${text.slice(0, textLengthMax - 14)}…#${sha256Hex(text).slice(0, 12)}`;
}

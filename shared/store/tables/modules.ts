/** The modules that every node has. */
import type { Module } from "../../node/tables/module.ts";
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

/** A start that cannot read its rows or files says why, and what to do. */
import { crc32 } from "node:zlib";
import { describe, expect, it } from "vitest";
import { checkHead } from "../../../main/storage/log/segment-files.ts";
import { encodeHead, headBytes, logFormat } from "../../../main/storage/log/segment-head.ts";
import type { Migration, Module } from "../../../shared/node/tables/module.ts";
import { bank } from "../../../shared/kinds/store/tables/modules/bank.ts";
import { Schema } from "../../../shared/node/tables/schema.ts";
import type { Mutation, SchemaVersions } from "../../../shared/node/tables/types.ts";
import { asNodeId } from "../../../shared/ids.ts";

const account: Mutation = { module: "bank", table: "accounts", key: "alice", row: 5 };

function sentenceOf(module: Module, versions: SchemaVersions, mutation = account): string {
  try {
    new Schema([module]).read(mutation, versions);
  } catch (error) {
    return (error as Error).message;
  }
  throw new Error("it was not refused");
}

function sentenceOfNewerFile(): string {
  const owner = { node: asNodeId("node-1"), cluster: "lightcone" };
  const page = encodeHead({ number: 1, salt: 7, first: 1, bytes: headBytes, owner });
  page.writeUInt32LE(logFormat + 1, 8);
  // The checksum counts as zero in itself.
  page.writeUInt32LE(0, 12);
  page.writeUInt32LE(crc32(page), 12);
  try {
    checkHead(page, "data/node-1/log/00000001.log", 1, owner);
  } catch (error) {
    return (error as Error).message;
  }
  throw new Error("it was not refused");
}

describe("a start", () => {
  const toThree: Migration = { to: 3, about: "nothing", migrate: (mutation) => [mutation] };

  it("refuses rows that are newer, older, unknown or unreadable, and a newer file", () => {
    const said = [
      sentenceOf(bank, { bank: 3 }),
      sentenceOf({ ...bank, version: 3, migrations: [toThree] }, { bank: 1 }),
      sentenceOf(bank, { stock: 1 }, { ...account, module: "stock" }),
      sentenceOf(bank, { bank: 1 }, { ...account, row: "five" }),
      sentenceOfNewerFile(),
    ];
    expect(said).toEqual([
      "The rows of module bank are of version 3, and this node reads versions up to 2: start it with the Lightcone that wrote them, or a newer one.",
      "The rows of module bank are of version 1, and this node reads versions 2 to 3: start the node once with a Lightcone release that reads version 1 and writes version 2 or later. Let that release take a snapshot, then start this release again.",
      'There are rows of a module "stock" (version 1), which this node does not have: start it with that module (--module FILE).',
      'The row of bank.accounts under "alice" cannot be brought to version 2 (TypeError: a balance of version 1 is a number): restore an older copy of the data, or report the row.',
      "data/node-1/log/00000001.log has format 2 and this Lightcone reads up to 1; use the newer Lightcone, or another --data-dir.",
    ]);
  });
});

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { refusedAccess, remedyFor } from "../../../main/storage/refused-access.ts";
import { temporaryDir } from "../lab/temporary.ts";

const errorWith = (code: string, cause?: Error) => Object.assign(new Error("Refused.", { cause }), { code });

it.each([
  ["ENOSPC", /^The disk is full: make room for .*node\.db/],
  ["SQLITE_FULL", /^The disk is full/],
  ["EROFS", /^It failed: it is read-only/],
  ["EACCES", /^It failed; check its path and permissions/],
  ["SQLITE_BUSY_RECOVERY", /another program is using it/],
  ["SQLITE_IOERR_WRITE", /the disk reports an error/],
  ["EMFILE", /^It failed\. There are too many open files/],
  ["SQLITE_CANTOPEN", /^It failed; check its path and permissions/],
])("%s gets its own advice, and keeps the system's words", (code, advice) => {
  const sentence = refusedAccess("It failed", join(temporaryDir(), "node.db"), errorWith(code));
  expect(sentence).toMatch(advice);
  expect(sentence).toMatch(/ \(Refused\)$/);
});

it("asks the file system where SQLite does not say why", () => {
  const path = join(temporaryDir(), "node.db");
  mkdirSync(path);
  expect(refusedAccess("It failed", path, errorWith("SQLITE_CANTOPEN"))).toContain(
    "a directory of that name",
  );
});

it.each([
  ["ENFILE", /too many open files/],
  ["SQLITE_LOCKED", /holds a lock on the database/],
  ["EIO", /^Check the disk/],
])("the remedy for a failed write follows the %s that its error wraps", (code, remedy) => {
  expect(remedyFor(errorWith("io", errorWith(code)))).toMatch(remedy);
});

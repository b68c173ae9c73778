import { existsSync } from "node:fs";
import { dirname } from "node:path";
import Database from "better-sqlite3";
import { beforeEach, describe, expect, it, vi } from "vitest";
import type { CommandContext } from "../../../main/lab/command-context.ts";
import { createHandlers } from "../../../main/lab/commands.ts";
import { checkSession } from "../../../main/sessions/check.ts";
import { SessionFile } from "../../../main/sessions/file.ts";
import { Sessions } from "../../../main/sessions/sessions.ts";
import { createTransfers, type Transfers } from "../../../main/lab/transfers.ts";
import { longSessionBytes } from "../../../shared/contract/transfer.ts";
import { Traffic } from "../../bench/long-session.ts";
import { transferWorkerEntry } from "../../entries.ts";
import { temporaryDir } from "../lab/temporary.ts";

let sessions: Sessions;
let transfers: Transfers;
let id: string;
let path: string;
beforeEach(() => {
  sessions = new Sessions(temporaryDir(), "0.0.0");
  transfers = createTransfers(sessions, transferWorkerEntry, "0.0.0");
  const file = sessions.begin("Long");
  file.append(new Traffic(0, 160).next(500));
  ({ id, path } = file.info());
  sessions.close();
  return async () => {
    vi.restoreAllMocks();
    await transfers.close();
    sessions.close();
  };
});

const setLastDetail = (detail: string) =>
  new Database(path)
    .exec(`UPDATE events SET detail = '${detail}' WHERE id = (SELECT max(id) FROM events)`)
    .close();

function handlersForLongFile() {
  new Database(path)
    .exec(`CREATE TABLE room AS SELECT zeroblob(${longSessionBytes}); DROP TABLE room`)
    .close();
  return createHandlers({ sessions, transfers, studio: { handlers: {} } } as CommandContext);
}

async function begin(session = id) {
  const begun = await transfers.handlers["transfer.begin"]({});
  await transfers.handlers["transfer.open"]({ ...begun, session });
  return begun;
}

async function open(session = id) {
  for (const begun = await begin(session); ;) {
    const { outcome } = await transfers.handlers["transfer.wait"](begun);
    if (outcome !== null) return outcome.sessions[0]!;
  }
}

it("another process checks the file, and the lab does so only when it has changed since", async () => {
  const opens = vi.spyOn(SessionFile, "open");
  expect(await open()).toMatchObject({ id, name: "Long" });
  sessions.close();
  expect(sessions.page(id, 0, 5).events).toHaveLength(5);
  expect(opens.mock.calls.map(([, check]) => check)).toEqual([false, false]);
  sessions.close();
  setLastDetail("{");
  expect(() => sessions.open(id)).toThrow("is not an event");
});

it("says what the other process has found", async () => {
  setLastDetail("{");
  await expect(open()).rejects.toThrow("is not an event");
  setLastDetail('{"other":1}');
  expect((await open()).note).toContain("changed since it was closed");
  await expect(open("../other")).rejects.toThrow("There is no recording");
});

it("a check that was cancelled does not count", async () => {
  const opens = vi.spyOn(SessionFile, "open");
  await transfers.handlers["transfer.end"](await begin());
  sessions.open(id);
  expect(opens.mock.calls.map(([, check]) => check)).toEqual([true]);
});

it("a file that has not changed is not checked twice", async () => {
  await open();
  sessions.close();
  const again = sessions.prepare(id, () => Promise.reject(new Error("checked again")));
  await expect(again).resolves.toBeUndefined();
});

it("commands without a transfer have a long file checked by another process too", async () => {
  const handlers = handlersForLongFile();
  const opens = vi.spyOn(SessionFile, "open");
  const [opened, page, imported] = await Promise.all([
    handlers["session.open"]({ session: id }),
    handlers["events.page"]({ session: id, after: 0, limit: 5 }),
    handlers["session.import"]({ path }),
  ]);
  expect([page.events.length, imported.events]).toEqual([5, opened.events]);
  sessions.close();
  setLastDetail("{");
  await expect(handlers["session.import"]({ path })).rejects.toMatchObject({
    code: "bad_session_file",
    message: expect.stringContaining(`${id}.lightcone`),
  });
  expect(opens.mock.calls.filter(([, check]) => check)).toEqual([]);
});

describe("with checkLater", () => {
  const checkLater = true;

  it("a long session is read before its check, which then says what it has found", async () => {
    const handlers = handlersForLongFile();
    const early = await handlers["session.open"]({ session: id, checkLater });
    expect([early.isUnchecked, early.note]).toEqual([true, undefined]);
    expect((await handlers["events.page"]({ session: id, after: 0, limit: 5 })).events).toHaveLength(5);
    expect((await handlers["events.density"]({ session: id })).density).not.toBeNull();
    expect(sessions.isUnchecked(id)).toBe(true);
    const checked = await open();
    expect([checked.isUnchecked, checked.note]).toEqual([
      undefined,
      expect.stringContaining("changed since it was closed"),
    ]);
  });

  it.each([
    ["UPDATE events SET detail = '[]' WHERE id = 400", "row 400 is not an event"],
    ["UPDATE events SET node = 'a b' WHERE id = 400", "is not the name of a node"],
    ["DELETE FROM events WHERE id = 400", "are not numbered"],
  ])("no damaged row is handed out: %s", async (damage, words) => {
    new Database(path).exec(damage).close();
    const handlers = handlersForLongFile();
    const { id: session, path: copy } = await handlers["session.import"]({ path, checkLater });
    expect((await handlers["events.page"]({ session, after: 0, limit: 399 })).events).toHaveLength(399);
    await expect(handlers["events.page"]({ session, after: 399, limit: 5 })).rejects.toThrow(words);
    await expect(handlers["session.open"]({ session })).rejects.toThrow(words);
    expect([existsSync(copy), existsSync(path)]).toEqual([false, true]);
  });

  it("a damaged session that was in the lab before stays there", async () => {
    setLastDetail("{");
    await handlersForLongFile()["session.open"]({ session: id, checkLater });
    await expect(open()).rejects.toThrow("is not an event");
    expect(sessions.list().map((each) => each.id)).toEqual([id]);
  });

  it("the index, which stands for a check, is stored only after it", async () => {
    sessions = new Sessions(dirname(path), "0.0.0", 100);
    transfers = createTransfers(sessions, transferWorkerEntry, "0.0.0");
    await handlersForLongFile()["session.open"]({ session: id, checkLater });
    await sessions.density(id);
    expect(existsSync(`${path}-index`)).toBe(false);
    await open();
    expect(existsSync(`${path}-index`)).toBe(true);
  });

  it("a command that waits for a check does its own when that one is cancelled", async () => {
    const handlers = handlersForLongFile();
    const begun = await begin();
    const opened = handlers["session.open"]({ session: id });
    await transfers.handlers["transfer.end"](begun);
    expect((await opened).note).toContain("changed since it was closed");
  });
});

it("tells its progress", () => {
  const told = new Set<string>();
  checkSession(path, { version: "0.0.0", onProgress: ({ words }) => told.add(words) });
  expect([...told]).toEqual(["Verifying the checksum", "Checking the database", "Checking the events"]);
});

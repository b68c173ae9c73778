/** The commands for exports and imports. A transfer that its window has abandoned ends after a while. */
import { randomUUID } from "node:crypto";
import { createReadStream, statSync } from "node:fs";
import { buffer } from "node:stream/consumers";
import type { Handlers } from "../../shared/contract/handlers.ts";
import { badInput, LabError } from "../../shared/contract/errors.ts";
import { pieceBytes, type TransferResults } from "../../shared/contract/transfer.ts";
import { type AsyncCheck, type CheckedSession, isLong } from "../sessions/check.ts";
import type { Sessions } from "../sessions/sessions.ts";
import { Transfer } from "./transfer.ts";

export interface Transfers {
  readonly handlers: Pick<Handlers, keyof TransferResults>;
  /** Checks a long file in another process, for commands that have no transfer. */
  readonly checkLong: AsyncCheck;
  close(): Promise<unknown>;
}

const idleMs = 120_000;

/** `entry` is the built main/transfer/worker.ts. */
export function createTransfers(sessions: Sessions, entry: string, version: string): Transfers {
  const open = new Map<string, { readonly transfer: Transfer; readonly idle: NodeJS.Timeout }>();
  /** The checks that no window has begun, with their ends. */
  const checks = new Map<Transfer, Promise<unknown>>();

  function find(id: string): Transfer {
    const known = open.get(id);
    if (known === undefined) throw new LabError("wrong_state", "This transfer has ended: begin it again.");
    known.idle.refresh();
    return known.transfer;
  }

  async function end(id: string): Promise<void> {
    const known = open.get(id);
    open.delete(id);
    clearTimeout(known?.idle);
    await known?.transfer.end();
  }

  const checkBy =
    (transfer: Transfer) =>
    async (session: string): Promise<CheckedSession> =>
      (await transfer.run(entry, { kind: "check", session, version })).sessions[0]!;

  async function checkAndEnd(transfer: Transfer, path: string): Promise<CheckedSession> {
    try {
      return await checkBy(transfer)(path);
    } finally {
      await transfer.end().finally(() => checks.delete(transfer));
    }
  }

  const checkLong: AsyncCheck = async (path) => {
    if (!isLong(path)) return null;
    const transfer = new Transfer();
    const checked = checkAndEnd(transfer, path);
    checks.set(transfer, checked);
    return checked;
  };

  const handlers: Transfers["handlers"] = {
    "transfer.begin"() {
      const id = randomUUID();
      open.set(id, {
        transfer: new Transfer(),
        idle: setTimeout(() => void Promise.allSettled([end(id)]), idleMs).unref(),
      });
      return { transfer: id };
    },
    async "transfer.write"({ transfer, file, name, piece }) {
      await find(transfer).write(file, name, Buffer.from(piece, "base64"));
    },
    "transfer.import"({ transfer: id, reuse, ...syntax }) {
      const transfer = find(id);
      transfer.start(async () => {
        const { uploads, folder } = transfer;
        const made = await transfer.run(entry, {
          kind: "import",
          paths: [...uploads.keys()],
          folder,
          version,
          ...syntax,
        });
        // Nobody else can change these files, so their check holds for the copies.
        const adopted = await Promise.all(
          made.sessions.map((checked) => sessions.importAsync(checked.path, async () => checked, { reuse })),
        );
        return { sessions: adopted, bytes: 0, notes: [] };
      });
    },
    "transfer.check"({ transfer: id, ...wish }) {
      const transfer = find(id);
      const { uploads, output } = transfer;
      if (uploads.size !== 1) throw badInput("A check takes one file: upload the file first.");
      const [path, name] = [...uploads][0]!;
      transfer.start(async () => {
        const { model } = await transfer.run(entry, { kind: "history", path, name, output, ...wish });
        return { sessions: [], bytes: statSync(output).size, notes: [], model };
      });
    },
    "transfer.open"({ transfer: id, session }) {
      const transfer = find(id);
      transfer.start(async () => {
        await sessions.prepare(session, checkBy(transfer));
        return { sessions: [sessions.open(session)], bytes: 0, notes: [] };
      });
    },
    "transfer.export"({ transfer: id, session: source, part = {}, view = {}, ...wish }) {
      const transfer = find(id);
      transfer.start(async () => {
        const { folder, output } = transfer;
        await sessions.prepare(source, checkLong);
        const session = await sessions.copyInto(source, folder);
        const { notes } = await transfer.run(entry, {
          ...wish,
          kind: "export",
          session,
          output,
          part,
          view,
        });
        return { sessions: [], bytes: statSync(output).size, notes };
      });
    },
    "transfer.wait": ({ transfer }) => find(transfer).wait(),
    async "transfer.read"({ transfer, offset }) {
      const stream = createReadStream(find(transfer).output, { start: offset, end: offset + pieceBytes - 1 });
      return { piece: (await buffer(stream)).toString("base64") };
    },
    "transfer.end": ({ transfer }) => end(transfer),
  };
  const close = () =>
    Promise.allSettled([
      ...open.keys().map(end),
      ...checks.entries().flatMap(([transfer, checked]) => [transfer.end(), checked]),
    ]);
  return { handlers, checkLong, close };
}

/** The imports and exports of the site. Their code is loaded when the first one begins. */
import { LabError } from "../../shared/contract/errors.ts";
import type { Handlers } from "../../shared/contract/handlers.ts";
import { pieceBytes, type TransferOutcome } from "../../shared/contract/transfer.ts";
import { fromBase64, toBase64 } from "../base/bytes.ts";
import { needsInstall, type SiteLab, type SitePart } from "./lab.ts";

/** A page of a million events has about a tenth of this. */
const fileBytesMax = 2 ** 28;

interface Transfer {
  /** The files for an import, by their numbers. */
  readonly files: Map<number, File>;
  /** The exported file. */
  output: Blob;
  outcome: Promise<TransferOutcome> | null;
}

const bytesOf = async (blob: Blob) => new Uint8Array(await blob.arrayBuffer());

export class Transfers implements SitePart {
  readonly #lab: SiteLab;
  readonly #open = new Map<string, Transfer>();
  #count = 0;

  constructor(lab: SiteLab) {
    this.#lab = lab;
  }

  readonly handlers = {
    "transfer.begin": () => {
      const transfer = `transfer-${(this.#count += 1)}`;
      this.#open.set(transfer, { files: new Map(), output: new Blob(), outcome: null });
      return { transfer };
    },
    "transfer.write": ({ transfer, file, name, piece }) => {
      const { files } = this.#find(transfer);
      const longer = new File([files.get(file) ?? "", fromBase64(piece)], name);
      if (longer.size > fileBytesMax) throw needsInstall(`Opening a file as large as ${name}`);
      files.set(file, longer);
      return {};
    },
    "transfer.import": ({ transfer, pattern }) => {
      if (pattern !== undefined) throw needsInstall("The import of logs");
      return this.#start(transfer, (open) => this.#import(open));
    },
    "transfer.export": (wish) =>
      this.#start(wish.transfer, async (open) => {
        const { exportOf } = await import("./export.ts");
        const { file, notes } = await exportOf(this.#lab.recordings.get(wish.session), wish);
        open.output = file;
        return { sessions: [], bytes: file.size, notes };
      }),
    "transfer.wait": async ({ transfer }) => {
      const { outcome } = this.#find(transfer);
      if (outcome === null) throw new LabError("wrong_state", "This transfer has not started.");
      return { progress: { words: "Done", share: 1 }, outcome: await outcome };
    },
    "transfer.read": async ({ transfer, offset }) => ({
      piece: toBase64(await bytesOf(this.#find(transfer).output.slice(offset, offset + pieceBytes))),
    }),
    "transfer.end": ({ transfer }) => {
      this.#open.delete(transfer);
      return {};
    },
  } satisfies Partial<Handlers>;

  #find(id: string): Transfer {
    const transfer = this.#open.get(id);
    if (transfer === undefined) throw new LabError("wrong_state", "This transfer has ended.");
    return transfer;
  }

  #start(id: string, work: (transfer: Transfer) => Promise<TransferOutcome>): Record<string, never> {
    const transfer = this.#find(id);
    transfer.outcome = work(transfer);
    // `transfer.wait` reports a failure, unless the transfer was cancelled before.
    transfer.outcome.catch(() => undefined);
    return {};
  }

  async #import({ files }: Transfer): Promise<TransferOutcome> {
    const { readFile } = await import("./import.ts");
    const found = await Promise.all(
      [...files.values()].map(async (file) => readFile(file.name, await bytesOf(file), this.#lab.version)),
    );
    const sessions = found.map(({ meta, events, ...kept }) => {
      const numbered = events.map((event, index) => ({ ...event, id: index + 1 }));
      return this.#lab.recordings.add({ ...meta, ...kept }, numbered).info;
    });
    return { sessions, bytes: 0, notes: [] };
  }
}

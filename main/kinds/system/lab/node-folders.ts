/**
 * The folders of a cluster's nodes. They lie in the workplace's temporary folder, so they end with the cluster: a server
 * writes its ports into its data, and the next lab has other ports.
 */
import { spawnSync } from "node:child_process";
import { chmodSync, existsSync, lchownSync, mkdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { PlannedCommand, PlannedFile } from "../../../../shared/kinds/system/plan.ts";
import type { Account, Surroundings, Workplace } from "../../../lab/hosting/workplace.ts";

export class NodeFolders {
  readonly #root: string;
  readonly #account: Account | null;
  readonly #unprivileged: readonly string[];
  readonly #setUp = new Set<string>();

  /** `unprivileged` has the nodes with `root: false`. Throws when the folder cannot be made, or "nobody" cannot reach it. */
  constructor(workplace: Workplace, unprivileged: readonly string[]) {
    this.#unprivileged = unprivileged;
    this.#root = workplace.folder;
    this.#account =
      unprivileged.length === 0 || process.getuid?.() !== 0
        ? null
        : { uid: idOfNobody("-u"), gid: idOfNobody("-g") };
    if (this.#account === null) return;
    chmodSync(this.#root, 0o711);
    const closed = closedFolderAbove(this.#root);
    if (closed !== null)
      throw new Error(`the account "nobody" may not enter ${closed}. Set TMPDIR to a folder such as /tmp`);
  }

  /** Whether the node runs as "nobody". */
  hasOtherAccount(node: string): boolean {
    return this.#accountOf(node) !== null;
  }

  /** No node has this name. */
  get passwordFile(): string {
    return join(this.#root, ".password");
  }

  writePassword(password: string): void {
    writeFileSync(this.passwordFile, password, { mode: 0o600 });
  }

  pathOf(node: string): string {
    return join(this.#root, node);
  }

  /** The node's temporary files are kept apart from its folder, which a set-up command may expect to be empty. */
  surroundingsOf(node: string, { env, cwd }: PlannedCommand): Surroundings {
    const temporary = this.#temporaryOf(node);
    for (const folder of [this.pathOf(node), temporary]) this.#make(node, folder);
    const account = this.#accountOf(node);
    const ofAccount = account !== null && { HOME: temporary, USER: "nobody", LOGNAME: "nobody" };
    return { cwd, account, env: { PWD: cwd, TMPDIR: temporary, ...ofAccount, ...env } };
  }

  /** False until its set-up has ended well, after a wipe, and when something else has deleted the folder. */
  isSetUp(node: string): boolean {
    return this.#setUp.has(node) && existsSync(this.pathOf(node));
  }

  markSetUp(node: string): void {
    this.#make(node, this.pathOf(node));
    this.#setUp.add(node);
  }

  /** It replaces files that the set-up has made. */
  writeFiles(node: string, files: readonly PlannedFile[]): void {
    for (const { path, text } of files) {
      const file = join(this.pathOf(node), path);
      this.#make(node, dirname(file));
      rmSync(file, { force: true });
      // Servers refuse a file with a key or a password that others may read.
      writeFileSync(file, text, { flag: "wx", mode: text.startsWith("#!") ? 0o700 : 0o600 });
      this.#hand(node, file);
    }
  }

  wipe(node: string): void {
    this.#setUp.delete(node);
    for (const folder of [this.pathOf(node), this.#temporaryOf(node)])
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }

  #temporaryOf(node: string): string {
    return join(this.#root, `.tmp-${node}`);
  }

  #make(node: string, folder: string): void {
    if (existsSync(folder)) return;
    this.#make(node, dirname(folder));
    mkdirSync(folder, { mode: folder === this.#root ? 0o711 : 0o700 });
    if (folder !== this.#root) this.#hand(node, folder);
  }

  #accountOf(node: string): Account | null {
    return this.#unprivileged.includes(node) ? this.#account : null;
  }

  #hand(node: string, path: string): void {
    const account = this.#accountOf(node);
    if (account !== null) lchownSync(path, account.uid, account.gid);
  }
}

/** On macOS the ids are -2, which `id` prints without a sign. */
const idOfNobody = (flag: "-u" | "-g"): number =>
  Number(spawnSync("id", [flag, "nobody"], { encoding: "utf8" }).stdout) | 0 || 65_534;

function closedFolderAbove(path: string): string | null {
  const parent = dirname(path);
  if (parent === path) return null;
  return (statSync(parent).mode & 0o001) === 0 ? parent : closedFolderAbove(parent);
}

/** Tells whether the other end of a loopback connection belongs to the user who runs this process. */
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import type { Socket } from "node:net";
import { endianness, release } from "node:os";
import { promisify } from "node:util";

type Ends = Pick<Socket, "localAddress" | "localPort" | "remoteAddress" | "remotePort">;

const loopback = "127.0.0.1";
/** A table that changes while it is read may skip a row. */
const readingsMax = 3;

/** False when in doubt. `platform` is this machine's; a test may pass another. */
export async function isOwnConnection(ends: Ends, platform: string = process.platform): Promise<boolean> {
  const { localAddress, localPort, remoteAddress, remotePort } = ends;
  if (localAddress !== loopback || remoteAddress !== loopback) return false;
  // Windows names no owner without native code. But it shows a command line only to its user and to administrators.
  if (platform === "win32") return true;
  const uid = process.getuid!();
  if (platform !== "linux") return isListedByLsof(uid, remotePort!, localPort!);
  let owner: number | null = null;
  for (let reading = 0; owner === null && reading < readingsMax; reading += 1)
    owner = await ownerOnLinux(remotePort!, localPort!);
  // A browser on Windows reaches WSL through a relay of root, or without a socket on this side.
  return owner === uid || (/microsoft/iu.test(release()) && (owner === 0 || owner === null));
}

/** Null when no process has that socket. A closed socket stays in the table without an inode, and seems to be root's. */
async function ownerOnLinux(from: number, to: number): Promise<number | null> {
  const address = endianness() === "LE" ? "(?:0{16}FFFF0000)?0100007F" : "(?:0{16}0000FFFF)?7F000001";
  const end = (port: number) => `${address}:${port.toString(16).padStart(4, "0")}`;
  const row = new RegExp(String.raw`: ${end(from)} ${end(to)} (?:\S+ +){4}(\d+) +\S+ +[1-9]`, "iu");
  for (const table of ["/proc/net/tcp", "/proc/net/tcp6"]) {
    const [, uid] = row.exec(await readFile(table, "latin1").catch(() => "")) ?? [];
    if (uid !== undefined) return Number(uid);
  }
  return null;
}

async function isListedByLsof(uid: number, from: number, to: number): Promise<boolean> {
  const program = process.platform === "darwin" ? "/usr/sbin/lsof" : "lsof";
  const words = ["-nPw", "-Fn", "-a", `-u${uid}`, `-iTCP:${from}`];
  const { stdout } = await promisify(execFile)(program, words, { timeout: 30_000 }).catch(() => ({
    stdout: "",
  }));
  return stdout.split("\n").includes(`n${loopback}:${from}->${loopback}:${to}`);
}

/** Linux's table of sockets. `/proc/net` gives the inode of a socket, and `/proc/PID/fd` the inodes of a process. */
import { execFile } from "node:child_process";
import { readdirSync, readFileSync, readlinkSync, statSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { endianness } from "node:os";
import { isWanted, type Protocol, type SocketRow, type SocketTable, type TcpSocket } from "./table.ts";

/** Slot, both addresses, five fields that do not matter here, and the inode. */
const rowPattern = /^ *\d+: \w+:(\w{4}) (\w+):(\w{4}) (?:\S+ +){6}(\d+)/gmu;
/** 127.x.x.x, also inside an IPv6 address, or ::1. Each word of 32 bits has the processor's byte order. */
const loopbackPattern = /^(?:0{16}(?:FFFF0000|0000FFFF))?(?:\w{6}7F|7F\w{6})$|^0{24}(?:01000000|00000001)$/u;

/** Reads `/proc/net/tcp`, `tcp6`, `udp` or `udp6`. */
export function parseProcNet(text: string, protocol: Protocol, ports: ReadonlySet<number>): SocketRow[] {
  const rows: SocketRow[] = [];
  for (const [, local, address, remote, inode] of text.matchAll(rowPattern)) {
    const row = { localPort: parseInt(local!, 16), remotePort: parseInt(remote!, 16), holder: Number(inode) };
    if (isWanted(protocol, ports, row) && (protocol === "udp" || loopbackPattern.test(address!)))
      rows.push(row);
  }
  return rows;
}

function hostOf(address: string): string {
  const bytes = Buffer.from(address, "hex");
  if (endianness() === "LE") bytes.swap32();
  const digits = bytes.toString("hex");
  if (bytes.length === 4 || /^0{20}ffff/u.test(digits)) return bytes.subarray(-4).join(".");
  // URL writes the address in its short form.
  return new URL(`http://[${digits.match(/.{4}/gu)!.join(":")}]`).hostname;
}

/** Reads the open sockets of `/proc/net/tcp` or `tcp6`. */
export const parseTcpSockets = (text: string): TcpSocket[] =>
  [...text.matchAll(rowPattern)]
    .filter(([, , , , inode]) => inode !== "0")
    .map(([, local, address, remote, inode]) => ({
      localPort: parseInt(local!, 16),
      remoteHost: hostOf(address!),
      remotePort: parseInt(remote!, 16),
      holder: Number(inode),
    }));

function readProcNet(protocol: Protocol, isUrgent: boolean): Promise<string[]> {
  // The kernel gives a page for each call. On a busy machine, so many trips to another thread outlast a short socket.
  const textOf = async (path: string) => (isUrgent ? readFileSync(path, "latin1") : readFile(path, "latin1"));
  return Promise.all([
    textOf(`/proc/net/${protocol}`),
    // A kernel without IPv6 lacks this file.
    textOf(`/proc/net/${protocol}6`).catch(() => ""),
  ]);
}

export const linuxTable: SocketTable = {
  async read(protocol, ports, isUrgent = false) {
    return (await readProcNet(protocol, isUrgent)).flatMap((text) => parseProcNet(text, protocol, ports));
  },

  tcpSockets: async () => (await readProcNet("tcp", false)).flatMap(parseTcpSockets),

  async nodesOf(inodes, processes) {
    const nodes = new Map<number, string>();
    const hidden = new Set<string>();
    for (const [node, pids] of processes) {
      for (const pid of pids) {
        if (nodes.size === inodes.size) return { nodes, hidden: [] };
        const files = openFilesOf(pid) ?? (await openFilesAsItsUser(pid));
        if (files === null) hidden.add(node);
        for (const [, inode] of files?.matchAll(/socket:\[(\d+)\]/gu) ?? [])
          if (inodes.has(Number(inode))) nodes.set(Number(inode), node);
      }
    }
    return { nodes, hidden: [...hidden] };
  },
};

/** The open files of a process; null when access is denied. Files that have closed meanwhile are left out. */
function openFilesOf(pid: number): string | null {
  let isRefused = false;
  const attempt = <Result>(read: () => Result): Result | undefined => {
    try {
      return read();
    } catch (error) {
      isRefused ||= ["EACCES", "EPERM"].includes((error as NodeJS.ErrnoException).code ?? "");
      return undefined;
    }
  };
  const names = attempt(() => readdirSync(`/proc/${pid}/fd`)) ?? [];
  const files = names.map((name) =>
    isRefused ? "" : attempt(() => readlinkSync(`/proc/${pid}/fd/${name}`)),
  );
  return isRefused ? null : files.join();
}

/** Root in a container usually may not look into the processes of other users, but may become such a user. */
function openFilesAsItsUser(pid: number): Promise<string | null> {
  const owner = statSync(`/proc/${pid}`, { throwIfNoEntry: false });
  if (owner === undefined) return Promise.resolve("");
  if (process.getuid?.() !== 0 || owner.uid === 0) return Promise.resolve(null);
  const options = { uid: owner.uid, gid: owner.gid, cwd: "/", timeout: 5_000, maxBuffer: 2 ** 24 };
  return new Promise((resolve) => {
    execFile("ls", ["-ln", `/proc/${pid}/fd`], options, (_, listing) =>
      resolve(listing.includes("->") ? listing : null),
    );
  });
}

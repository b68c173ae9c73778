/** The tables of sockets of macOS and Windows, which a program prints: `lsof` and `netstat`. Both name the process. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import {
  isLoopback,
  isWanted,
  type Protocol,
  type SocketRow,
  type SocketTable,
  type TcpSocket,
} from "./table.ts";

const portOf = (address: string) => Number(/:(\d+)$/u.exec(address)?.[1] ?? 0);

const socketOf = (local: string, remote: string, holder: number): TcpSocket => ({
  localPort: portOf(local),
  remoteHost: remote.replace(/:\d+$/u, ""),
  remotePort: portOf(remote),
  holder,
});

const rowsOf = (sockets: readonly TcpSocket[], protocol: Protocol): SocketRow[] =>
  sockets.flatMap(({ remoteHost, ...row }) => (protocol === "udp" || isLoopback(remoteHost) ? row : []));

export const parseLsof = (text: string, protocol: Protocol): SocketRow[] =>
  rowsOf(lsofSockets(text), protocol);

export const parseNetstat = (text: string, protocol: Protocol): SocketRow[] =>
  rowsOf(netstatSockets(text, protocol), protocol);

/** Reads `lsof -nP -F pn`: a line "p" with the id of a process, and a line "n" for each of its sockets. */
function lsofSockets(text: string): TcpSocket[] {
  let pid = 0;
  return text.split("\n").flatMap((line) => {
    if (line.startsWith("p")) pid = Number(line.slice(1));
    if (!line.startsWith("n")) return [];
    const [local = "", remote = ""] = line.slice(1).split("->");
    return socketOf(local, remote, pid);
  });
}

/**
 * Reads `netstat -ano`. Headings and states are in the user's language, and a state may have several words. So only the
 * first three columns and the last are read. A closed socket has the process 0.
 */
function netstatSockets(text: string, protocol: Protocol): TcpSocket[] {
  return text.split("\n").flatMap((line) => {
    const [, name, local, remote, pid] =
      /^\s*(TCP|UDP)\s+(\S+)\s+(\S+)\s(?:.*\s)?(\d+)\s*$/u.exec(line) ?? [];
    return name?.toLowerCase() === protocol ? socketOf(local!, remote!, Number(pid)) : [];
  });
}

const nodesOf: SocketTable["nodesOf"] = async (pids, processes) => {
  const pairs = [...processes].flatMap(([node, own]) => own.map((pid) => [pid, node] as const));
  return { nodes: new Map(pairs.filter(([pid]) => pids.has(pid))), hidden: [] };
};

/** It asks for the sockets of all processes, because that tells an outsider from a sender that has gone. */
export const lsofTable = (program: string): SocketTable => ({
  nodesOf,
  tcpSockets: async () => lsofSockets(await outputOf(program, ["-nP", "-w", "-F", "pn", "-iTCP"], [0, 1])),
  async read(protocol, ports) {
    // lsof takes at most 100 ports, but any range. It ends with 1 when it finds nothing.
    const selection = `-i${protocol.toUpperCase()}:${Math.min(...ports)}-${Math.max(...ports)}`;
    const text = await outputOf(program, ["-nP", "-w", "-F", "pn", selection], [0, 1]);
    return parseLsof(text, protocol).filter((row) => isWanted(protocol, ports, row));
  },
});

const netstat = (): Promise<string> =>
  outputOf(join(process.env["SystemRoot"] ?? "C:\\Windows", "System32", "netstat.exe"), ["-ano"], [0]);

export const netstatTable: SocketTable = {
  nodesOf,
  tcpSockets: async () => netstatSockets(await netstat(), "tcp"),
  async read(protocol, ports) {
    return parseNetstat(await netstat(), protocol).filter((row) => isWanted(protocol, ports, row));
  },
};

function outputOf(program: string, words: readonly string[], codes: readonly unknown[]): Promise<string> {
  const options = { encoding: "latin1", timeout: 10_000, maxBuffer: 2 ** 26, windowsHide: true } as const;
  return new Promise((resolve, reject) => {
    execFile(program, words, options, (error, text) =>
      error === null || codes.includes(error.code) ? resolve(text) : reject(error),
    );
  });
}

/** Whether a server listens, and where. */
import { readFile } from "node:fs/promises";
import { connect, SocketAddress } from "node:net";
import { endianness } from "node:os";
import { loopback } from "../../../lab/processes/ports.ts";
import { linuxTable } from "./network/owners/linux.ts";

/** Opens a connection and closes it at once. */
export function isListening(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host: loopback, port, timeout: 1_000 });
    const answer = (value: boolean) => () => {
      socket.destroy();
      resolve(value);
    };
    socket.on("connect", answer(true)).on("error", answer(false)).on("timeout", answer(false));
  });
}

export interface Listener {
  readonly address: string;
  readonly isLoopback: boolean;
  readonly inode: number;
}

/** The TCP addresses on which these processes listen. Only Linux tells them. */
export async function listenersOf(pids: readonly number[]): Promise<Listener[]> {
  if (process.platform !== "linux") return [];
  // A kernel without IPv6 lacks the second file.
  const tables = await Promise.all(
    ["tcp", "tcp6"].map((name) => readFile(`/proc/net/${name}`, "latin1").catch(() => "")),
  );
  const all = tables.flatMap(listenersIn);
  const { nodes } = await linuxTable.nodesOf(new Set(all.map(({ inode }) => inode)), new Map([["", pids]]));
  return all.filter(({ inode }) => nodes.has(inode));
}

/** Reads `/proc/net/tcp` or `tcp6`, in which the state 0A means listening. */
export const listenersIn = (table: string): Listener[] =>
  Array.from(table.matchAll(/^ *\d+: (\w+):(\w{4}) \S+ 0A (?:\S+ +){5}(\d+)/gmu), ([, hex, port, inode]) => {
    const host = hostOf(hex!);
    const address = `${host.includes(":") ? `[${host}]` : host}:${parseInt(port!, 16)}`;
    return { address, isLoopback: /^(?:::ffff:)?127\.|^::1$/.test(host), inode: Number(inode) };
  });

/** Each word of 32 bits has the processor's byte order. */
function hostOf(hex: string): string {
  const bytes = Buffer.from(hex, "hex");
  if (endianness() === "LE") bytes.swap32();
  if (bytes.length === 4) return bytes.join(".");
  return new SocketAddress({ address: bytes.toString("hex").match(/.{4}/g)!.join(":"), family: "ipv6" })
    .address;
}

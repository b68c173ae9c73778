import { describe, expect, test } from "vitest";
import { parseLsof, parseNetstat } from "../../../../../../main/kinds/system/lab/network/owners/commands.ts";
import {
  parseProcNet,
  parseTcpSockets,
} from "../../../../../../main/kinds/system/lab/network/owners/linux.ts";
import { Owners } from "../../../../../../main/kinds/system/lab/network/owners/owners.ts";
import type { SocketRow } from "../../../../../../main/kinds/system/lab/network/owners/table.ts";

const row = (localPort: number, remotePort: number, holder: number) => ({ localPort, remotePort, holder });

describe("the table of sockets", () => {
  test("of Linux has IPv4, IPv4 inside IPv6, and closed sockets; other hosts and ports are left out", () => {
    const text = `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 0100007F:7000 00000000:0000 0A 00000000:00000000 00:00000000 00000000  1000        0 11 1 0000000000000000 100 0 0 10 0
   1: 0100007F:A001 0100007F:7000 01 00000000:00000000 00:00000000 00000000  1000        0 12 1 0000000000000000 20 4 30 10 -1
   2: 0200000A:A002 0900000A:7000 01 00000000:00000000 00:00000000 00000000  1000        0 13 1 0000000000000000 20 4 30 10 -1
   3: 0100007F:A003 0100007F:7001 01 00000000:00000000 00:00000000 00000000  1000        0 14 1 0000000000000000 20 4 30 10 -1
10004: 0200007F:A004 0100007F:7000 06 00000000:00000000 03:00001234 00000000     0        0 0 3 0000000000000000
   5: 0000000000000000FFFF00000100007F:A005 0000000000000000FFFF00000100007F:7000 01 00000000:00000000 00:00000000 00000000 65534        0 15 1 0000000000000000 20 4 30 10 -1
`;
    expect(parseProcNet(text, "tcp", new Set([0x7000]))).toEqual([
      row(0xa001, 0x7000, 12),
      row(0xa004, 0x7000, 0),
      row(0xa005, 0x7000, 15),
    ]);
    expect(parseProcNet(text, "udp", new Set([0x7000]))).toEqual([row(0x7000, 0, 11)]);
    const ipv6 = text.replaceAll("0000000000000000FFFF00000100007F", "B80D0120000000000000000001000000");
    expect(parseTcpSockets(text).map(({ remoteHost }) => remoteHost)).toEqual([
      "0.0.0.0",
      "127.0.0.1",
      "10.0.0.9",
      "127.0.0.1",
      "127.0.0.1",
    ]);
    expect(parseTcpSockets(ipv6).at(-1)!.remoteHost).toBe("[2001:db8::1]");
  });

  test("of lsof names the process before its sockets", () => {
    const text = `p501\nf7\nn127.0.0.1:28001\nf9\nn127.0.0.1:50001->127.0.0.1:28002\nf10\nn10.0.0.2:50002->10.0.0.9:28002
p77\nf3\nn[::127.0.0.1]:50003->[::127.0.0.1]:28002\nf4\nn[::ffff:127.0.0.1]:50004->[::ffff:127.0.0.1]:28002\n`;
    expect(parseLsof(text, "tcp")).toEqual([
      row(50_001, 28_002, 501),
      row(50_003, 28_002, 77),
      row(50_004, 28_002, 77),
    ]);
    expect(parseLsof("p5\nf3\nn*:50005\nf4\nn*:*\n", "udp")).toEqual([row(50_005, 0, 5), row(0, 0, 5)]);
  });

  test("of netstat is read in any language", () => {
    const text = `
Aktive Verbindungen

  Proto  Lokale Adresse         Remoteadresse          Status           PID
  TCP    127.0.0.1:28002        0.0.0.0:0              ABH\u0099REN         400
  TCP    127.0.0.1:50001        127.0.0.1:28002        HERGESTELLT     4711
  TCP    127.0.0.1:50002        127.0.0.1:28002        WARTEND         0
  TCP    127.0.0.1:50003        127.0.0.1:28002        IN ATTESA 2     12
  TCP    192.168.0.2:50004      192.168.0.9:28002      ESTABLISHED     13
  TCP    [::1]:50005            [::1]:28002            ESTABLISHED     14
  UDP    0.0.0.0:50006          *:*                                    15
  UDP    [fe80::1%12]:50007     *:*                                    16
  UDP    127.0.0.1:50008        127.0.0.1:28002                        17
`.replaceAll("\n", "\r\n");
    expect(parseNetstat(text, "tcp")).toEqual([
      row(50_001, 28_002, 4_711),
      row(50_002, 28_002, 0),
      row(50_003, 28_002, 12),
      row(50_005, 28_002, 14),
    ]);
    expect(parseNetstat(text, "udp")).toEqual([
      row(50_006, 0, 15),
      row(50_007, 0, 16),
      row(50_008, 28_002, 17),
    ]);
  });
});

/** The system's table changes as a race would change it. The last reading repeats, and the holder 7 is the node A. */
function ownersOf(readings: SocketRow[][], hidden: string[] = []) {
  const seen = { readings: 0, blind: [] as (string | null)[] };
  const owners = new Owners({
    processes: () => new Map(),
    onBlind: (node) => seen.blind.push(node),
    table: {
      read: async () => readings[Math.min(seen.readings++, readings.length - 1)]!,
      tcpSockets: async () => [],
      nodesOf: async (holders) => ({ nodes: new Map(holders.has(7) ? [[7, "A"]] : []), hidden }),
    },
  });
  return { owners, seen };
}

describe("the owner of a socket", () => {
  test.each([
    ["is found when a reading has skipped its row", [[], [row(1, 2, 7)]], "node"],
    ["is an outsider when it stays open", [[row(1, 2, 9)]], "outsider"],
    ["is unknown when it closes during the search", [[row(1, 2, 9)], [row(1, 2, 0)]], "unknown"],
    ["is unknown when it is seen only once", [[], [row(1, 2, 9)], []], "unknown"],
    ["is unknown when it is never seen", [[]], "unknown"],
  ])("%s", async (_, readings, kind) => {
    expect(await ownersOf(readings).owners.of("tcp", 1, 2)).toMatchObject({ kind });
  });

  test("is not taken for an outsider while the system hides a node's sockets", async () => {
    const { owners, seen } = ownersOf([[row(1, 2, 9)]], ["B"]);
    expect(await owners.of("tcp", 1, 2)).toEqual({ kind: "unknown" });
    expect(seen.blind).toEqual(["B"]);
  });

  test("takes one reading for all connections that wait", async () => {
    const rows = Array.from({ length: 100 }, (_, port) => row(port, 200, 7));
    const { owners, seen } = ownersOf([rows]);
    await Promise.all(rows.map(({ localPort }) => owners.of("tcp", localPort, 200)));
    expect(seen.readings).toBe(2);
  });
});

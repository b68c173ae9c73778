/**
 * Finds the TCP connections that nodes have opened to something outside the lab, such as a developer's own database.
 * It reads the system's table of sockets, so it misses a connection that opens and closes between two readings.
 */
import type { Owners } from "./owners/owners.ts";
import { isLoopback, type TcpSocket } from "./owners/table.ts";

export interface OutsideConnection {
  readonly node: string;
  /** "127.0.0.1:5432". */
  readonly address: string;
}

const addressOf = ({ remoteHost, remotePort }: TcpSocket): string => `${remoteHost}:${remotePort}`;
const keyOf = (socket: TcpSocket): string => `${socket.holder} ${socket.localPort} ${addressOf(socket)}`;

export class OutsideConnections {
  readonly #owners: Owners;
  /** The connections of the last reading, whose owners need no second search. */
  #seen: ReadonlySet<string> = new Set();

  constructor(owners: Owners) {
    this.#owners = owners;
  }

  /** Those that are new since the last call. Rejects when the table cannot be read. */
  async find(labPorts: ReadonlySet<number>): Promise<OutsideConnection[]> {
    const sockets = await this.#owners.tcpSockets();
    const listeners = sockets.filter(({ remotePort }) => remotePort === 0);
    const serverPorts = new Set([...labPorts, ...listeners.map(({ localPort }) => localPort)]);
    const dialled = sockets.filter(
      ({ localPort, remoteHost, remotePort }) =>
        !serverPorts.has(localPort) && !(isLoopback(remoteHost) && labPorts.has(remotePort)),
    );
    const fresh = dialled.filter((socket) => !this.#seen.has(keyOf(socket)));
    this.#seen = new Set(dialled.map(keyOf));
    // The processes of nodes may talk on ports that the system file does not name.
    const otherEndsOf = ({ remoteHost, remotePort }: TcpSocket) =>
      isLoopback(remoteHost) ? sockets.filter(({ localPort }) => localPort === remotePort) : [];
    const { nodes } = await this.#owners.holdersOf([...fresh, ...fresh.flatMap(otherEndsOf)]);
    return fresh.flatMap((socket) => {
      const node = nodes.get(socket.holder);
      const isInside = otherEndsOf(socket).some(({ holder }) => nodes.has(holder));
      return node === undefined || isInside ? [] : { node, address: addressOf(socket) };
    });
  }
}

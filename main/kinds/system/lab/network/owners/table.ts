/** The system's table of sockets, as each platform gives it. */
export type Protocol = "tcp" | "udp";

/** A TCP socket that is connected to a loopback address, or any UDP socket. */
export interface SocketRow {
  readonly localPort: number;
  /** 0 for a UDP socket that is not connected. */
  readonly remotePort: number;
  /** What leads to its process: an inode on Linux, elsewhere the id of the process. 0 when it has been closed. */
  readonly holder: number;
}

/** Any TCP socket. One that listens has the remote port 0. */
export interface TcpSocket extends SocketRow {
  /** An IPv6 address stands in brackets. */
  readonly remoteHost: string;
}

export const isLoopback = (host: string): boolean => /^\[?(?:(?:::(?:ffff:)?)?127\.|::1\])/iu.test(host);

/** The ids of the processes of each node. */
export type Processes = ReadonlyMap<string, readonly number[]>;

export interface Holders {
  /** The node of each holder that has one. */
  readonly nodes: ReadonlyMap<number, string>;
  /** The nodes with a process whose sockets the system does not show. */
  readonly hidden: readonly string[];
}

export interface SocketTable {
  /** The rows whose remote port (TCP) or local port (UDP) is one of `ports`. Rejects when it cannot be read. */
  read(protocol: Protocol, ports: ReadonlySet<number>, isUrgent?: boolean): Promise<SocketRow[]>;
  tcpSockets(): Promise<TcpSocket[]>;
  nodesOf(holders: ReadonlySet<number>, processes: Processes): Promise<Holders>;
}

export const isWanted = (protocol: Protocol, ports: ReadonlySet<number>, row: SocketRow): boolean =>
  ports.has(protocol === "tcp" ? row.remotePort : row.localPort);

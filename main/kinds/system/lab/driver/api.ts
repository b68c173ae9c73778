/** What a driver is given, and what it exports. docs/system-files.md is the page for users. */
import type { OperationOf } from "../../../../../shared/workloads/define.ts";

/** Every export is optional. */
export interface Driver {
  /** True when `lab.node` serves. False, a clause that says what is missing, or a throw: not yet. */
  ready?(lab: DriverLab): Promise<boolean | string> | boolean | string;
  /** What `lab.node` believes itself to be, in a word. */
  role?(lab: DriverLab): Promise<string | null> | string | null;
  /** Returns JSON. A throw means that the outcome is unknown, unless the error comes from `lab.refused`. */
  invoke?(operation: Operation, lab: DriverLab): unknown;
}

interface Operation {
  readonly f: string;
  readonly key?: string;
  readonly value?: unknown;
}

export interface HttpRequest {
  /** By default GET, or POST with a body. */
  readonly method?: string;
  readonly path?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** A text or bytes are sent as they are, and anything else as JSON. */
  readonly body?: unknown;
}

export interface HttpReply {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly text: string;
  /** Undefined when the text is not JSON. */
  // oxlint-disable-next-line typescript/no-explicit-any -- As from JSON.parse: the driver knows its server.
  readonly json: any;
}

/** Each call gets its own. `port` is always the name of a port in the system file. */
export interface DriverLab {
  /** The client's location, or the node that is asked about. */
  readonly node: string;
  readonly nodes: readonly string[];
  readonly settings: Readonly<Record<string, string | number | boolean>>;
  /** The cluster's password: `{password}` in the system file. */
  readonly password: string;
  readonly client: string;
  /** The folder of `node`. */
  readonly dir: string;
  /** Aborts at the time-out.
   * @ts-ignore for a project without the types of Node.js */
  readonly signal: AbortSignal;
  /** For a client library. Connections to it share the cuts of the client's location. */
  readonly address: (node: string, port: string) => Promise<{ host: string; port: number }>;
  /** The socket is closed if this call times out. Otherwise the driver closes it, or keeps it.
   * @ts-ignore for a project without the types of Node.js */
  readonly dial: (node: string, port: string) => Promise<import("node:net").Socket>;
  readonly http: (node: string, port: string, request?: HttpRequest) => Promise<HttpReply>;
  /** Whose port a number is, such as one in a redirection. */
  readonly nodeAt: (portNumber: number | string) => { node: string; port: string } | null;
  /** The number under which the other nodes know a port. */
  readonly advertised: (node: string, port: string) => number;
  /** Runs a program in `dir`, without a shell. It is ended at the time-out. */
  readonly run: (
    command: readonly (string | number)[],
  ) => Promise<{ code: number | null; stdout: string; stderr: string }>;
  /** An error to throw when the operation has certainly had no effect. */
  readonly refused: (message?: string) => Error;
}

/** Defines an operation of a workload, so that an editor infers its input and its output. */
export const operation = <Input = null, Output = unknown>(
  definition: OperationOf<DriverLab, Input, Output>,
): OperationOf<DriverLab, Input, Output> => definition;

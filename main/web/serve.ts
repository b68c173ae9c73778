/** Serves a lab to browsers and programs, and announces its address in its data directory. Both hosts do this. */
import { LabError } from "../../shared/contract/errors.ts";
import type { LabService } from "../../shared/contract/server.ts";
import { type ListenAddress, startWebHost, type WebHost } from "./host.ts";
import { announce, type HostKind } from "./running.ts";

/** The port that the browser host tries first. If it is taken, any free port is used. */
export const usualPort = 4747;

export interface ServeOptions {
  readonly lab: LabService;
  readonly host: HostKind;
  readonly dataDir: string;
  readonly rendererDir: string;
  /** 0 uses any free port; undefined tries the usual one first. */
  readonly port: number | undefined;
  readonly listen?: ListenAddress | undefined;
}

/** Rejects with LabError. `close` withdraws the address too. */
export async function serveLab({ host, dataDir, port, ...served }: ServeOptions): Promise<WebHost> {
  const server = await startWebHost({ ...served, port: port ?? usualPort }).catch((error: unknown) => {
    const isTaken = error instanceof LabError && error.code === "port_in_use";
    if (port === undefined && isTaken) return startWebHost({ ...served, port: 0 });
    throw error;
  });
  try {
    const withdraw = announce(dataDir, server.url, host);
    return {
      url: server.url,
      async close() {
        withdraw();
        await server.close();
      },
    };
  } catch (error) {
    await server.close();
    throw error;
  }
}

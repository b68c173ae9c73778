/**
 * The place where `npm run dev` leaves its server for the browser host. It is a global, because the host is built, and
 * the server runs from its source. So the build has no Vite, and no flag or environment variable switches it on.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Upgrades } from "../../http/upgrades.ts";

/** Stands in for the built window. It gets only requests that have passed the checks of host and origin. */
export interface DevServer extends Upgrades {
  /** Marks the scripts and styles that the server puts inside the page. */
  readonly nonce: string;
  serve(request: IncomingMessage, response: ServerResponse): void;
  close(): Promise<void>;
}

export const slot = globalThis as { startLightconeDevServer?: () => Promise<DevServer> };

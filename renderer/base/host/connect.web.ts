import { createConnection } from "../../../shared/contract/client.ts";
import { jsonEventsQuery } from "../../../shared/contract/codec.ts";
import type { LabConnection } from "../../../shared/contract/contract.ts";
import { labProtocol, webSocketChannel } from "../../../shared/contract/web-socket.ts";
import { scheduleInWindow } from "../schedule.ts";

const tokenKey = "lightcone.token";

/** The parts of a page that hold the token. */
export interface TokenPlaces {
  readonly location: Pick<Location, "hash" | "pathname" | "search">;
  readonly sessionStorage: Pick<Storage, "getItem" | "setItem"> | null;
  readonly history: Pick<History, "replaceState">;
}

/**
 * Returns the token of the page, or null when there is none. The printed address has the token behind the #, so that it
 * does not appear in server logs. It is moved to the storage of the browser tab. So the page still has it after a
 * reload, and the address bar can be shown on a projector. If the page may not store anything, the token stays in the
 * address.
 */
export function takeToken(page: TokenPlaces): string | null {
  const { hash, pathname, search } = page.location;
  const given = new URLSearchParams(hash.slice(1)).get("token");
  if (given === null) return page.sessionStorage?.getItem(tokenKey) ?? null;
  if (page.sessionStorage === null) return given;
  page.sessionStorage.setItem(tokenKey, given);
  page.history.replaceState(null, "", pathname + search);
  return given;
}

/**
 * Asks whether the lab refuses the token, because browsers do not say why a WebSocket failed. False when no lab
 * answers.
 */
async function isTokenRefused(token: string): Promise<boolean> {
  try {
    const headers = { Authorization: `Bearer ${token}` };
    const { status } = await fetch("sessions/", { method: "HEAD", headers });
    return status === 401;
  } catch {
    return false;
  }
}

/**
 * Connects to the host that served this page, and connects again when the connection is lost. `onRefused` is called
 * when another lab runs there that does not know the token. Then it stops trying.
 */
export function connectWeb(token: string, onRefused: () => void): LabConnection {
  const address = new URL(`lab${jsonEventsQuery}`, location.href);
  address.protocol = location.protocol === "https:" ? "wss:" : "ws:";
  address.hash = "";
  const open = () => {
    const socket = new WebSocket(address, [labProtocol, token]);
    let wasOpen = false;
    socket.addEventListener("open", () => (wasOpen = true));
    socket.addEventListener("close", () => {
      if (!wasOpen) void giveUpWhereRefused();
    });
    return socket;
  };
  async function giveUpWhereRefused(): Promise<void> {
    if (!(await isTokenRefused(token))) return;
    onRefused();
    connection.close();
  }
  const channel = webSocketChannel(open, scheduleInWindow);
  const connection = createConnection(channel, { schedule: scheduleInWindow, acknowledges: true });
  return connection;
}

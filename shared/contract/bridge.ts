/** The API that the desktop shell adds to its window as `window.lightcone`. */
import type { FrameChannel } from "./client.ts";
import type { ClientFrame, HostFrame } from "./contract.ts";

/** The name of the one other window that a page may open in the desktop shell: an empty one, for a presenter's notes. */
export const presenterWindowName = "lightcone-presenter";

export interface LightconeBridge {
  send(frame: ClientFrame): void;
  onFrame(listener: (frame: HostFrame) => void): () => void;
  /** "linux", "darwin" or "win32". Names of keys depend on it. */
  readonly platform: string;
  /** Calls the listener when a menu item is chosen. `commandId` is one of the window's own commands. */
  onMenu(listener: (commandId: string) => void): () => void;
  /** Asks where to save a session. Returns null when the dialog was cancelled. */
  saveDialog(suggested: string): Promise<string | null>;
}

/** A channel over the bridge. It is always connected, because the window exists only as long as the lab's process. */
export function bridgeChannel(bridge: LightconeBridge): FrameChannel {
  const stops: (() => void)[] = [];
  return {
    send: (frame) => bridge.send(frame),
    onFrame: (listener) => void stops.push(bridge.onFrame(listener)),
    onState: (listener) => listener(true),
    close() {
      for (const stop of stops.splice(0)) stop();
    },
  };
}

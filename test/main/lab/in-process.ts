/** A lab in the test's own process, with a transport whose frames are passed by function calls. */
import { createConnection } from "../../../shared/contract/client.ts";
import type { HostFrame, LabConnection } from "../../../shared/contract/contract.ts";
import { type LabService, serveConnection } from "../../../shared/contract/server.ts";
import { type Lab, type LabOptions, openLab } from "../../../main/lab/lab.ts";

export interface InProcessLab extends Omit<Lab, "begin"> {
  connect(): LabConnection;
}

/** Opens a lab and starts its first cluster. Rejects with LabError; nothing runs then. */
export async function startLab(options: LabOptions): Promise<InProcessLab> {
  const lab = openLab(options);
  await lab.begin().catch(async (error: unknown) => {
    await lab.close();
    throw error;
  });
  return connectable(lab);
}

export function connectable(lab: Omit<InProcessLab, "connect">): InProcessLab {
  const disconnects: (() => void)[] = [];
  return {
    dispatch: (name, params) => lab.dispatch(name, params),
    on: (name, listener) => lab.on(name, listener),
    connect() {
      const { connection, disconnect } = connectInProcess(lab);
      disconnects.push(disconnect);
      return connection;
    },
    async close() {
      await lab.close();
      for (const disconnect of disconnects) disconnect();
    },
  };
}

/** `disconnect` is for the lab: the client sees that the connection is lost. */
function connectInProcess(lab: LabService): { connection: LabConnection; disconnect: () => void } {
  let isOpen = true;
  let toHost: ((frame: unknown) => void) | undefined;
  let toClient: ((frame: HostFrame) => void) | undefined;
  let tellState: ((connected: boolean) => void) | undefined;
  let onClose: (() => void) | undefined;
  const end = () => {
    if (isOpen) onClose?.();
    isOpen = false;
  };
  serveConnection(
    lab,
    {
      send: (frame) => isOpen && toClient?.(frame),
      onFrame: (listener) => (toHost = listener),
      onClose: (listener) => (onClose = listener),
    },
    () => performance.now(),
  );
  const connection = createConnection(
    {
      send: (frame) => isOpen && toHost?.(frame),
      onFrame: (listener) => (toClient = listener),
      onState: (listener) => {
        tellState = listener;
        listener(true);
      },
      close: end,
    },
    {
      schedule: (ms, fn) => {
        const timer = setTimeout(fn, ms);
        return () => clearTimeout(timer);
      },
    },
  );
  return {
    connection,
    disconnect: () => {
      end();
      tellState?.(false);
    },
  };
}

import { useCallback, useEffect, useRef, useState } from "react";
import type { NodeState } from "../../shared/contract/contract.ts";
import type { NodeStorage } from "../../shared/contract/storage.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { labStore, useLab } from "../base/store.ts";

const liveMs = 1_000;
/** Interval in milliseconds while a node starts or its log is being checked. */
const startingMs = 250;
/** Interval for a node that does not run. Its files change only when somebody damages them. */
const filesMs = 4_000;

const periodOf = (status: NodeState["status"] | undefined) =>
  status === "starting" || status === "stopping" ? startingMs : status === "running" ? liveMs : filesMs;

export interface Watched {
  /** Null until the first answer about this node. */
  readonly view: NodeStorage | null;
  /** Why the last request failed. The view is then the previous one. */
  readonly error: string | null;
  /** Requests the storage at once. */
  readonly refresh: () => void;
}

/** A node's storage, requested again and again. Returns the same object until something has changed. */
export function useStorage(node: string, status: NodeState["status"] | undefined): Watched {
  const [state, setState] = useState<Omit<Watched, "refresh">>({ view: null, error: null });
  const askNow = useRef<(() => void) | null>(null);
  const connected = useLab((lab) => lab.connected);
  const periodMs = periodOf(status);
  useEffect(() => {
    const { connection } = labStore.getState();
    if (connection === null || connected !== "open") return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let newest = 0;
    const ask = async () => {
      clearTimeout(timer);
      const own = ++newest;
      let waitMs = periodMs;
      try {
        const view = await connection.call("node.storage", { node, early: true });
        if (view.log.isChecking === true) waitMs = startingMs;
        if (own === newest) setState((before) => ({ view: steady(before.view, view), error: null }));
      } catch (error) {
        if (own === newest) setState((before) => ({ ...before, error: messageOf(error) }));
      }
      if (own === newest) timer = setTimeout(() => void ask(), waitMs);
    };
    askNow.current = () => void ask();
    void ask();
    return () => {
      newest = -1;
      askNow.current = null;
      clearTimeout(timer);
    };
  }, [node, periodMs, connected]);
  const refresh = useCallback(() => askNow.current?.(), []);
  return { ...state, refresh };
}

/** Keeps the unchanged parts as the same objects, so that they are not drawn again. */
function steady(before: NodeStorage | null, now: NodeStorage): NodeStorage {
  return before !== null && JSON.stringify(before) === JSON.stringify(now) ? before : now;
}

import { useEffect, useState } from "react";
import type { Density } from "../../shared/trace/state/density.ts";
import { labStore, useLab } from "./store.ts";

/** The lab closes a session that nobody has read for a minute. So asking also keeps it open. */
const everyMs = 30_000;

/** The number of events over the whole session, while the page holds only a part of it. */
export function useDensity(): Density | null {
  const session = useLab((state) => state.session);
  const isPart = useLab(({ connected, eventLog }) => connected === "open" && eventLog.isPart);
  const [density, setDensity] = useState<Density | null>(null);
  useEffect(() => {
    if (!isPart || session === null) return;
    let isOver = false;
    const read = async () => {
      // Making the index of a very long session outlasts a request. A later one gets the answer.
      const answer = await labStore
        .getState()
        .connection?.call("events.density", { session })
        .catch(() => undefined);
      if (!isOver && answer !== undefined) setDensity(answer.density as Density | null);
    };
    void read();
    const timer = setInterval(() => void read(), everyMs);
    return () => {
      isOver = true;
      clearInterval(timer);
      setDensity(null);
    };
  }, [isPart, session]);
  return density;
}

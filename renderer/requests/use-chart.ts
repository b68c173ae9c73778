/** The chart of the whole session, made only while a view shows it. Like the outline, that of a long one comes from the lab. */
import { useEffect, useState } from "react";
import { LabError } from "../../shared/contract/errors.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import type { SessionChart } from "../../shared/trace/impact/sums.ts";
import { chartOf } from "../../shared/trace/outline/outline.ts";
import { comesFromLab } from "../base/session/use-outline.ts";
import { isGoingOn, type LabStore, labStore, useLab } from "../base/store.ts";

const pauseMs = { least: 500, most: 3_000 };
/** The pause is so many times as long as the summing took. */
const restFactor = 40;

interface Summed {
  /** Undefined until it is known, and null for a session without events. */
  readonly chart?: SessionChart | null;
  readonly error?: string;
}

export async function sum(state: LabStore): Promise<Summed> {
  const { eventLog, loading, connection, session } = state;
  if (!comesFromLab(state)) return loading === null ? { chart: chartOf(eventLog) } : {};
  if (connection === null || session === null) return {};
  try {
    return (await connection.call("events.requests", { session })) as Summed;
  } catch (error) {
    // Making the index of a very long session outlasts a request. A later one gets the answer.
    return error instanceof LabError && error.code === "timed_out" ? {} : { error: messageOf(error) };
  }
}

/** It changes whenever the chart may have changed. */
function stampOf(state: LabStore): number | "final" {
  if (!comesFromLab(state)) return state.eventLog.size;
  return isGoingOn(state) ? performance.now() : "final";
}

export function useChart(): Summed {
  const session = useLab((state) => state.session);
  const [known, setKnown] = useState<Summed & { readonly session?: string | null }>({});
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let shown: ReturnType<typeof stampOf> | undefined;
    let isOver = false;
    const refresh = async (): Promise<void> => {
      const [state, start] = [labStore.getState(), performance.now()];
      const stamp = stampOf(state);
      const isCovered = document.hidden || state.slides === "shown" || state.enlarged === "inspector";
      const summed = stamp === shown || isCovered ? {} : await sum(state);
      if (isOver) return;
      if ("chart" in summed) shown = stamp;
      if ("chart" in summed || "error" in summed) setKnown({ ...summed, session });
      const restMs = Math.max(pauseMs.least, (performance.now() - start) * restFactor);
      timer = setTimeout(() => void refresh(), Math.min(pauseMs.most, restMs));
    };
    void refresh();
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  }, [session]);
  return known.session === session ? known : {};
}

import { useEffect, useState } from "react";
import { asKey } from "../../shared/ids.ts";
import { oncePer } from "../../shared/memoise.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { isKeyComplete, addEarlierEvents } from "../../shared/trace/search/subjects.ts";
import { noPartComing } from "./session/session-pager.ts";
import { labStore, useLab } from "./store.ts";

interface KeyPast {
  /** True when what each replica holds can be calculated. */
  readonly isKnown: boolean;
  /** Why reading has failed; otherwise null. */
  readonly problem: string | null;
  readonly retry: () => void;
}

/** Reads what happened to these keys before the events that the page holds. */
export function useKeyPast(keys: readonly string[]): KeyPast {
  const eventLog = useLab((state) => state.eventLog);
  const isOpen = useLab((state) => state.connected === "open");
  const [outcome, setOutcome] = useState<{ readonly problem: string | null } | null>(null);
  const [attempt, setAttempt] = useState(0);
  const names = keys.join("\n");
  useEffect(() => {
    if (!isOpen) return;
    let isOver = false;
    const unknown = names.split("\n").filter((key) => key !== "" && !isKeyComplete(eventLog, asKey(key)));
    const read = async () => {
      const problem = await Promise.all(unknown.map((key) => readPastOnce(eventLog, key))).then(
        () => null,
        messageOf,
      );
      // Drawing a part that is about to be replaced would only delay the next one.
      await noPartComing();
      if (!isOver) setOutcome({ problem });
    };
    if (unknown.length > 0) void read();
    return () => {
      isOver = true;
      setOutcome(null);
    };
    // A new attempt must read again.
    // oxlint-disable-next-line react/exhaustive-effect-dependencies
  }, [eventLog, isOpen, names, attempt]);
  return {
    isKnown: keys.every((key) => isKeyComplete(eventLog, asKey(key))),
    problem: isOpen ? (outcome?.problem ?? null) : "There is no connection to the lab.",
    retry: () => setAttempt(attempt + 1),
  };
}

const pendingOf = oncePer((_eventLog: EventLog) => new Map<string, Promise<void>>());

/** Several views show the same key, and share one request. */
function readPastOnce(eventLog: EventLog, key: string): Promise<void> {
  const pending = pendingOf(eventLog);
  const reading = pending.get(key) ?? readPast(eventLog, key).finally(() => pending.delete(key));
  pending.set(key, reading);
  return reading;
}

async function readPast(eventLog: EventLog, key: string): Promise<void> {
  const { connection, session } = labStore.getState();
  const [oldest] = eventLog.all;
  if (session === null || oldest === undefined) return;
  const answer = await connection?.call("events.ofKey", { session, key, before: oldest.id });
  if (answer !== undefined) addEarlierEvents(eventLog, asKey(key), answer.events);
}

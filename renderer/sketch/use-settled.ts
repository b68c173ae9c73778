import { useEffect, useState } from "react";
import { scheduleInWindow } from "../base/schedule.ts";

/** The last value that stayed the same for a while, as during a pause in typing. */
export function useSettled<Value>(value: Value, pauseMs: number): Value {
  const [settled, setSettled] = useState(value);
  useEffect(() => scheduleInWindow(pauseMs, () => setSettled(value)), [value, pauseMs]);
  return settled;
}

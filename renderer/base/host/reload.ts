/** Hands a value from a page to the same page after a reload. */
import { parseJson } from "../../../shared/text/json.ts";
import { pageStorage } from "./page-storage.ts";

/** Returns what `valueOf` gave before the reload. Null after any other visit, because a link says itself what it shows. */
export function keepOverReload<Value>(key: string, valueOf: () => Value): Value | null {
  const storage = pageStorage("sessionStorage");
  if (storage === null) return null;
  addEventListener("pagehide", () => storage.setItem(key, JSON.stringify(valueOf())));
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  if (navigation?.type !== "reload") return null;
  return (parseJson(storage.getItem(key) ?? "null") ?? null) as Value | null;
}

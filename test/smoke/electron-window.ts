/** Reaches the window of a real Electron that was started with `--remote-debugging-port`. */
import { chromium, type Page } from "playwright-core";
import { eventually } from "../eventually.ts";

export const limitMs = 120_000;

/** Resolves with the first result of `look` that is neither empty nor an error. */
export const until = <Found>(what: string, look: () => Promise<Found | undefined | false>): Promise<Found> =>
  eventually(async () => {
    const found = await look();
    if (!found) throw new Error("Nothing was found.");
    return found;
  }, limitMs).catch((cause: unknown) => {
    throw new Error(`Waited in vain until ${what}.`, { cause });
  });

export async function windowAt(port: number): Promise<Page> {
  const browser = await until("Electron answers", () => chromium.connectOverCDP(`http://127.0.0.1:${port}`));
  return until("a window opens", async () => browser.contexts()[0]?.pages()[0]);
}

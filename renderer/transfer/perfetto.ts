/**
 * Hands a trace to Perfetto's viewer in another tab: PING until it answers PONG, then the bytes. The trace goes from tab
 * to tab, and is not uploaded. Where that is not possible, the file is saved instead.
 */
import type { SessionPart } from "../../shared/contract/transfer.ts";
import { pageStorage } from "../base/host/page-storage.ts";
import { saveFile } from "../base/host/save.ts";
import { exportSession } from "./export.ts";

const addressKey = "lightcone.perfetto";
const pingEveryMs = 100;
const patienceMs = 20_000;
/** The viewer needs several times the size of a trace, and stops near 2 GB. */
const bytesMax = 500e6;

/** The viewer that was used last. */
export const perfettoAddress = (): string =>
  pageStorage("localStorage")?.getItem(addressKey) ?? "https://ui.perfetto.dev";

/** Must be called during a click, because browsers open a tab only then. */
export async function openInPerfetto({ href, origin }: URL, part: SessionPart): Promise<void> {
  const viewer = window.open(href);
  pageStorage("localStorage")?.setItem(addressKey, href);
  const isDone = await exportSession("perfetto", part, async (file, name) => {
    const saveInstead = (why: string) => saveFile(file, name, why);
    if (file.size > bytesMax)
      await saveInstead("It is too large for Perfetto in a browser. Choose a shorter time.");
    // The desktop shell opens the address in the system's browser, which this page cannot talk to.
    else if (viewer === null) await saveInstead(`Drop it on ${origin} in your browser.`);
    else if (!(await answers(viewer, origin))) await saveInstead(`${origin} does not respond.`);
    else
      viewer.postMessage(
        { perfetto: { buffer: await file.arrayBuffer(), title: name, fileName: name } },
        origin,
      );
  });
  if (!isDone) viewer?.close();
}

function answers(viewer: Window, origin: string): Promise<boolean> {
  const deadline = performance.now() + patienceMs;
  return new Promise((resolve) => {
    const end = (hasAnswered: boolean) => {
      clearInterval(pinging);
      removeEventListener("message", listen);
      resolve(hasAnswered);
    };
    const listen = (message: MessageEvent) => {
      if (message.source === viewer && message.origin === origin && message.data === "PONG") end(true);
    };
    const pinging = setInterval(() => {
      if (viewer.closed || performance.now() > deadline) end(false);
      // While the tab loads, it has another origin.
      else viewer.postMessage("PING", "*");
    }, pingEveryMs);
    addEventListener("message", listen);
  });
}

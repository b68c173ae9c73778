/** A node program whose clock runs a tenth too fast, and steps a minute ahead each second. */
import { pathToFileURL } from "node:url";
import { workerEntry } from "../../../entries.ts";

const measured = performance.now.bind(performance);
performance.now = () => 1.1 * measured() + 60_000 * Math.floor(measured() / 1_000);
await import(pathToFileURL(workerEntry).href);

/** The jobs of the place Algorithm on the site. A user's code runs in a Web Worker, and never in the page. */
import { version } from "virtual:site";
import type { JobAnswer, JobName } from "../../../../shared/contract/algorithm.ts";
import type { Handlers } from "../../../../shared/contract/handlers.ts";
import {
  JobQueue,
  type JobThread,
  type ThreadListener,
} from "../../../../shared/kinds/algorithm/lab/queue.ts";
import { messageOf } from "../../../../shared/text/phrases.ts";
import { scheduleInWindow } from "../../../base/schedule.ts";
import type { SiteLab, SitePart } from "../../../site/lab.ts";

let address: Promise<string> | null = null;

/** A worker from a blob has the policy of the page, so it can make no request either. It also works in a folder on disk. */
async function newWorker(): Promise<Worker> {
  address ??= import("virtual:site/worker").then(({ code }) =>
    URL.createObjectURL(new Blob([code], { type: "text/javascript;charset=utf-8" })),
  );
  try {
    return new Worker(await address, { name: version });
  } catch (error) {
    address = null;
    throw error;
  }
}

function startThread(listener: ThreadListener): JobThread {
  const started = newWorker().then(
    (worker) => {
      worker.addEventListener("message", ({ data }) => listener.onAnswer(data as JobAnswer<JobName>));
      worker.addEventListener("error", (event) => {
        event.preventDefault();
        const why = event.message || "the browser or the host of this site does not allow a Web Worker";
        listener.onEnd(`The code could not be run: ${why}.`);
      });
      return worker;
    },
    (error: unknown) => listener.onEnd(`The code could not be run. ${messageOf(error)}`),
  );
  return {
    post: (request) => void started.then((worker) => worker?.postMessage(request, [])),
    end: () => void started.then((worker) => worker?.terminate()),
  };
}

export function algorithmsOf(lab: SiteLab): SitePart {
  const jobs = new JobQueue(startThread, scheduleInWindow);
  const handlers: Partial<Handlers> = {
    ...jobs.handlers,
    async "algorithm.keep"(params) {
      const { name, events } = await jobs.simulate(params);
      return lab.recordings.add({ name }, events).info;
    },
  };
  return { handlers };
}

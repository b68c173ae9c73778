/** The rows of an application with a worker: writes that look like reads, crashes, and restarts. */
import { application, type Script } from "./rows.ts";

/** On a busy machine, the load alone may miss a fault. */
const pay = { do: { call: { node: "api", request: { kind: "pay", key: "invoice-0" } } } };

const lostAnswer: Script = {
  name: "an answer is lost",
  loadFor: "2s",
  steps: [{ after: "300ms", do: { "lose-answers": { from: "api", to: "db", times: 1 } } }, pay, pay],
};
const outage: Script = {
  name: "the database restarts",
  loadFor: "3s",
  steps: [
    {
      when: { event: { type: "send", node: "worker", name: "BIND" } },
      within: "30s",
      do: { note: "the worker runs" },
    },
    { after: "1s", do: { kill: "db" } },
    pay,
    { after: "500ms", do: { restart: "db" } },
  ],
};

export const till = application("till", "postgres", [
  ["none", "valid", undefined, { script: lostAnswer, prints: /lost 1 response/ }],
  ["retries-with", "invalid", /charged 2 times/, { script: lostAnswer }],
  ["retries-function", "invalid", /charged 2 times/, { script: lostAnswer }],
  ["rounds-and-retries", "invalid", /charged 2 times/, { script: lostAnswer }],
  [
    "function",
    "valid",
    undefined,
    { script: lostAnswer, prints: /0 of 1 tested.* warning .* cannot tell whether/ },
  ],
  ["none", "valid", undefined, { script: outage, prints: /worker ended with exit code 1, and is started/ }],
  [
    "unhandled-error",
    "invalid",
    /api ended with exit code 1.*db killed/,
    { script: outage, shows: /Error: .* at / },
  ],
  ["stale-lock", "unknown", /worker has just been restarted/, { script: outage }],
]);

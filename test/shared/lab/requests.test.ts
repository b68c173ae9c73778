/** What the lab records about a request that a real node refuses. */
import { expect, it, vi } from "vitest";
import { refusalOf } from "../../../shared/lab/answers.ts";
import { type Sender, sendRequest } from "../../../shared/lab/requests.ts";

it.each([
  { capacity: null, error: "refused" },
  { capacity: { rate: 1, queue: 1 }, error: "busy" },
])("records a 503 busy as $error with the capacity $capacity", async ({ capacity, error }) => {
  const lab = vi.fn<(name: string, detail: object) => void>();
  const refusal = refusalOf({ code: "busy", message: "Try again later.", definite: true });
  const sender = {
    backend: { data: () => Promise.reject(refusal), now: () => 0, clientTimes: {} },
    recorder: { lab },
    supervisor: { all: () => [] },
    tempo: { capacity },
  } as unknown as Sender;
  await expect(sendRequest(sender, "A", { op: "get", key: "k" })).rejects.toMatchObject({ code: "refused" });
  expect(lab.mock.calls).toEqual([["request-ended", expect.objectContaining({ error, definite: true })]]);
});

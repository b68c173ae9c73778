/** What the lab records about a request that a real node refuses. */
import { expect, it, vi } from "vitest";
import { refusalOf } from "../../../shared/lab/answers.ts";
import { type Sender, sendRequest } from "../../../shared/lab/requests.ts";

it.each([
  { code: "busy", error: "busy" },
  { code: "leaving", error: "refused" },
])("records the refusal $code as $error", async ({ code, error }) => {
  const lab = vi.fn<(name: string, detail: object) => void>();
  const refusal = refusalOf({ code, message: "Try again later.", definite: true });
  const sender = {
    backend: { data: () => Promise.reject(refusal), now: () => 0, clientTimes: {} },
    recorder: { lab },
    supervisor: { all: () => [] },
  } as unknown as Sender;
  await expect(sendRequest(sender, "A", { op: "get", key: "k" })).rejects.toMatchObject({ code: "refused" });
  expect(lab.mock.calls).toEqual([["request-ended", expect.objectContaining({ error, definite: true })]]);
});

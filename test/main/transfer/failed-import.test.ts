/** Programs rely on the code of a failed import. */
import { expect, it, onTestFinished } from "vitest";
import { createTransfers } from "../../../main/lab/transfers.ts";
import { Sessions } from "../../../main/sessions/sessions.ts";
import { transferWorkerEntry } from "../../entries.ts";
import { temporaryDir } from "../lab/temporary.ts";

async function importFile(name: string, bytes: Buffer): Promise<void> {
  const transfers = createTransfers(new Sessions(temporaryDir(), "0.0.0"), transferWorkerEntry, "0.0.0");
  onTestFinished(async () => void (await transfers.close()));
  const { handlers } = transfers;
  const begun = await handlers["transfer.begin"]({});
  await handlers["transfer.write"]({ ...begun, file: 0, name, piece: bytes.toString("base64") });
  await handlers["transfer.import"](begun);
  for (;;) if ((await handlers["transfer.wait"](begun)).outcome !== null) return;
}

it.each([
  ["a.html", "unsupported_format", Buffer.from("<!doctype html><html><body>Hello</body></html>")],
  ["a.png", "unsupported_format", Buffer.from("89504e470d0a1a0a0000000d49484452", "hex")],
  ["a.txt", undefined, Buffer.from("plain words\n")],
])("the import of %s fails with bad_input, and the reason %s", (name, reason, bytes) =>
  expect(importFile(name, bytes)).rejects.toMatchObject({ code: "bad_input", reason }),
);

import { expect, it } from "vitest";
import { pieceBytes } from "../../../../shared/contract/transfer.ts";
import { requestsIn, savedAndPlayed, stormLab } from "./storm.ts";

it("saves the guide's storm of 6,000 requests whole", { timeout: 300_000 }, async () => {
  const lab = await stormLab(20_000, 32_000, 50_000);
  const { notes, record, verdict } = savedAndPlayed(lab);
  const [seen, again] = [lab.recorded(), record.events].map(requestsIn);
  expect([notes, verdict.verdict, seen!.length > 6_000, again!.length]).toEqual([
    [],
    "holds",
    true,
    seen!.length,
  ]);
  expect(again!.slice(-3_000).filter(({ isOk }) => isOk)).toEqual([]);
});

it("ends a longer load in a file that the window can open, and says so", { timeout: 300_000 }, async () => {
  const lab = await stormLab(255_000, 0, 0);
  const { notes, text } = savedAndPlayed(lab);
  expect(notes).toEqual([
    expect.stringContaining("ends here, after 15000 requests. Save it without the load"),
  ]);
  expect(Buffer.byteLength(text)).toBeLessThan(pieceBytes);
});

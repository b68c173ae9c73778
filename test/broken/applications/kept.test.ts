import { expect, it } from "vitest";
import { isServerMissing } from "../../installed.ts";
import { refunds } from "./refunds.ts";

it.skipIf(isServerMissing("postgres"))(
  "a kept test fails after another write was added before its bug, and holds after the fix",
  () => {
    const { lightcone, verify, kept } = refunds();
    expect(lightcone("run once.yaml --allow-code --out failed").status).toBe(1);
    expect(lightcone("keep failed kept.yaml").status).toBe(0);
    expect([verify("audit"), verify("audit fixed")]).toEqual([1, 0]);
    expect(kept()).toContain("writes: [INSERT INTO refunds]");
  },
  180_000,
);

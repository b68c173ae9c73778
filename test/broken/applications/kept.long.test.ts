import { expect, it } from "vitest";
import { isServerMissing } from "../../installed.ts";
import { refunds } from "./refunds.ts";

it.skipIf(isServerMissing("postgres")).each(["", "transaction"])(
  'the test that is kept from a hunt of the form "%s" follows its write',
  (form) => {
    const { lightcone, verify, kept } = refunds();
    expect(lightcone("hunt storm.yaml --allow-code --jobs 1 --out hunt", form).status).toBe(1);
    expect(lightcone("keep hunt kept.yaml").status).toBe(0);
    expect(["audit", "audit transaction", "fixed", "fixed transaction"].map(verify)).toEqual([1, 1, 0, 0]);
    expect(kept()).toContain("writes: [INSERT INTO refunds]");
  },
  600_000,
);

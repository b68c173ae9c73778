import { describe, it } from "vitest";
import { busyIncidents, expectTrueCauses } from "./busy.ts";

describe.each([0, 20].flatMap((opsPerSecond) => [0, 40].map((latencyMs) => ({ opsPerSecond, latencyMs }))))(
  "with $opsPerSecond requests a second and $latencyMs ms on each link",
  (surroundings) => {
    it.each(busyIncidents)(
      "$name",
      async (incident) => void (await expectTrueCauses(incident, surroundings)),
    );
  },
);

import { expect, it } from "vitest";
import { plainFileName } from "../../../shared/text/session-file-name.ts";

it.each([
  ["Cluster of 26/12/2026, 4:37:00 UTC", "cluster-2026-12-26-043700"],
  ["Cluster of 01/02/2027, 14:07:09 GMT+5:30, resumed", "cluster-2027-02-01-140709-resumed"],
  ["R + W > N, seed 1, simulated", "R W N seed 1 simulated"],
  ["../Tür: 2", "Tür 2"],
  ["???", "session"],
])("a file of the session %s is called %s", (name, file) => {
  expect(plainFileName(name)).toBe(file);
});

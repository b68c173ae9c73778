import { it } from "vitest";
import { checkOverlappingFaults } from "./overlapping.ts";

it.each(Array.from({ length: 40 }, (_, index) => index + 4))(
  "all views and exports agree with the nodes' own states: seed %i",
  checkOverlappingFaults,
);

import { describe, expect, it } from "vitest";
import { accusationsIn, wayNames } from "./retry-storms.ts";

describe.each(wayNames)("no correct store is accused because of retries: %s", (name) => {
  it.each(Array.from({ length: 24 }, (_, index) => index + 1))("seed %i", (seed) => {
    expect(accusationsIn(name, seed)).toEqual([]);
    expect(accusationsIn(name, seed, { idempotent: false })).toEqual([]);
  });
});

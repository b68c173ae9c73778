/** Loads an algorithm inside a guarded worker, so that its watchdog knows where the code is. */
import { getEnvironmentData, parentPort } from "node:worker_threads";
import { loadAlgorithm } from "../../../shared/kinds/algorithm/load.ts";
import type { AlgorithmSource, LoadedAlgorithm } from "../../../shared/kinds/algorithm/types.ts";
import { lineOfFunction } from "../../../shared/guard/instrument.ts";
import { beaconSlots } from "../../../shared/guard/types.ts";
import { beaconKey, compilingLine, type Loading } from "./messages.ts";

/** Throws CodeError. */
export function loadGuarded(source: AlgorithmSource): LoadedAlgorithm {
  const beacon = getEnvironmentData(beaconKey) as Int32Array | undefined;
  if (beacon === undefined) throw new Error("A user's algorithm must be loaded in a GuardedWorker.");
  const tell = (parts: Map<number, string>) =>
    parentPort!.postMessage({ loading: { file: source.file, parts } } satisfies Loading);
  tell(new Map());
  beacon[beaconSlots.line] = compilingLine;
  try {
    const algorithm = loadAlgorithm(source, beacon);
    tell(new Map(partsOf(algorithm.definition, "")));
    return algorithm;
  } finally {
    beacon[beaconSlots.line] = 0;
  }
}

const partsOf = (fields: object, prefix: string): [line: number, part: string][] =>
  Object.entries(fields).flatMap(([name, value]: [string, unknown]) => {
    if (typeof value === "object" && value !== null) return partsOf(value, `${prefix}${name}.`);
    const line = lineOfFunction(value);
    return line === null ? [] : [[line, prefix + name]];
  });

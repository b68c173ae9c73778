/**
 * The algorithms that come with Lightcone. They are part of the product, so they need no loader and nobody's agreement.
 * Their files also run as a user's own.
 */
import bullyElection from "../../../assets/algorithms/bully-election.ts";
import byzantineGenerals from "../../../assets/algorithms/byzantine-generals.ts";
import chandyLamport from "../../../assets/algorithms/chandy-lamport.ts";
import paxos from "../../../assets/algorithms/paxos.ts";
import primaryBackup from "../../../assets/algorithms/primary-backup.ts";
import reliableBroadcast from "../../../assets/algorithms/reliable-broadcast.ts";
import ricartAgrawala from "../../../assets/algorithms/ricart-agrawala.ts";
import twoGenerals from "../../../assets/algorithms/two-generals.ts";
import twoPhaseCommit from "../../../assets/algorithms/two-phase-commit.ts";
import { isAlgorithmFile } from "../../text/code-file.ts";
import type { Algorithm } from "./define.ts";
import type { LoadedAlgorithm } from "./types.ts";

/** By the name of the file in assets/algorithms. */
const definitions: Readonly<Record<string, object>> = {
  "two-phase-commit": twoPhaseCommit,
  paxos,
  "chandy-lamport": chandyLamport,
  "ricart-agrawala": ricartAgrawala,
  "bully-election": bullyElection,
  "primary-backup": primaryBackup,
  "reliable-broadcast": reliableBroadcast,
  "two-generals": twoGenerals,
  "byzantine-generals": byzantineGenerals,
};

export const shippedAlgorithms: readonly LoadedAlgorithm[] = Object.entries(definitions).map(
  ([kind, definition]) => ({
    kind,
    definition: definition as Algorithm,
    placeOf: () => ({ file: `${kind}.ts`, line: null }),
  }),
);

export const shippedAlgorithm = (kind: string | undefined): LoadedAlgorithm | undefined =>
  shippedAlgorithms.find((each) => each.kind === kind);

/** Whether a kind of node is an algorithm, shipped or in a user's file. */
export const isAlgorithm = (kind: string | undefined): boolean =>
  isAlgorithmFile(kind) || shippedAlgorithm(kind) !== undefined;

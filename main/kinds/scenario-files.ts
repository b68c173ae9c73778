/** The one place where the reading of a scenario meets the files that its kind of node needs. */
import { type Family, familyOf } from "../../shared/kinds/formats.ts";
import type { NamedKind } from "../../shared/scenario/format.ts";
import type { KindFiles } from "../scenario/kind-files.ts";
import { readAlgorithm } from "./algorithm/read.ts";
import { programFiles } from "./program/scenario-files.ts";
import { systemFiles } from "./system/scenario-files.ts";

const files: Partial<Record<Family, KindFiles>> = {
  algorithm: { readSource: readAlgorithm },
  program: programFiles,
  system: systemFiles,
};

export const kindFilesOf = (cluster: NamedKind): KindFiles => files[familyOf(cluster)] ?? {};

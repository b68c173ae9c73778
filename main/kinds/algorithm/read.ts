/** Reads the file of a user's algorithm. Reading runs none of it. */
import { basename } from "node:path";
import type { AlgorithmSource } from "../../../shared/kinds/algorithm/types.ts";
import { readText } from "../../files/text.ts";

const bytesMax = 2 ** 20;

/** Throws TextError. */
export const readAlgorithm = (path: string): AlgorithmSource => ({
  file: basename(path),
  text: readText(path, { bytesMax }),
});

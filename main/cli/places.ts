/** Where the package has its files. This module lies as deep in the source as the programs do in the build. */
import { join } from "node:path";

/** The folder with the built programs, such as that of a node. */
export const programsDir = import.meta.dirname;

export const packageDir = join(programsDir, "..", "..");

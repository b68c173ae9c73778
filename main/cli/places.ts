/** The folder with the built programs, such as that of a node. This module lies as deep in the source as they do in the build. */
export const programsDir = import.meta.dirname;

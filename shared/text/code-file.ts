/** Tells the path of a user's file, by its ending, from the name of something that is built in. */

export const codeFileEnding = /\.[cm]?[jt]s$/;

export const isCodeFile = (text: string): boolean => codeFileEnding.test(text);

/** Whether the name of a kind is the path of a user's file. */
export const isAlgorithmFile = (kind: string | undefined): kind is `${string}.${string}` =>
  /\.m?[jt]s$/.test(kind ?? "");

export const isSystemFile = (kind: string): boolean => /\.ya?ml$/iu.test(kind);

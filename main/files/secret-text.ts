/**
 * Reads a file with secrets: a private key, the cluster's secret, access tokens.
 *
 * People give the contents where the path belongs, for example when they fill a variable from a Kubernetes Secret. The
 * usual error would print that "path" into a log.
 */
import { existsSync } from "node:fs";
import { readText, TextError } from "./text.ts";

const likeContents = [
  /\n|-----BEGIN/,
  // A long last word that could be hexadecimal or Base64.
  /(?:^|\s)[\w+-][\w+/=-]{31,}\s*$/,
  // Base64 may also begin with a slash. It has more capitals than a path.
  /^(?=(?:[^A-Z]*[A-Z]){8}|.*=)\/[A-Za-z\d+/=]{31,}\s*$/,
  // A line of a tokens file.
  /\s(?:read|write|operate)[a-z,]*\s+\S{32}/i,
];

/** `name` stands for the file in errors. Throws TextError, which quotes nothing of the contents. */
export function readSecretText(flag: string, path: string, name = `${flag} ${path}`): string {
  if (path === "") throw new TextError(`${flag} must name a file.`);
  if (likeContents.some((form) => form.test(path)) && !existsSync(path))
    throw new TextError(
      `${flag} takes the path of a file, not its contents; no file has the name that was given.`,
    );
  return readText(path, { bytesMax: 2 ** 20, name });
}

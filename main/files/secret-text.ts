/**
 * Reads a file with secrets: a private key, the cluster's secret, access tokens.
 *
 * People give the contents where the path belongs, for example when they fill a variable from a Kubernetes Secret. The
 * usual error would print that "path" into a log.
 */
import { isPath } from "./secrets.ts";
import { readText, TextError } from "./text.ts";

/** `name` stands for the file in errors. Throws TextError, which quotes nothing of the contents. */
export function readSecretText(flag: string, path: string, name = `${flag} ${path}`): string {
  if (path === "") throw new TextError(`${flag} must name a file.`);
  if (!isPath(path))
    throw new TextError(
      `${flag} takes the path of a file, not its contents; no file has the name that was given.`,
    );
  return readText(path, { bytesMax: 2 ** 20, name });
}

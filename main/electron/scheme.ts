/**
 * Serves `lightcone://app/…`: the window's own files, and nothing else.
 *
 * A `file://` page may read every file of the user, and has no origin to check. Our own scheme has an origin, supports
 * a content security policy, and serves one folder. A path is checked after decoding it and following every link,
 * because that is the file that would be read.
 */
import { readFile, realpath } from "node:fs/promises";
import { extname, join, sep } from "node:path";
import { securityHeaders } from "../web/security.ts";

export const scheme = "lightcone";
export const startPage = `${scheme}://app/desktop.html`;

const contentTypes: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".json": "application/json",
  ".map": "application/json",
  ".svg": "image/svg+xml",
  ".png": "image/png",
  ".woff2": "font/woff2",
};

const headers = securityHeaders(null);

/** Whether the URL is a page of ours. URL reports the origin of such a scheme as "null", so its parts are compared. */
export function isOwnUrl(text: string): boolean {
  const url = URL.parse(text);
  return url !== null && url.protocol === `${scheme}:` && url.host === "app";
}

export type Answer = (request: { readonly url: string; readonly method: string }) => Promise<Response>;

/** `onMissing` is called for each request of a file that does not exist. */
export function serveFolder(folder: string, onMissing?: () => void): Answer {
  return async ({ url, method }) => {
    if (method !== "GET" || !isOwnUrl(url)) return refusal(403);
    const file = await containedFile(folder, new URL(url).pathname);
    if (file === null) onMissing?.();
    const type = file === null ? undefined : contentTypes[extname(file)];
    if (file === null || type === undefined) return refusal(404);
    return new Response(await readFile(file), { headers: { ...headers, "Content-Type": type } });
  };
}

const refusal = (status: number) => new Response(null, { status, headers });

/** The file for a path; null when there is none inside of the folder. */
async function containedFile(folder: string, path: string): Promise<string | null> {
  try {
    const decoded = decodeURIComponent(path);
    if (/[\0\\]/.test(decoded)) return null;
    const root = await realpath(folder);
    const file = await realpath(join(root, decoded));
    return file.startsWith(root + sep) ? file : null;
  } catch {
    // The path cannot be decoded, or does not exist. For the window both mean that there is no such file.
    return null;
  }
}

/**
 * Transfers sessions as files to and from a window in a browser, which cannot name a path on the user's disk: GET
 * /sessions/ID downloads a file, and POST /sessions/NAME uploads one. The query may name the switches of `session.import`.
 *
 * Only ids that the lab itself lists are accepted, so no path from a page ever reaches the file system. A download is a
 * copy made by the lab, because the file of a running recording alone lacks the events in its write-ahead log.
 */
import { createReadStream, createWriteStream } from "node:fs";
import { stat } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import type { CommandResults } from "../../shared/contract/contract.ts";
import { badInput, LabError } from "../../shared/contract/errors.ts";
import type { LabService } from "../../shared/contract/server.ts";
import { sessionFileName } from "../../shared/text/session-file-name.ts";
import { scratchDir } from "../files/scratch.ts";
import { TemporaryFolder } from "../files/temporary-folder.ts";

const sessionFileBytesMax = 4 * 1024 ** 3;

/** `path` is the path of the request; its method is GET, HEAD or POST. */
export async function serveSessionFile(
  lab: LabService,
  path: string,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  let folder: TemporaryFolder | null = null;
  try {
    folder = new TemporaryFolder(scratchDir(), "lightcone-session-");
    const name = nameIn(path);
    if (request.method === "POST") await upload(lab, name, request, folder.path, response);
    else await download(lab, name, folder.path, response, request.method === "HEAD");
  } catch (error) {
    if (response.headersSent) response.destroy();
    else if (error instanceof LabError)
      sendError(response, error.code === "unknown_session" ? 404 : 400, error);
    else sendError(response, 500, new LabError("internal", `The file could not be moved: ${String(error)}`));
  } finally {
    await folder?.removeAsync();
  }
}

function nameIn(url: string): string {
  const coded = /^\/sessions\/([^/?#]+)$/.exec(url)?.[1] ?? "";
  try {
    return decodeURIComponent(coded);
  } catch {
    return "";
  }
}

async function download(
  lab: LabService,
  id: string,
  folder: string,
  response: ServerResponse,
  isHead: boolean,
): Promise<void> {
  const path = join(folder, "copy.lightcone");
  const { sessions } = (await lab.dispatch("session.list", {})) as CommandResults["session.list"];
  const session = sessions.find((known) => known.id === id);
  if (session === undefined) throw new LabError("unknown_session", `There is no recording "${id}".`);
  await lab.dispatch("session.export", { session: id, path });
  const name = encodeURIComponent(sessionFileName(session.name));
  response.writeHead(200, {
    "Content-Type": "application/vnd.sqlite3",
    "Content-Length": (await stat(path)).size,
    "Content-Disposition": `attachment; filename*=UTF-8''${name}`,
  });
  if (isHead) response.end();
  else await pipeline(createReadStream(path), response);
}

async function upload(
  lab: LabService,
  name: string,
  request: IncomingMessage,
  folder: string,
  response: ServerResponse,
): Promise<void> {
  const path = join(folder, sessionFileName(name));
  await pipeline(request, limited, createWriteStream(path, { mode: 0o600 }));
  const { searchParams: query } = new URL(request.url ?? "", "http://lab");
  const wish = { reuse: query.has("reuse"), checkLater: query.has("checkLater") };
  const session = await lab.dispatch("session.import", { path, ...wish });
  response.writeHead(200, { "Content-Type": "application/json" });
  response.end(JSON.stringify(session));
}

async function* limited(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let bytes = 0;
  for await (const chunk of chunks) {
    bytes += chunk.length;
    if (bytes > sessionFileBytesMax) throw badInput("A recording may hold at most 4 GiB.");
    yield chunk;
  }
}

function sendError(response: ServerResponse, status: number, error: LabError): void {
  const text = JSON.stringify({ code: error.code, message: error.message });
  response.writeHead(status, {
    "Content-Type": "application/json",
    "Content-Length": Buffer.byteLength(text),
    Connection: "close",
  });
  response.end(text);
}

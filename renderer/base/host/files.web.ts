import type { SessionInfo } from "../../../shared/contract/state.ts";
import { sessionFileName } from "../../../shared/text/session-file-name.ts";
import { download, type Files } from "./files.ts";

/** A browser page cannot use paths on the person's disk. So the page downloads and uploads the file. */
export function webFiles(token: string): Files {
  async function request(name: string, query = "", wish: RequestInit = {}): Promise<Response> {
    const address = new URL(`sessions/${encodeURIComponent(name)}${query}`, location.href);
    const response = await fetch(address, { ...wish, headers: { Authorization: `Bearer ${token}` } });
    if (!response.ok) throw new Error(((await response.json()) as { message: string }).message);
    return response;
  }
  return {
    save: download,
    exportSession: async ({ id, name }) => download(await (await request(id)).blob(), sessionFileName(name)),
    async importSession(file, signal) {
      const response = await request(file.name, "?reuse&checkLater", { method: "POST", body: file, signal });
      return (await response.json()) as SessionInfo;
    },
  };
}

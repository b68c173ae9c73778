import { sessionFileName } from "../../shared/text/session-file-name.ts";
import { download } from "./bytes.ts";
import type { Files } from "./store.ts";

/** A browser page cannot use paths on the person's disk. So the page downloads the file. */
export function webFiles(token: string): Files {
  return {
    async exportSession(session) {
      const address = new URL(`sessions/${encodeURIComponent(session.id)}`, location.href);
      const response = await fetch(address, { headers: { Authorization: `Bearer ${token}` } });
      if (!response.ok) throw new Error(((await response.json()) as { message: string }).message);
      download(await response.blob(), sessionFileName(session.name));
      return "your downloads";
    },
  };
}

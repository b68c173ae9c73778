import type { LightconeBridge } from "../../shared/contract/bridge.ts";
import type { LabConnection } from "../../shared/contract/contract.ts";
import { sessionFileName } from "../../shared/text/session-file-name.ts";
import type { Files } from "./store.ts";

/** The desktop shell asks for a path, and the lab writes the file. */
export function desktopFiles(bridge: LightconeBridge, connection: LabConnection): Files {
  return {
    async exportSession(session) {
      const path = await bridge.saveDialog(sessionFileName(session.name));
      if (path === null) return null;
      // The dialog has already asked before it returned the name of an existing file. But if the lab adds the ending,
      // the name is different, and nobody was asked.
      const force = path.endsWith(".lightcone");
      return (await connection.call("session.export", { session: session.id, path, force })).path;
    },
  };
}

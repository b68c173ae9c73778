import "./base/prelude.ts";
import { manualPage } from "../shared/contract/manual.ts";
import { connectWeb, takeToken } from "./base/host/connect.web.ts";
import { webFiles } from "./base/host/files.web.ts";
import { pageStorage } from "./base/host/page-storage.ts";
import { labStore } from "./base/store.ts";
import { offerManual } from "./shell/search/manual.ts";
import { refuse, startWindow } from "./shell/start.tsx";
import { showImported } from "./transfer/import.ts";
import { registerCommands } from "./base/commands.ts";

const readToken = () => takeToken({ location, history, sessionStorage: pageStorage("sessionStorage") });
/** `lightcone lab FILE` names its sessions beside the token. Reading the token removes them from the address too. */
const namedSessions = () => new URLSearchParams(location.hash.slice(1)).getAll("session");
const firstSessions = namedSessions();
const token = readToken();

async function showSessions(ids: readonly string[]): Promise<void> {
  const answers = await Promise.all(
    ids.map((session) => labStore.getState().run("session.open", { session, checkLater: true })),
  );
  showImported(answers.filter((session) => session !== undefined));
}

// After a restart of the lab, its address differs only behind the #. No browser reloads a page because of that.
addEventListener("hashchange", () => {
  const { href } = location;
  const sessions = namedSessions();
  if (readToken() === token) return void showSessions(sessions);
  history.replaceState(null, "", href);
  location.reload();
});

if (token === null) {
  refuse(
    "This address lacks its token.",
    "If the lab is open in another tab, choose “Open another window” in its menu “…” at the top right. Otherwise open the whole address that the lab printed in its terminal, with the part after the #. The token is the lab’s password, so the address bar does not show it.",
  );
} else {
  const connection = connectWeb(token, () => labStore.setState({ connected: "refused" }));
  registerCommands([
    {
      id: "window.open",
      title: "Open another window",
      group: "View",
      keywords: "new second tab screen",
      run: () => void open(`${location.pathname}#${new URLSearchParams({ token })}`, "_blank", "noopener"),
    },
  ]);
  offerManual((id) => open(`${manualPage}#${id}`, "lightcone-manual")?.focus(), ["F1"]);
  startWindow(connection, webFiles(token));
  void showSessions(firstSessions);
}

import { Download, ExternalLink, FileImage, FolderInput, ListChecks, Regex } from "lucide-react";
import { commandItem as item } from "../base/commands.ts";
import { labStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Menu, type MenuEntry } from "../base/ui/menu.tsx";

/** The top bar's menu of exports and imports. */
export function TransferMenu() {
  useLab(({ history }) => history.size > 0);
  const state = labStore.getState();
  const pictures = [item("picture.svg", state, FileImage), item("picture.png", state, FileImage)];
  const entries: readonly MenuEntry[] = state.isPage
    ? pictures
    : [
        item("export", state, Download),
        item("export.scenario", state, ListChecks),
        ...(state.isSite ? [] : [item("perfetto", state, ExternalLink)]),
        ...pictures,
        "separator",
        item("session.import", state, FolderInput),
        ...(state.isSite ? [] : [item("import.pattern", state, Regex)]),
      ];
  return (
    <Menu entries={entries}>
      <Button variant="primary">Export</Button>
    </Menu>
  );
}

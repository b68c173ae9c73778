/**
 * The native menu. Its items send commands to the window by their ids. The window knows what they do, when they are
 * allowed and which keys they have. Only system functions (copy, full screen, quit) are handled here.
 */
import type { MenuItemConstructorOptions } from "electron";

const separator: MenuItemConstructorOptions = { type: "separator" };

export function menuTemplate(
  runInWindow: (commandId: string) => void,
  isPackaged: boolean,
): MenuItemConstructorOptions[] {
  const item = (label: string, commandId: string): MenuItemConstructorOptions => ({
    label,
    id: commandId,
    click: () => runInWindow(commandId),
  });
  const isMac = process.platform === "darwin";
  return [
    ...(isMac ? [{ role: "appMenu" } as const] : []),
    {
      label: "File",
      submenu: [
        item("New cluster…", "cluster.new"),
        item("Resume an earlier cluster…", "cluster.resume"),
        separator,
        item("Open a recorded session…", "session.open"),
        item("Keep this recording…", "session.save"),
        item("Save a copy as a file…", "session.export"),
        item("Tidy up…", "tidy"),
        separator,
        item("Import…", "import.ask"),
        item("Export…", "export"),
        item("Save the timeline as SVG…", "picture.svg"),
        item("Save the timeline as PNG…", "picture.png"),
        separator,
        { role: isMac ? "close" : "quit" },
      ],
    },
    { role: "editMenu" },
    {
      label: "Cluster",
      submenu: [
        item("Add a node", "node.add"),
        item("Kill the selected node", "node.kill"),
        item("Pause or resume the selected node", "node.pause"),
        item("Restart the selected node", "node.restart"),
        separator,
        item("Cut the network in halves", "partition.halves"),
        item("Heal everything", "partition.heal-all"),
        item("Undo the last fault", "undo"),
        separator,
        item("Load on or off", "load.toggle"),
      ],
    },
    {
      label: "View",
      submenu: [
        item("Command palette…", "palette"),
        item("Membership chatter", "membership"),
        item("Cluster", "show.cluster"),
        item("Ring", "show.ring"),
        separator,
        item("Light", "theme.light"),
        item("Dark", "theme.dark"),
        item("Projector", "theme.projector"),
        separator,
        // F11 is used by the window itself, to fill it with one panel.
        { role: "togglefullscreen", accelerator: isMac ? "Control+Command+F" : "Shift+F11" },
        ...(isPackaged ? [] : [separator, { role: "reload" } as const, { role: "toggleDevTools" } as const]),
      ],
    },
    { role: "windowMenu" },
    { role: "help", submenu: [item("Three things to try", "cards"), item("All keys", "keys")] },
  ];
}

/** The one menu of the top bar: views, theme and help. */
import { commandItem as item } from "../../base/commands.ts";
import { themes } from "../../base/prefs.ts";
import type { LabStore } from "../../base/store.ts";
import type { MenuEntry } from "../../base/ui/menu.tsx";
import type { Contents } from "../contents.ts";
import { themeTitles } from "../view-commands.ts";
import { isOffered, views } from "../views.ts";

export function windowMenu(state: LabStore, contents: Contents): readonly MenuEntry[] {
  const named = (id: string, label: string) => item(id, state, undefined, label);
  return [
    { heading: "Views" },
    ...views
      .filter((view) => isOffered(view, contents))
      .map(({ id, title }) => ({ label: title, run: () => state.openView(id) })),
    named("show.why", "Why"),
    "separator",
    {
      label: "Layout",
      entries: [
        named("panel.views", "Views below the timeline"),
        named("panel.cluster", "Cluster"),
        named("panel.inspector", "Inspector"),
      ],
    },
    {
      label: "Theme",
      entries: themes.map((theme) => named(`theme.${theme}`, themeTitles[theme])),
    },
    "separator",
    { heading: state.lab === null ? "Help" : `Help for Lightcone ${state.lab.version}` },
    ...(state.isPage ? [] : [item("cards", state)]),
    item("keys", state),
    item("palette", state),
  ];
}

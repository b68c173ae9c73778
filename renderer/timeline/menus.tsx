import { Bookmark, Rows3 } from "lucide-react";
import { useShallow } from "zustand/react/shallow";
import { useAnnotations } from "../base/annotations.ts";
import { commandItem } from "../base/commands.ts";
import { labStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Menu, type MenuEntry } from "../base/ui/menu.tsx";
import { toggleHidden } from "./lane-commands.ts";
import { goToNote, noteTitle } from "./notes.ts";

const items = (...ids: readonly string[]): MenuEntry[] =>
  ids.map((id) => commandItem(id, labStore.getState()));

/** The menu entries for the selected lane. */
export const laneEntries = (): MenuEntry[] =>
  items("lane.up", "lane.down", "lane.pin", "lane.hide", "lanes.group", "lane.collapse");

/** The menus for lanes and notes, above the timeline. */
export function AnnotationMenus() {
  const { lanes, notes } = useAnnotations();
  // The titles of the entries depend on these.
  const [nodes] = useLab(
    useShallow(({ history, selection, loading }) => [history.lanes, selection, loading === null] as const),
  );
  const shown = nodes.map((node) => ({
    label: node,
    checked: !lanes.hidden.includes(node),
    run: () => toggleHidden(node),
  }));
  const hidden = shown.filter(({ checked }) => !checked).length;
  return (
    <>
      <Menu
        entries={[
          ...items("fold.idle", "fold.chains"),
          "separator",
          ...laneEntries(),
          "separator",
          { label: "Visible lanes", entries: shown },
          ...items("lanes.show", "lanes.fit", "lanes.reset"),
        ]}
      >
        <Button
          variant="quiet"
          icon={Rows3}
          title="Lanes and folding"
          aria-label={`Lanes and folding, ${hidden} hidden`}
        >
          {hidden > 0 && `${hidden} hidden`}
        </Button>
      </Menu>
      <Menu
        entries={[
          ...items("note", "note.bookmark", "note.next", "note.previous"),
          "separator",
          {
            heading: notes.length === 0 ? "Your notes and bookmarks will be listed here" : "In this session",
          },
          ...notes.map((note, index) => ({
            label: `${index + 1}. ${noteTitle(note)}`,
            run: () => goToNote(note),
          })),
        ]}
      >
        <Button
          variant="quiet"
          icon={Bookmark}
          title="Notes and bookmarks"
          aria-label={`Notes and bookmarks, ${notes.length}`}
        >
          {notes.length > 0 && notes.length}
        </Button>
      </Menu>
    </>
  );
}

import {
  Download,
  ExternalLink,
  FileImage,
  FileText,
  FolderInput,
  ListChecks,
  Presentation,
  Regex,
} from "lucide-react";
import { pictureFormatNames } from "../../shared/contract/transfer.ts";
import { slideFormats } from "../../shared/formats/export/formats.ts";
import { commandItem as item, findCommand } from "../base/commands.ts";
import { type LabStore, labStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Menu, type MenuEntry } from "../base/ui/menu.tsx";
import { sheetFormats } from "./sheet-formats.ts";
import { hasRecordedSlides } from "./slides.ts";

/** The formats of the timeline or slide in front, and a submenu for each view that shows a picture. */
function picturesOf(state: LabStore): MenuEntry[] {
  const formats = Object.keys(sheetFormats).filter((format) => format !== "pdf" || !state.isPage);
  const itemsOf = (id: string) => formats.map((format) => item(`${id}.${format}`, state, FileImage));
  if (state.slides === "shown") return itemsOf("picture.slide");
  const views = Array.from(
    document.querySelectorAll<HTMLElement>("[data-picture]"),
    ({ dataset }) => dataset["picture"]!,
  );
  const submenus = [...new Set(views)].map((id) => ({
    label: findCommand(`picture.${id}.png`)?.topic ?? id,
    icon: FileImage,
    entries: itemsOf(`picture.${id}`),
  }));
  return [...itemsOf("picture"), ...submenus];
}

function entriesOf(state: LabStore): readonly MenuEntry[] {
  const pictures = picturesOf(state);
  if (state.isPage) return pictures;
  const slides = pictureFormatNames.map((format) =>
    item(`export.${format}`, state, Presentation, `${slideFormats[format].title}…`),
  );
  const inLab = [
    item("export.scenario", state, ListChecks),
    ...(state.isSite ? [] : [item("perfetto", state, ExternalLink)]),
  ];
  return [
    item("export", state, Download),
    item("export.episodes.pages", state, FileText, "Episodes as PDF…"),
    item("export.episodes.slides", state, Presentation, "Episodes as slides…"),
    item("export.diagram.pdf", state, FileText, "Diagram as PDF, SVG or PNG…"),
    ...(hasRecordedSlides() ? slides : []),
    ...(state.slides === "shown" ? [] : inLab),
    "separator",
    ...pictures,
    "separator",
    item("session.import", state, FolderInput),
    ...(state.isSite ? [] : [item("import.pattern", state, Regex)]),
  ];
}

/** The menu of exports and imports, in the top bar and above slides. An exported page saves only pictures of its lab. */
export function TransferMenu() {
  const isEmpty = useLab(({ isPage, slides }) => isPage && slides === "shown");
  if (isEmpty) return null;
  return (
    <Menu entries={() => entriesOf(labStore.getState())}>
      <Button variant="primary">Export</Button>
    </Menu>
  );
}

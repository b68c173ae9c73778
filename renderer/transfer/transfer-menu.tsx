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
import { commandItem as item } from "../base/commands.ts";
import { type LabStore, labStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Menu, type MenuEntry } from "../base/ui/menu.tsx";
import { hasRecordedSlides } from "./slides.ts";

function entriesOf(state: LabStore): readonly MenuEntry[] {
  const pictures = [item("picture.svg", state, FileImage), item("picture.png", state, FileImage)];
  if (state.isPage) return pictures;
  const slides = pictureFormatNames.map((format) =>
    item(`export.${format}`, state, Presentation, `${slideFormats[format].title}…`),
  );
  const inLab = [
    item("export.scenario", state, ListChecks),
    ...(state.isSite ? [] : [item("perfetto", state, ExternalLink)]),
    ...pictures,
  ];
  return [
    item("export", state, Download),
    item("export.diagram.pdf", state, FileText, "Diagram as PDF, SVG or PNG…"),
    ...(hasRecordedSlides() ? slides : []),
    ...(state.slides === "shown" ? [] : inLab),
    "separator",
    item("session.import", state, FolderInput),
    ...(state.isSite ? [] : [item("import.pattern", state, Regex)]),
  ];
}

/** The menu of exports and imports, in the top bar and above slides. An exported page saves only its timeline. */
export function TransferMenu() {
  const isEmpty = useLab(({ isPage, slides }) => isPage && slides === "shown");
  if (isEmpty) return null;
  return (
    <Menu entries={() => entriesOf(labStore.getState())}>
      <Button variant="primary">Export</Button>
    </Menu>
  );
}

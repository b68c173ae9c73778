/** What the build of the manual, the two hosts and the window agree on. */

/** The folder of the manual: in `dist`, and below the address of the window. */
export const manualFolder = "manual";

/** The manual is this one page. The fragment of its address is the id of a chapter or a heading. */
export const manualPage = `${manualFolder}/index.html`;

/** A module in the manual's folder, whose default export is the list of all sections. */
export const sectionsModule = "sections.js";

/** A heading of the manual, with the text up to the next heading. */
export interface ManualSection {
  readonly id: string;
  readonly heading: string;
  /** The title of its chapter. Empty when the heading is that title. */
  readonly chapter: string;
  /** For the title of a chapter, its line in the index. Otherwise empty. */
  readonly summary: string;
  readonly text: string;
}

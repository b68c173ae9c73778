/** Finds fonts of this machine for the letters that our own fonts lack. */
import { globSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { basename, join } from "node:path";
import { create, type Font } from "fontkit";

const usualFolders = [
  "/usr/share/fonts",
  "/usr/local/share/fonts",
  join(homedir(), ".local", "share", "fonts"),
  join(homedir(), ".fonts"),
  "/System/Library/Fonts",
  "/Library/Fonts",
  join(homedir(), "Library", "Fonts"),
  join(process.env["WINDIR"] ?? "C:\\Windows", "Fonts"),
];

/** Upright fonts without serifs look most like ours. */
const rankOf = (path: string) =>
  Number(!/sans|gothic|hei|msyh|malgun|arial|segoe/i.test(basename(path))) +
  2 * Number(/bold|italic|oblique|light|thin|black|condensed|mono/i.test(basename(path)));

/** Null for a file that cannot be read, for pictures such as emoji, and for a font that may not be embedded. */
function usableFont(path: string): Font | null {
  try {
    const opened = create(readFileSync(path));
    const font = "fonts" in opened ? opened.fonts[0]! : opened;
    // A font that cannot go into a PDF throws here.
    font.createSubset().encode();
    const hasOutlines = ["TTF", "CFF"].includes(font.getGlyph(0).type);
    return hasOutlines && !font["OS/2"].fsType.noEmbedding && font.characterSet.length > 0 ? font : null;
  } catch {
    return null;
  }
}

/** Returns a function that looks for a font with a letter. No file is read before the first call. */
export function systemFonts(folders: readonly string[] = usualFolders): (codePoint: number) => Font | null {
  let paths: string[] | undefined;
  const chosen: Font[] = [];
  /** The letters of each file that was read. The files themselves would fill the memory. */
  const letters = new Map<string, ReadonlySet<number>>();
  return (codePoint) => {
    const known = chosen.find((font) => font.hasGlyphForCodePoint(codePoint));
    if (known !== undefined) return known;
    paths ??= folders
      .flatMap((cwd) => globSync("**/*.{ttf,otf,ttc,TTF}", { cwd }).map((path) => join(cwd, path)))
      // It has a box for every letter.
      .filter((path) => !path.includes("LastResort"))
      .toSorted((a, b) => rankOf(a) - rankOf(b) || (a < b ? -1 : 1));
    for (const path of paths) {
      if (letters.get(path)?.has(codePoint) === false) continue;
      const font = usableFont(path);
      letters.set(path, new Set(font?.characterSet));
      if (font?.hasGlyphForCodePoint(codePoint) !== true) continue;
      chosen.push(font);
      return font;
    }
    return null;
  };
}

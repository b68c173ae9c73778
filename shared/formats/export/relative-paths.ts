/** Makes the paths in an export relative, because a full path tells the names of a user and of their projects. */

const fullPath = /^(?:--?[\w-]+=)?((?:[a-z]:[\\/]|\/)[^\n]*)$/iu;
const homeOfPath = /^(?:\/home\/[^/]+|\/Users\/[^/]+|\/root|[a-z]:[\\/]Users[\\/][^\\/]+)(?=[\\/])/iu;
/** An interpreter is there, and no project. */
const systemFolder = /^(?:\/(?:usr|s?bin|etc|opt\/homebrew|nix)\/|[a-z]:[\\/](?:Windows|Program Files))/iu;

export class RelativePaths {
  /** What stands for each folder. */
  readonly #folders = new Map<string, "." | "~">();
  #search: RegExp | null = null;

  constructor(home: string) {
    this.#add(home.replace(/[\\/]$/u, ""), "~");
  }

  /** Takes a word that may be the full path of a user's file. Paths in its folder then begin with "./". */
  addFile(word: string): void {
    const path = fullPath.exec(word)?.[1];
    if (path === undefined || systemFolder.test(path)) return;
    this.#add(homeOfPath.exec(path)?.[0] ?? "", "~");
    this.#add(path.replace(/[\\/][^\\/]*$/u, ""), ".");
  }

  /** `isKept` is asked about the range of each path. */
  shorten(text: string, isKept: (range: readonly [number, number]) => boolean = () => false): string {
    if (this.#folders.size === 0) return text;
    return text.replace(this.#search ?? this.#compile(), (folder: string, index: number) => {
      if (isKept([index, index + folder.length])) return folder;
      const short = this.#folders.get(folder) ?? ".";
      return text.endsWith("file://", index) ? `/${short}` : short;
    });
  }

  #add(folder: string, short: "." | "~"): void {
    if (!/[\\/]./u.test(folder)) return;
    // As it stands in JSON, and in the URL of a stack trace.
    const forms = [
      folder,
      folder.replaceAll("\\", "\\\\"),
      encodeURI(folder.toWellFormed().replaceAll("\\", "/")),
    ];
    for (const form of forms) this.#folders.set(form, short);
    this.#search = null;
  }

  /** The outermost folder of a project wins, so that its files keep their places. */
  #compile(): RegExp {
    const rank = (folder: string): number => folder.length + (this.#folders.get(folder) === "~" ? 1e6 : 0);
    const folders = [...this.#folders.keys()]
      .sort((a, b) => rank(a) - rank(b))
      .map((each) => RegExp.escape(each));
    // A hunt names a project from its own folder, as in ../../ann/shop.
    const endings = [...this.#folders]
      .filter(([, short]) => short === ".")
      .flatMap(([folder]) =>
        Array.from(folder.matchAll(/\//gu), ({ index }) => RegExp.escape(folder.slice(index))),
      );
    const climbing = endings.length === 0 ? [] : [String.raw`\.\.(?:/\.\.)*(?:${endings.join("|")})`];
    const any = [...folders, ...climbing].join("|");
    return (this.#search = new RegExp(String.raw`(?<![\w.~-])(?:${any})(?![\w-]|\.\w)`, "g"));
  }
}

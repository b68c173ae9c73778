/** The entries of the table in additions.ts. */

/** What stands between the name of a work and its licence. */
export interface Credit {
  /** A copyright line for a licence text that has none. It is copied from the package's code or README, never made up. */
  readonly copyright?: string;
  /** The address of the source, if the licence demands it. */
  readonly source?: string;
}

/** Other people's work inside a package. */
export interface Part extends Credit {
  readonly name: string;
  /** Its licence, as a path from the folder texts. */
  readonly file: string;
}

export interface Addition extends Credit {
  /** The licence of a package that ships none, as a path from the folder texts. */
  readonly file?: string;
  readonly parts?: readonly Part[];
}

/** What programs can import from the package, as `exports` in package.json lists it. */
import manifest from "../../../package.json" with { type: "json" };

export interface Entry {
  /** What a program imports: "lightcone", "lightcone/log". */
  readonly name: string;
  /** Paths from the root of the project. */
  readonly source: string;
  readonly declarations: string;
}

export type Exports = Readonly<Record<string, string | { readonly types: string }>>;

export const entriesOf = (exports: Exports): Entry[] =>
  Object.entries(exports).flatMap(([path, files]) =>
    typeof files === "string"
      ? []
      : {
          name: `lightcone${path.slice(1)}`,
          source: path === "." ? "main/client/main.ts" : `main/library/${path.slice(2)}.ts`,
          declarations: files.types,
        },
  );

export const entries: readonly Entry[] = entriesOf(manifest.exports);

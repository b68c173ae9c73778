/** Prints the coverage of each folder, and the longest functions that no test has called. */
import { relative } from "node:path";
import type { Reporter } from "vitest/node";

/** The part of Istanbul's format that is read here. */
interface FileCoverage {
  readonly path: string;
  readonly s: Readonly<Record<string, number>>;
  readonly b: Readonly<Record<string, readonly number[]>>;
  readonly f: Readonly<Record<string, number>>;
  readonly fnMap: Readonly<Record<string, { readonly name: string; readonly loc: Span }>>;
}

type Span = Readonly<Record<"start" | "end", { readonly line: number }>>;

interface CoverageMap {
  files(): string[];
  fileCoverageFor(path: string): FileCoverage;
}

const uncalledCount = 15;

const nameOf = ({ path }: FileCoverage): string => relative(process.cwd(), path).replaceAll("\\", "/");

/** Each kind of node is a folder of its own. */
const folderOf = (file: FileCoverage): string =>
  /^(shared\/kinds\/\w+|\w+\/[\w-]+|\w+)(?=\/)/.exec(nameOf(file))![0];

const share = (counts: readonly number[]): string =>
  `${((100 * counts.filter((count) => count > 0).length) / Math.max(1, counts.length)).toFixed(1)} %`;

function row(name: string, files: readonly FileCoverage[]): string {
  const statements = files.flatMap(({ s }) => Object.values(s));
  const branches = files.flatMap(({ b }) => Object.values(b).flat());
  const cells = [String(statements.length), share(statements), share(branches)];
  return `${cells.map((cell) => cell.padStart(10)).join("")}  ${name}`;
}

const uncalledIn = (file: FileCoverage) =>
  Object.entries(file.fnMap)
    .filter(([id]) => file.f[id] === 0)
    .map(([, { name, loc }]) => ({
      lines: loc.end.line - loc.start.line + 1,
      place: `${nameOf(file)}:${loc.start.line} ${name}`,
    }));

export const byFolder: Reporter = {
  onCoverage(coverage) {
    const map = coverage as CoverageMap;
    const files = map.files().map((path) => map.fileCoverageFor(path));
    const folders = [...Map.groupBy(files, folderOf)].sort(([a], [b]) => a.localeCompare(b));
    const pure = files.filter((file) => nameOf(file).startsWith("shared/"));
    const uncalled = files.flatMap(uncalledIn).sort((a, b) => b.lines - a.lines);
    const lines = [
      "statements   reached  branches",
      ...folders.map(([folder, ofFolder]) => row(folder, ofFolder)),
      row("all of shared", pure),
      "\n     lines  of the longest functions that were never called",
      ...uncalled
        .slice(0, uncalledCount)
        .map(({ lines, place }) => `${String(lines).padStart(10)}  ${place}`),
    ];
    process.stdout.write(`${lines.join("\n")}\n`);
  },
};

/** The rule of the last ten lines, read from the text alone. */

/** What the last ten lines of an output lack. `finding`: a sentence whose beginning must stand above the verdict. */
export function missingAtEnd(output: string, finding: string | undefined): string[] {
  const end = output.trimEnd().split("\n").slice(-10).join("\n");
  const [above = ""] = end.split(/^verdict: /m);
  const opening = finding?.split(/\s+/).slice(0, 5).join(" ");
  const hasWarning = /^(warning|note) {3}/m;
  const wanted = {
    "the finding": opening === undefined || above.replaceAll(/\s+/g, " ").includes(opening),
    "the verdict": /^verdict: \w+$/m.test(end),
    "the warning": !hasWarning.test(output) || hasWarning.test(end.slice(above.length)),
    "the next command": /^(again|more): +lightcone /m.test(end),
    "the report": /^report: +\S/m.test(end),
  };
  return Object.entries(wanted).flatMap(([name, isThere]) => (isThere ? [] : name));
}

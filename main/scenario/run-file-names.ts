/** The names of the files in the folder of a run. */
export const runFiles = {
  scenario: "scenario.yaml",
  run: "run.json",
  verdict: "verdict.json",
  history: "history.jsonl",
  setHistory: "set-history.jsonl",
  nodes: "nodes",
  session: "session.lightcone",
  page: "violation.html",
  report: "report.html",
  failure: "failure.json",
  figures: "figures.json",
} as const;

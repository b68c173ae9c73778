/**
 * The fixed lists of the gate, `.ci/run`, beside `npm test`. Every other file runs in `.ci/run full` (./suites.ts).
 *
 * The gate is to take 25 minutes on two slow cores, so it knowingly misses some regressions. The lists are chosen by
 * hand. The import graph would select most files for most changes, and does not show which tests start the built
 * program. A rotation would give CI other tests than the developer ran, and a new commit would hide a failure.
 */

/** For each folder below `test`, the names of its test files. */
type Listing = Readonly<Record<string, string>>;

const filesIn = (listing: Listing): string[] =>
  Object.entries(listing).flatMap(([folder, names]) =>
    names.split(" ").map((name) => `test/${folder}/${name}.test.ts`),
  );

/** Tests that start no node, thread or browser, and so are cheap. Add a new test of that kind here. */
export const inProcessFiles: readonly string[] = filesIn({
  assets: "deploy drivers plain-runs recordings retry-storm scenarios slides vector-lessons zone-outage",
  broken: "sound",
  "broken/systems": "recorded",
  main: "standstill",
  "main/cli": "arguments",
  "main/cli/hunt": "smallest",
  "main/cli/lab": "call",
  "main/cli/storage": "check-session validate-system",
  "main/electron": "command flags open-work scheme window",
  "main/files": "folder-names installation mark path rename secret-text secrets text watch",
  "main/http": "addressed upgrades",
  "main/hunt": "auto-shard code-hash groups hunt-folder ledger merge real-minimise repeating-plan saw seeds",
  "main/kinds": "hosts",
  "main/kinds/algorithm/lab": "settled-events",
  "main/kinds/program/cli": "flags",
  "main/kinds/program/lab": "backend command misbehaviours",
  "main/kinds/store/cli": "zone-warnings",
  "main/kinds/store/lab": "data",
  "main/kinds/store/worker": "data-limit message-deltas notices table-routes tokens",
  "main/kinds/store/worker/fast-path": "plain-request",
  "main/kinds/system/lab": "backend include lost-answers misbehaviours notes programs taken-ports",
  "main/kinds/system/lab/network": "answer-losses owners port-table",
  "main/kinds/system/workload": "workload-process",
  "main/lab": "cluster-record lateness",
  "main/lab/disks": "copies file-damage health storage-files storage-reader",
  "main/lab/hosting": "app-image executable trace",
  "main/lab/joined": "clock-offset obstacles",
  "main/lab/processes": "exit-sentence managed-node ports",
  "main/library": "clocks log",
  "main/licences": "plugins",
  "main/manual": "built",
  "main/plug-ins": "plug-in",
  "main/scenario":
    "cores latest-link locate-code read-scenario relative-paths room run-folder violation-page",
  "main/sessions":
    "annotations end index-file old-decisions old-outlines old-slides old-views same-words search sessions spill-file sql",
  "main/speed": "http-load",
  "main/studio": "library",
  "main/terminal": "progress",
  "main/transfer": "files only-chosen page-frame round-trip sketch source texts",
  "main/web": "clients host launch session-files",
  "main/worker": "clock-at-start node-storage options refusals trace-stream turn-waits variables wall-time",
  "main/worker/access": "refusals tokens-file warnings",
  "main/worker/http": "replaying unread-answers",
  "main/worker/labs": "recent-events",
  "main/worker/limits": "json",
  "main/worker/peers": "frames",
  "main/worker/peers/compact": "envelopes",
  promises: "page promises zone-storms",
  "promises/releases": "upgrade-steps",
});

/**
 * The most valuable tests of processes and pages. A new one goes here only if it replaces another. One whose load must
 * meet something in time never does, because it fails on a busy machine.
 */
export const listedFiles: readonly string[] = filesIn({
  "broken/systems": "sample",
  docs: "commands stability",
  "main/cli": "cli",
  "main/cli/check": "check",
  "main/cli/hunt": "hunt",
  "main/cli/lab": "lab",
  "main/cli/run": "simulate",
  "main/electron": "start",
  "main/kinds/program/cli": "test",
  "main/kinds/store/cli": "cluster snapshot",
  "main/kinds/store/worker": "data-api raft-routes write-path",
  "main/kinds/store/worker/snapshots": "routes",
  "main/kinds/system/lab": "live-lab",
  "main/lab": "contract lab resume",
  "main/lab/joined": "join",
  "main/scenario": "real-run standstill",
  "main/transfer": "added-slides",
  "main/web": "real-lab",
  "main/worker":
    "after-damage durability every-instant host lifecycle node refused-places stopping stores vanishing",
  "main/worker/access": "rights",
  "main/worker/http": "http pipeline",
  "main/worker/old": "folders",
  "main/worker/peers": "strangers",
  "main/worker/tls": "tls",
  packaging: "npm-package",
  "promises/releases": "releases",
  "promises/releases/verdicts": "verdicts",
  "renderer/base": "dialog.browser",
  "renderer/cluster": "zones.browser",
  "renderer/controls": "chosen-node.browser forms.browser lab-bar.browser requests.browser",
  "renderer/guides": "teach-causality.browser",
  "renderer/inspector": "decision.browser",
  "renderer/kinds/store/merkle": "merkle.browser",
  "renderer/kinds/store/raft": "raft.browser",
  "renderer/kinds/store/ring": "ring.browser",
  "renderer/outline": "legibility.browser outline.browser",
  "renderer/requests": "chart.browser",
  "renderer/shell": "frame.browser replication-views.browser",
  "renderer/timeline": "annotations.browser lecture.browser",
  "renderer/timeline/story": "event-clocks.browser keys.browser story.browser",
  "renderer/transfer": "progress.browser",
  "renderer/waiting": "back.browser waiting.browser",
});

/**
 * `lightcone lab`, which `npm start` runs too. It opens the lab in the desktop window where possible, otherwise in the
 * browser. The lab behind both is the same.
 */
import { existsSync } from "node:fs";
import { platform } from "node:os";
import { join, resolve } from "node:path";
import { Command, InvalidArgumentError, Option } from "commander";
import type { CommandName, CommandParams, CommandResults } from "../../../shared/contract/contract.ts";
import { badInput, LabError } from "../../../shared/contract/errors.ts";
import { type ClockStoreKind, type Pace, paces, presets } from "../../../shared/contract/state.ts";
import { storageFlags, type StorageSettings } from "../../../shared/contract/storage.ts";
import { bytesOf } from "../../../shared/contract/tidy.ts";
import { isAlgorithmFile } from "../../../shared/text/code-file.ts";
import { messageOf, plural } from "../../../shared/text/phrases.ts";
import { bytesText } from "../../../shared/text/size.ts";
import { clusterFlags, flagsAgainstJoin, terminalFlag } from "../../electron/flag-names.ts";
import { desktopObstacle, electronBinary, fetchElectron, launchElectron } from "../../electron/locate.ts";
import { drawMsMax, watchWindow, type WindowOutcome } from "../../electron/watch-window.ts";
import { addCredentialFlags, type CredentialFlags } from "../../http/credentials.ts";
import { connect } from "../../client/main.ts";
import { Clusters } from "../../lab/clusters.ts";
import { defaultDataDir } from "../../lab/data-dir.ts";
import { joinParamsOf } from "../../lab/joined/flags.ts";
import { type Lab, openLab } from "../../lab/lab.ts";
import { type CallLab, openFiles } from "../../sessions/open-files.ts";
import { kinds } from "../../../shared/kinds/cores.ts";
import {
  nodeNamesFlagSchema,
  settingsFlagSchema,
  zoneLatencyFlagSchema,
  zonesFlagSchema,
} from "../../../shared/lab/flags.ts";
import { studio } from "../../studio/studio.ts";
import { isClosedToBrowsers } from "../../lab/processes/closed-ports.ts";
import { type ListenAddress, listenAddresses, usualAddress, type WebHost } from "../../web/host.ts";
import { onInterrupts } from "../../worker/interrupts.ts";
import { print, progressBar, StatusLine, tell, tellError } from "../../terminal/print.ts";
import { launchAddress } from "../../web/launch.ts";
import { addressShowing, assertCanAnnounce, hasWindow, runningLab } from "../../web/running.ts";
import { serveLab, usualPort } from "../../web/serve.ts";
import { loadRate } from "../kind-commands.ts";
import { loadModules } from "../../kinds/playing.ts";
import { namesAlgorithm } from "../run/algorithm-names.ts";
import { sessionFileOf } from "../sessions/session-path.ts";
import { agreeToCode, allowCodeOption } from "../run/allow-code.ts";
import { addStorageFlags, kindOption, problemOfStorage, storageNames, storageOf } from "./storage.ts";
import { describeAddresses } from "../../terminal/addresses.ts";
import { typedPath, typedPaths } from "../arguments.ts";
import { parsed, wholeNumber } from "../typed-values.ts";
import { kindCommands } from "../../kinds/commands.ts";
import { outerCodeOf } from "../../lab/cluster-code.ts";
import { clusterConsistencies, parseMergeFile } from "../../kinds/hosts.ts";
import { programsDir } from "../places.ts";
import { shippedScenarios } from "../run/scenario-path.ts";
import { usualNodes } from "../../../shared/lab/kind-lab.ts";

interface LabOptions extends StorageSettings, CredentialFlags {
  /** Undefined unless it was typed, because an algorithm has its own. */
  nodes: number | string[] | undefined;
  clientsAt?: string;
  kind: string;
  settings?: Record<string, unknown>;
  /** Undefined unless it was typed, because only the store takes it. */
  preset: (typeof presets)[number] | undefined;
  consistency: string;
  zones?: string[];
  zoneLatency?: number;
  dataDir: string;
  port?: number;
  listen?: ListenAddress;
  open: boolean;
  host?: "desktop" | "browser";
  merge: Readonly<Record<string, string>>;
  module: readonly string[];
  clockStore: ClockStoreKind;
  resume?: string | true;
  allowCode?: boolean;
  join?: string[];
  pace?: Pace;
  load: number;
}

interface LabFlags extends LabOptions {
  /** Whole paths of the session files to open. */
  readonly files: readonly string[];
  /** Whether the lab begins with a cluster. */
  readonly hasCluster: boolean;
  /** The files of code that a resumed cluster may run. */
  readonly agreed?: readonly string[];
  /** The addresses of --join with their credentials. */
  readonly joined: CommandParams<"cluster.join"> | undefined;
}

/** When earlier labs have left more than this, the start mentions it. */
const worthyBytes = 1_000_000_000;

const closedPort =
  "Browsers refuse to open pages on this port: to see the window, choose another with --port.";

const listensEverywhere =
  "The lab listens on all addresses, without encryption: publish its port only on 127.0.0.1, under the same number.";

const settingsObject = parsed(
  (text) => settingsFlagSchema.safeParse(text).data ?? null,
  'a JSON object, like {"writeBack":false}',
);

const nodeNames = parsed(
  (text) => nodeNamesFlagSchema.safeParse(text).data ?? null,
  "a number, or up to 32 different names like A,B,C",
);

/** Parses one more "name=file"; the path is relative to the current folder. */
function mergeFile(text: string, before: Readonly<Record<string, string>>) {
  const file = parseMergeFile(text);
  if (file === null) throw new InvalidArgumentError("It takes a name and a file, like union=union.js.");
  return { ...before, [file.name]: resolve(typedPath(file.path)) };
}

export function labCommand(version: string): Command {
  const lab = new Command("lab");
  addStorageFlags(addCredentialFlags(lab));
  for (const kind of kindCommands) kind.addLabFlags?.(lab);
  const namesFiles = () => !kindCommands.some((kind) => kind.takesArguments?.(lab));
  return lab
    .argument(
      "[files...]",
      "an algorithm to run, or recordings or run folders to open; opening these starts no cluster, unless --nodes, --kind, --system, --settings, --preset, --consistency, --zones, --resume or --join is given",
      (text, before?: string[]) => [...(before ?? []), namesFiles() ? fileArgument(text) : text],
    )
    .option(
      "--nodes <count>",
      `the number of nodes, or their names like A,B,C (default: ${usualNodes}, or those of the algorithm or system)`,
      (text) => (text.includes(",") ? nodeNames(text) : wholeNumber(1, 32)(text)),
    )
    .addOption(nodeKindOption())
    .option(
      "--settings <json>",
      "settings of a kind other than the store, of an algorithm or of a system",
      settingsObject,
    )
    .addOption(
      new Option(
        "--preset <name>",
        "speed of failure detection: fast (for one machine), as on a LAN, or slow enough to watch",
      )
        .choices(presets)
        .default("lab"),
    )
    .addOption(
      kindOption(
        "--consistency",
        "default consistency of requests; strong requests go through Raft",
        clusterConsistencies,
        "eventual",
      ),
    )
    .option(
      "--zones <names>",
      "availability zones like eu-a,eu-b,eu-c, which get the nodes in turn",
      parsed(
        (text) => zonesFlagSchema.safeParse(text).data ?? null,
        "names of letters, digits, dots, dashes or underscores, like eu-a,eu-b,eu-c",
      ),
    )
    .option(
      "--zone-latency <ms>",
      "one-way latency between nodes of different zones (default: 0)",
      parsed((text) => zoneLatencyFlagSchema.safeParse(text).data ?? null, "0 to 1000 milliseconds, like 2"),
    )
    .option("--data-dir <dir>", "where clusters and recordings are kept", defaultDataDir())
    .addOption(
      new Option(
        "--resume [cluster]",
        "resume the last cluster, or the named one, with its nodes, data and settings; real servers start with empty data directories",
      ).conflicts([
        "nodes",
        "kind",
        "settings",
        "preset",
        "consistency",
        "zones",
        "zoneLatency",
        "clockStore",
        ...storageNames,
      ]),
    )
    .addOption(allowCodeOption("a resumed cluster"))
    .addOption(
      new Option(
        "--join <address>",
        "watch a cluster that is already running, at HOST:PORT of any node; repeat it for port forwards",
      )
        .argParser((text, before?: string[]) => [...(before ?? []), text])
        .conflicts(flagsAgainstJoin.map((name) => new Option(`--${name}`).attributeName())),
    )
    .option(
      "--port <port>",
      `port on which the lab serves its window (default: ${usualPort}, or a free one)`,
      wholeNumber(1, 65_535),
    )
    .addOption(
      new Option(
        "--listen <address>",
        `address on which the lab serves its window; 0.0.0.0 is for a container (default: ${usualAddress})`,
      ).choices(listenAddresses),
    )
    .option(
      "--merge <name=file>",
      'a merge function for key prefixes whose strategy is "custom:<name>"; repeat it for several',
      mergeFile,
      {},
    )
    .option(
      "--module <file>",
      "a module of your own, with tables and reducers; repeat it for more",
      typedPaths,
      [],
    )
    .addOption(
      new Option(
        "--pace <name>",
        `slow motion, where people can follow a message, or real speed (default: ${paceOf({ open: true })}; ${paceOf({ open: false })} with "--no-open")`,
      ).choices(paces),
    )
    .option(
      "--load <number>",
      "operations per second of the background load that starts with the cluster, 0 for none",
      loadRate,
      0,
    )
    .option(
      "--no-open",
      "do not open a browser, or the desktop window unless --host asks for it; also changes the default of --pace",
    )
    .addOption(
      new Option(
        "--host <kind>",
        "where to show the window; the npm package has only the browser (default: desktop where possible)",
      ).choices(["desktop", "browser"]),
    )
    .action(async (named: string[], _options: unknown, command: Command) => {
      const isGiven = (name: string) => command.getOptionValueSource(name) === "cli";
      for (const kind of kindCommands) kind.takeLabFlags?.(command, named);
      const files = namesFiles()
        ? kindCommands.reduce((rest, kind) => kind.takeFiles?.(rest, command) ?? rest, named)
        : [];
      const options = command.opts<LabOptions>();
      const hasCluster = files.length === 0 || [...clusterFlags, "system"].some(isGiven);
      const preset = isGiven("preset") ? options.preset : undefined;
      const flags = { ...options, preset, files, hasCluster, joined: joinParamsOf(options.join, options) };
      const forBrowser = ["port", "listen"].find(isGiven);
      if (flags.host === "desktop" && forBrowser !== undefined) {
        command.error(`error: --${forBrowser} is for the browser: leave it out, or choose --host browser`, {
          exitCode: 2,
        });
      }
      const problem = problemOfStorage(flags) ?? problemOfModules(flags.module);
      if (problem !== null) command.error(`error: ${problem}`, { exitCode: 2 });
      warnOfZoneCount(flags.zones);
      const there = await labThere(flags.dataDir);
      if (there === null)
        await runLab({ ...flags, agreed: await agreedFiles(flags).catch(endRefused) }, version);
      else await showLabThere(there, flags, command);
    });
}

/** A number is a valid name, but it was probably meant like that of `--nodes`. */
function warnOfZoneCount(zones: readonly string[] | undefined): void {
  if (zones?.length !== 1 || !/^\d+$/.test(zones[0]!)) return;
  tell(
    `--zones takes names, so all nodes are in one zone named "${zones[0]}". For several zones, list them, like eu-a,eu-b,eu-c.`,
  );
}

/** A mistake in a module is told once, before any node starts. */
function problemOfModules(files: readonly string[]): string | null {
  try {
    loadModules(files);
    return null;
  } catch (error) {
    return messageOf(error);
  }
}

/** Asks about the code of a cluster that was copied from elsewhere, or whose system file has changed, before it is resumed. */
async function agreedFiles(flags: LabFlags): Promise<readonly string[]> {
  const folder = join(flags.dataDir, "nodes");
  if (flags.resume === undefined || !existsSync(folder)) return [];
  const clusters = new Clusters(folder);
  const resumed = clusters.list().find(({ name }) => flags.resume === true || flags.resume === name);
  if (resumed === undefined) return [];
  const { name, codeFiles = [], program, problem } = resumed;
  await agreeToCode(
    name,
    codeFiles,
    flags,
    codeFiles.filter((file) => file !== program),
  );
  if (problem !== null) return codeFiles;
  const record = clusters.read(name);
  const outer = outerCodeOf(record);
  if (outer === undefined) return codeFiles;
  if (!clusters.allows(record, outer)) await agreeToCode(name, outer.shown, flags, []);
  return [...codeFiles, outer.version];
}

function endRefused(error: unknown): never {
  tellError(error);
  process.exit(2);
}

/** Like `lightcone node`, it takes an algorithm's file beside its choices. */
function nodeKindOption(): Option {
  const names = kinds.map(({ name }) => name);
  const option = kindOption("--kind", "the kind of node to run", names, "store");
  const chosen = option.parseArg!.bind(option);
  return option.argParser((text) => (isAlgorithmFile(text) ? fileArgument(text) : chosen(text, "")));
}

/** The name of a shipped algorithm, or a full path. */
function fileArgument(text: string): string {
  if (!namesAlgorithm(text)) return resolve(sessionFileOf(typedPath(text)));
  return isAlgorithmFile(text) ? resolve(typedPath(text)) : text;
}

/** The address of a lab that is already running on the data directory; null when there is none. */
async function labThere(dataDir: string): Promise<string | null> {
  try {
    const address = runningLab(dataDir);
    (await connect({ address })).close();
    return address;
  } catch (error) {
    if (error instanceof LabError) return null;
    throw error;
  }
}

/**
 * Shows the running lab again, with the files if there are any. Refuses when options were given that would need a
 * new lab.
 */
async function showLabThere(address: string, flags: LabFlags, command: Command): Promise<void> {
  const wanted = command.options
    .filter((option) => command.getOptionValueSource(option.attributeName()) === "cli")
    .filter((option) => !["dataDir", "host", "open"].includes(option.attributeName()));
  if (wanted.length > 0) {
    throw new LabError(
      "wrong_state",
      `A lab is running on ${flags.dataDir}, so ${namesAlgorithm(flags.kind) ? flags.kind : wanted[0]!.long} has no effect: close it first, or choose another folder with --data-dir. It is at ${address}`,
    );
  }
  const there = `The lab is running already, on ${flags.dataDir}.`;
  if (
    hasWindow(flags.dataDir) &&
    wantsWindow(flags) &&
    desktopObstacle() === null &&
    electronBinary() !== null
  ) {
    // It hands the files to the application that runs, and ends without a window of its own.
    const outcome = await runDesktop(flags);
    if (outcome.exitCode === 0 || !needsBrowser(outcome, flags)) return print(there, address);
  }
  const lab = await connect({ address });
  const url = addressShowing(
    address,
    await sessionsOf(flags.files, (...asked) => lab.call(...asked)).finally(() => lab.close()),
  );
  print(there, url);
  if (flags.open && hasDesktop()) await openInBrowser(url);
}

/** Reports each file that cannot be opened. Rejects with LabError when that is true of all. */
async function sessionsOf(files: readonly string[], call: CallLab) {
  const { sessions, problems } = await openFiles(call, files);
  if (problems.length > 0 && sessions.length === 0) throw badInput(problems.join("\n"));
  for (const problem of problems) tell(problem);
  return sessions;
}

const wantsWindow = ({ host, port, listen, open }: LabFlags): boolean =>
  host === "desktop" || (host === undefined && port === undefined && listen === undefined && open);

async function runLab(flags: LabFlags, version: string): Promise<void> {
  if (wantsWindow(flags)) {
    const obstacle = desktopObstacle() ?? (await fetchDesktop());
    if (obstacle === null) {
      if (!needsBrowser(await runDesktop(flags), flags)) return;
    } else if (flags.host === "desktop") throw new LabError("refused", obstacle);
    else print(`${obstacle} The same lab opens in the browser.`);
  }
  await runInBrowser(flags, version);
}

/** Reports how the desktop host has ended. Sets the exit code, unless the browser is to take over. */
function needsBrowser({ exitCode, failure }: WindowOutcome, { host }: LabFlags): boolean {
  if (failure !== null && host !== "desktop") {
    print(`${failure} The same lab opens in the browser. Use --host browser to skip the desktop window.`);
    return true;
  }
  if (failure !== null) tell(failure);
  process.exitCode = failure === null ? exitCode : exitCode || 1;
  return false;
}

/** Returns null when the desktop window can be used now, otherwise a sentence that says why not. */
async function fetchDesktop(): Promise<string | null> {
  const status = new StatusLine();
  const obstacle = await fetchElectron((share) => {
    const bar = progressBar(Math.round(share * 30), 30);
    if (status.isTerminal) status.show(`Fetching Electron, once: ${bar} ${Math.round(share * 100)} %`);
  });
  status.clear();
  return obstacle === null ? null : `${obstacle} Use --host browser to skip the desktop window.`;
}

function runDesktop(flags: LabFlags): Promise<WindowOutcome> {
  const child = launchElectron([
    terminalFlag,
    ...flags.files.map((path) => `--open=${path}`),
    `--data-dir=${flags.dataDir}`,
    ...(flags.join === undefined ? startingFlags(flags) : joiningFlags(flags)),
  ]);
  return watchWindow(child, flags.host === "desktop" ? null : drawMsMax);
}

const joiningFlags = ({ join: addresses = [], tokenFile, tlsCa }: LabFlags): string[] => [
  ...addresses.map((address) => `--join=${address}`),
  ...(tokenFile === undefined ? [] : [`--token-file=${resolve(tokenFile)}`]),
  ...(tlsCa === undefined ? [] : [`--tls-ca=${resolve(tlsCa)}`]),
];

function startingFlags(flags: LabFlags): string[] {
  const cluster = [
    ...(flags.nodes === undefined
      ? []
      : [`--nodes=${typeof flags.nodes === "number" ? flags.nodes : `${flags.nodes.join(",")},`}`]),
    ...(flags.clientsAt === undefined ? [] : [`--clients-at=${flags.clientsAt}`]),
    `--kind=${flags.kind}`,
    ...(flags.settings === undefined ? [] : [`--settings=${JSON.stringify(flags.settings)}`]),
    ...(flags.preset === undefined ? [] : [`--preset=${flags.preset}`]),
    `--consistency=${flags.consistency}`,
    ...(flags.zones === undefined ? [] : [`--zones=${flags.zones.join(",")}`]),
    ...(flags.zoneLatency === undefined ? [] : [`--zone-latency=${flags.zoneLatency}`]),
  ];
  return [
    ...(flags.hasCluster ? cluster : []),
    `--pace=${paceOf(flags)}`,
    `--load=${flags.load}`,
    ...Object.entries(flags.merge).map(([name, path]) => `--merge=${name}=${path}`),
    ...flags.module.map((path) => `--module=${resolve(path)}`),
    `--clock-store=${flags.clockStore}`,
    ...storageFlags(storageOf(flags)),
    ...(flags.agreed ?? []).map((file) => `--allow-file=${file}`),
    ...(flags.resume === undefined ? [] : [`--resume=${flags.resume === true ? "" : flags.resume}`]),
  ];
}

/** With --no-open, a program probably uses the lab, and it should not have to wait for slow motion. */
const paceOf = ({ pace, open }: Pick<LabFlags, "pace" | "open">): Pace => pace ?? (open ? "slow" : "real");

async function runInBrowser(flags: LabFlags, version: string): Promise<void> {
  assertCanAnnounce(flags.dataDir);
  const workerEntry = join(programsDir, "worker.js");
  const lab = openLab({
    dataDir: flags.dataDir,
    nodes: flags.nodes,
    kind: flags.kind,
    settings: flags.settings,
    preset: flags.preset,
    clientsAt: flags.clientsAt,
    consistency: flags.consistency,
    zones: flags.zones,
    zoneLatencyMs: flags.zoneLatency,
    autoCleanup: true,
    pace: paceOf(flags),
    opsPerSecond: flags.load,
    merges: flags.merge,
    modules: flags.module.map((path) => resolve(path)),
    clockStore: flags.clockStore,
    storage: storageOf(flags),
    ...(flags.resume !== undefined && { resume: flags.resume }),
    allowCode: flags.agreed,
    join: flags.joined,
    workerEntry,
    version,
    studio: studio({
      scenarios: shippedScenarios,
      workerEntry,
      huntWorkerEntry: join(programsDir, "hunt-worker.js"),
      version,
    }),
  });
  lab.on("notice", ({ level, text }) => level !== "info" && tell(text));
  let server: WebHost | null = null;
  let ending: Promise<never> | null = null;
  const end = (code: number): Promise<never> => (ending ??= endLab(lab, server, code));
  onInterrupts(
    ["SIGINT", "SIGTERM", "SIGHUP"],
    () => void end(0),
    () => process.exit(1),
  );
  process.on("uncaughtException", (error) => {
    tell(`The lab failed and closes its cluster: ${error.stack ?? error.message}`);
    void end(1);
  });

  try {
    const sessions = await sessionsOf(flags.files, (...asked) => lab.dispatch(...asked));
    for (const kind of kindCommands) kind.beforeStart?.(flags.kind);
    const opensBrowser = flags.open && hasDesktop();
    const begun = flags.hasCluster ? lab.begin() : Promise.resolve();
    // The page loads while the nodes start. A cluster that is refused before that opens no browser.
    await (opensBrowser ? Promise.race([begun, untilNodesListed(lab)]) : begun);
    if (ending !== null) return;
    const rendererDir = join(programsDir, "..", "renderer");
    const { dataDir, port, listen } = flags;
    server = await serveLab({ lab, host: "browser", dataDir, rendererDir, port, listen });
    const url = addressShowing(server.url, sessions);
    if (opensBrowser) void openInBrowser(url);
    // Scripts take the address as the sign that the nodes serve.
    await begun;
    if (ending !== null) return;
    print(
      `${await describeCluster(lab)} Recordings are kept in ${join(flags.dataDir, "sessions")}. Ctrl+C ends the lab.`,
      ...describeAddresses(await ask(lab, "lab.state")),
      ...(await describeDiskUse(lab)),
      ...(isClosedToBrowsers(flags.port) ? [closedPort] : []),
      ...(listen === "0.0.0.0" ? [listensEverywhere] : []),
      url,
    );
  } catch (error) {
    tellError(error);
    await end(1);
  }
}

function untilNodesListed(lab: Lab): Promise<void> {
  return new Promise((resolve) => {
    const stop = lab.on("state", ({ nodes }) => {
      if (nodes.length === 0) return;
      stop();
      resolve();
    });
  });
}

const ask = <Name extends CommandName>(lab: Lab, name: Name) =>
  lab.dispatch(name, {}) as Promise<CommandResults[Name]>;

/** The number of running nodes, and why the others do not run. */
async function describeCluster(lab: Lab): Promise<string> {
  const { nodes, joined, program, system } = await ask(lab, "lab.state");
  if (nodes.length === 0) return "No cluster is running: the window can start one.";
  const failures = nodes.filter((node) => node.status !== "running");
  const count = nodes.length - failures.length;
  if (joined !== undefined)
    return `The lab has joined ${count} of ${plural(nodes.length, "node")}, and leaves them running when it ends.`;
  const running = `${count} ${count === 1 ? "node is" : "nodes are"} running.`;
  // The nodes of a program or a system fail alike, and the notices have told how.
  if ((program ?? system) !== undefined && failures.length > 0)
    return `${running} Correct the ${program ? "program" : "system file"}, and press "Start again" in the window.`;
  return [
    running,
    ...failures.map(({ id, status, error }) => `${id} is not: ${error ?? `it is ${status}.`}`),
  ].join(" ");
}

/** The space that earlier labs take, if it is worth a line. */
async function describeDiskUse(lab: Lab): Promise<string[]> {
  const { clusters } = await ask(lab, "cluster.list");
  const { sessions } = await ask(lab, "session.list");
  const bytes = bytesOf(clusters) + bytesOf(sessions);
  if (bytes < worthyBytes) return [];
  return [`Clusters and recordings take ${bytesText(bytes)}: "lightcone tidy" deletes old ones.`];
}

/** The only way to end the lab. Errors are reported, and the process ends all the same. */
async function endLab(lab: Lab, server: WebHost | null, code: number): Promise<never> {
  try {
    await Promise.all([server?.close(), lab.close()]);
  } catch (error) {
    tell(`The lab did not close cleanly: ${messageOf(error)}`);
    process.exit(1);
  }
  process.exit(code);
}

const hasDesktop = () =>
  platform() === "darwin" ||
  platform() === "win32" ||
  Boolean(process.env["DISPLAY"]) ||
  Boolean(process.env["WAYLAND_DISPLAY"]);

const tellNoBrowser = () => tell("No browser could be opened: open the lab's address by hand.");

/** If no browser can be opened, this is reported and nothing else changes: the address is on the terminal. */
async function openInBrowser(url: string): Promise<void> {
  try {
    const { default: open } = await import("open");
    const child = await open(launchAddress(url));
    child.on("exit", (code) => code !== 0 && tellNoBrowser());
  } catch {
    tellNoBrowser();
  }
}

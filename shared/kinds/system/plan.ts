/** The plan of one node: the files and commands of a system file that apply to it, with all placeholders filled in. */
import { badInput, type LabError } from "../../contract/errors.ts";
import { listed } from "../../text/listed.ts";
import { loginVariablesOf } from "./cluster-password.ts";
import { filled, type Meaning, meaningOf } from "./placeholders.ts";
import { portsToldTo } from "./process-roles.ts";
import type { Placed, System, SystemCommand, SystemSettings } from "../../node/system-file.ts";
import { readSetting } from "./settings.ts";
import type { PortTable } from "./types.ts";

export interface PlanSetup {
  readonly node: string;
  /** The nodes of this file, without those of the systems that it includes. */
  readonly nodes: readonly string[];
  /** Of all nodes. */
  readonly ports: PortTable;
  /** The node's folder: `{dir}`. */
  readonly folder: string;
  /** The folder of the system file: `{here}`. */
  readonly home: string;
  /** The program that runs JavaScript: `{lightcone.node}`. */
  readonly runtime: string;
  /** As `settingsOf` returns them. */
  readonly settings: SystemSettings;
  /** The cluster's: `{password}`. A plan that starts nothing keeps the placeholder. */
  readonly password?: string;
}

export interface PlannedCommand {
  /** The program is a name to look for, or a full path. */
  readonly run: readonly string[];
  /** Added to the lab's own environment. */
  readonly env: Readonly<Record<string, string>>;
  /** A full path. */
  readonly cwd: string;
}

export interface PlannedSetup extends PlannedCommand {
  readonly stdin?: string;
  /** The other nodes that must listen first. */
  readonly needs: readonly string[];
  /** It runs once in the life of the cluster. */
  readonly once?: true;
}

export interface PlannedProcess extends PlannedCommand {
  readonly name: string;
  /** The processes of this node that must listen first. They come earlier in the plan. */
  readonly after: readonly string[];
  /** The names of the TCP ports that it opens. */
  readonly listens: readonly string[];
  /** The signal that ends it gracefully, unless that is SIGTERM. */
  readonly stop?: NonNullable<System["processes"][string]["stop"]>;
  /** It is started again when it ends by itself. */
  readonly restart?: true;
}

export interface PlannedCheck extends PlannedCommand {
  /** A regular expression for stdout, with the flags "mu". */
  readonly prints?: string;
}

export interface PlannedFile {
  /** Counted from the node's folder, and inside it. Its folders may not exist yet. */
  readonly path: string;
  readonly text: string;
}

/** In the order in which it happens. */
export interface NodePlan {
  readonly filesBefore: readonly PlannedFile[];
  readonly setup: readonly PlannedSetup[];
  readonly files: readonly PlannedFile[];
  readonly processes: readonly PlannedProcess[];
  /** At the first start, when the processes listen, each is repeated until it succeeds. */
  readonly ready: readonly PlannedCheck[];
}

/** Throws LabError when the file does not fit these nodes or settings. */
export function planOf(system: System, setup: PlanSetup): NodePlan {
  const planner = new Planner(system, setup);
  const steps = system.setup.filter(({ once }) => once !== true || setup.node === setup.nodes[0]);
  return {
    filesBefore: planner.files(true),
    setup: planner.own(steps).map((step) => ({
      ...planner.command(step),
      ...(step.stdin !== undefined && { stdin: planner.text(step.stdin) }),
      ...(step.once === true && { once: true as const }),
      needs: step.needs.map((name) => planner.node(name)).filter((node) => node !== setup.node),
    })),
    files: planner.files(false),
    processes: planner.processes(),
    ready: planner.own(system.ready).map((check) => ({
      ...planner.command(check),
      ...(check.prints !== undefined && { prints: planner.text(check.prints) }),
    })),
  };
}

/** A text of the system file with the placeholders of one node. */
export const textFor = (system: System, setup: PlanSetup, text: string): string =>
  new Planner(system, setup).text(text);

const isFullPath = (path: string) => /^([/\\]|[A-Za-z]:)/u.test(path);

/** The path of a file, counted from the node's folder. Null when it is not inside. */
export function pathInside(path: string): string | null {
  const parts = path.split(/[/\\]/u).filter((part) => part !== "" && part !== ".");
  return isFullPath(path) || parts.length === 0 || parts.includes("..") ? null : parts.join("/");
}

export const withoutDir = (path: string): string => path.replace(/^\{dir\}[/\\]/u, "");

class Planner {
  readonly #system: System;
  readonly #setup: Required<PlanSetup>;

  constructor(system: System, setup: PlanSetup) {
    this.#system = system;
    this.#setup = { password: "{password}", ...setup };
  }

  /** The node that a name in the file stands for. */
  node(name: string): string {
    const { nodes } = this.#setup;
    if (name === "first") return nodes[0]!;
    if (nodes.includes(name)) return name;
    throw this.#refusal(
      `names the node ${name}, and the nodes are ${listed(nodes)}: keep a node of that name`,
    );
  }

  /** The parts that a node has. */
  own<Part extends Placed>(parts: readonly Part[], node = this.#setup.node): Part[] {
    const isAmong = (names: readonly string[]) => names.map((name) => this.node(name)).includes(node);
    return parts.filter(
      ({ only, except = [], if: wanted = {} }) =>
        (only === undefined || isAmong(only)) &&
        !isAmong(except) &&
        Object.entries(wanted).every(([name, values]) =>
          [values].flat().some((value) => this.#is(name, value)),
        ),
    );
  }

  #is(name: string, value: unknown): boolean {
    const read = readSetting(this.#system.settings[name]!, value);
    return "value" in read && read.value === this.#setup.settings[name];
  }

  /** `node` is the one that placeholders such as `{node}` are about. */
  text(text: string, node = this.#setup.node): string {
    return filled(text, (name) => this.#value(meaningOf(this.#system, name)!, node));
  }

  #value(meaning: Meaning, about: string): string {
    const { nodes, ports, settings, folder, home, runtime, password } = this.#setup;
    if (meaning.kind === "included") {
      const part = this.#system.included![meaning.name]!;
      const inner = new Planner(part.system, { ...this.#setup, nodes: part.nodes, node: part.nodes[0]! });
      return inner.#value(meaning.inner, about);
    }
    // A text that is repeated for the nodes of one part leaves the placeholders of the other parts as they are.
    const usual = nodes.includes(about) ? about : this.#setup.node;
    const node = meaning.of === undefined ? usual : this.node(meaning.of);
    if (meaning.kind === "port") {
      const number = ports[node]![meaning.name]![meaning.side];
      return meaning.isNumber ? String(number) : `127.0.0.1:${number}`;
    }
    if (meaning.kind !== "plain")
      return meaning.kind === "list" ? this.#list(meaning.name) : String(settings[meaning.name]);
    const values = {
      node,
      index: nodes.indexOf(node) + 1,
      count: nodes.length,
      majority: Math.floor(nodes.length / 2) + 1,
      dir: folder,
      here: home,
      password,
      "lightcone.node": runtime,
    };
    return String(values[meaning.name]);
  }

  #list(name: string): string {
    const list = this.#system.lists[name]!;
    const { each, self = each, join, others, of = others ? "others" : "all" } = list;
    return this.#nodes(of)
      .filter((node) => this.own([list], node).length > 0)
      .map((node) => this.text(node === this.#setup.node ? self : each, node))
      .join(join);
  }

  /** `which` is "all", "others", or the name of an included system. */
  #nodes(which: string): readonly string[] {
    const { nodes, node: self } = this.#setup;
    if (which === "all") return nodes;
    return which === "others" ? nodes.filter((node) => node !== self) : this.#system.included![which]!.nodes;
  }

  command({ run, env, cwd }: SystemCommand): PlannedCommand {
    const { node: self, folder, home, runtime, password } = this.#setup;
    const [program = "", ...args] = run.flatMap((item) => {
      if (typeof item === "string") return this.text(item);
      if (this.own([item]).length === 0) return [];
      const nodes = item.for === undefined ? [self] : this.#nodes(item.for);
      return nodes.flatMap((node) => item.args.map((word) => this.text(word, node)));
    });
    const variables = Object.entries(env).map(([name, value]) => [name, this.text(value)] as const);
    // In the desktop app the runtime is Electron, which would otherwise open a window.
    const asNode = [program, ...args].includes(runtime) && { ELECTRON_RUN_AS_NODE: "1" };
    return {
      run: [/[/\\]/u.test(program) ? fullPath(program, home) : program, ...args],
      env: { ...asNode, ...loginVariablesOf(this.#system, password), ...Object.fromEntries(variables) },
      cwd: cwd === undefined ? folder : fullPath(this.text(cwd), folder),
    };
  }

  files(areBeforeSetup: boolean): PlannedFile[] {
    const texts = new Map<string, string>();
    for (const file of this.own(this.#system.files)) {
      if (file["before-setup"] !== areBeforeSetup) continue;
      const written = this.text(withoutDir(file.path));
      const path = pathInside(written);
      if (path === null)
        throw this.#refusal(`would write ${written}: choose a path inside the node's data directory`);
      // A part begins on a line of its own.
      texts.set(path, (texts.get(path) ?? "").replace(/[^\n]$/u, "$&\n") + this.text(file.text));
    }
    return [...texts].map(([path, text]) => ({ path, text }));
  }

  processes(): PlannedProcess[] {
    const { processes, ports } = this.#system;
    const own = this.own(Object.entries(processes).map(([name, process]) => ({ ...process, name })));
    if (own.length === 0)
      throw this.#refusal(`has no process for ${this.#setup.node}: look at "only", "except" and "if"`);
    const planned = new Map<string, PlannedProcess>();
    const add = (process: (typeof own)[number]): void => {
      if (planned.has(process.name)) return;
      const before = own.filter(({ name }) => process.after.includes(name));
      before.forEach(add);
      const listens = process.listens ?? (own.length === 1 ? portsToldTo(this.#system, process.name) : []);
      planned.set(process.name, {
        name: process.name,
        ...this.command(process),
        after: before.map(({ name }) => name),
        listens: listens.filter((port) => ports[port]!["between-nodes"] !== "udp"),
        ...(process.stop !== undefined && { stop: process.stop }),
        ...(process.restart === true && { restart: true as const }),
      });
    };
    own.forEach(add);
    return [...planned.values()];
  }

  #refusal(clause: string): LabError {
    return badInput(`The system file of ${this.#system.name} ${clause}.`);
  }
}

const fullPath = (path: string, from: string) =>
  isFullPath(path) ? path : `${from}/${path.replace(/^\.[/\\]/u, "")}`;

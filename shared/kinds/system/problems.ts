/** Finds the mistakes in a system file that has the right shape: unknown names, cycles, shell syntax. */
import { isNodeId } from "../../ids.ts";
import { listed } from "../../text/listed.ts";
import { messageOf } from "../../text/phrases.ts";
import type { Path, Problem } from "../../text/settings/problem.ts";
import { commandsIn, type Found, inMap, placedIn, textsIn, wordsIn } from "./parts.ts";
import { adviceOn, among, filled, meaningOf, placeholdersIn, plainNames } from "./placeholders.ts";
import { pathInside, withoutDir } from "./plan.ts";
import type { System, SystemCommand } from "../../node/system-file.ts";
import { readSetting } from "./settings.ts";

export interface SystemProblem extends Problem {
  /** The part of a text that is wrong. It finds the line in a text of several lines. */
  readonly excerpt?: string;
}
type Problems = Generator<SystemProblem>;

export const problemsOf = (system: System): SystemProblem[] =>
  [
    names,
    settings,
    references,
    repetitions,
    placeholders,
    commands,
    passwords,
    files,
    ports,
    expressions,
    cycles,
  ].flatMap((find) => [...find(system)]);

export const reservedNames: ReadonlySet<string> = new Set(["first", "settings", "lightcone"]);

function* names(system: System): Problems {
  for (const [index, node] of system.nodes.entries()) {
    const path = ["nodes", index];
    if (reservedNames.has(node) || !isNodeId(node))
      yield { path, message: `"${node}" cannot be the name of a node: choose another` };
    if (system.nodes.indexOf(node) < index)
      yield { path, message: `the node ${node} is listed twice: keep one` };
  }
  for (const port of Object.keys(system.ports)) {
    if (reservedNames.has(port))
      yield {
        path: ["ports", port],
        message: `"${port}" has another meaning in placeholders: rename the port`,
      };
  }
  for (const list of plainNames.filter((name) => Object.hasOwn(system.lists, name)))
    yield { path: ["lists", list], message: `{${list}} is a placeholder already: rename the list` };
  if (Object.keys(system.processes).length === 0)
    yield {
      path: ["processes"],
      message: '"processes" is empty: add one, such as server: { run: [my-server] }',
    };
  if (system.operations.length > 0 && system.driver === undefined)
    yield {
      path: ["operations"],
      message: '"operations" need a driver: add one, such as driver: ./driver.mjs',
    };
  for (const field of ["timeout", "ready-within"] as const)
    if (system[field] === 0) yield { path: [field], message: `"${field}" must be longer than 0, such as 5s` };
}

function* settings(system: System): Problems {
  for (const [path, setting] of inMap(["settings"], system.settings)) {
    const read = readSetting(setting, setting.default);
    if ("problem" in read)
      yield { path: [...path, "default"], message: `the default of "${path[1]}" ${read.problem}` };
  }
  const known = Object.keys(system.settings);
  for (const [at, part] of placedIn(system)) {
    for (const [name, values] of Object.entries(part.if ?? {})) {
      const path = [...at, "if", name];
      yield* unknown([name], known, "setting", () => path);
      for (const value of known.includes(name) ? [values].flat() : []) {
        const read = readSetting(system.settings[name]!, value);
        if ("problem" in read) yield { path, message: `the setting "${name}" ${read.problem}` };
      }
    }
  }
}

function* unknown(
  written: readonly string[] | undefined,
  known: readonly string[],
  what: "node" | "port" | "process" | "setting",
  pathOf: (index: number) => Path,
): Problems {
  for (const [index, name] of (written ?? []).entries()) {
    if (known.includes(name)) continue;
    const advice = among(name, known, what === "process" ? "processes" : `${what}s`);
    yield { path: pathOf(index), message: `there is no ${what} "${name}"${advice}` };
  }
}

function* references(system: System): Problems {
  const nodes = ["first", ...system.nodes];
  for (const [path, part] of placedIn(system))
    for (const field of ["only", "except"] as const)
      yield* unknown(part[field], nodes, "node", (index) => [...path, field, index]);
  for (const [step, { needs }] of system.setup.entries())
    yield* unknown(needs, nodes, "node", (index) => ["setup", step, "needs", index]);
  for (const [path, { after, listens }] of inMap(["processes"], system.processes)) {
    yield* unknown(after, Object.keys(system.processes), "process", (index) => [...path, "after", index]);
    yield* unknown(listens, Object.keys(system.ports), "port", (index) => [...path, "listens", index]);
  }
}

/** `for`, `of` and `once` say for which nodes something counts, so they must fit the other fields that do. */
function* repetitions(system: System): Problems {
  const parts = Object.keys(system.include ?? {});
  for (const [at, { run }] of commandsIn(system))
    for (const [index, item] of run.entries()) {
      const known = ["all", "others", ...parts];
      if (typeof item !== "string" && item.for !== undefined && !known.includes(item.for))
        yield {
          path: [...at, "run", index, "for"],
          message: `"for" must be ${listed(known, "or")}, not "${item.for}"`,
        };
    }
  for (const [path, { of, only, except, self, others }] of inMap(["lists"], system.lists)) {
    if (of === undefined) continue;
    if (!parts.includes(of))
      yield {
        path: [...path, "of"],
        message: `there is no included system "${of}"${among(of, parts, "include")}`,
      };
    if (others || (only ?? except ?? self) !== undefined)
      yield {
        path,
        message: `a list with "of" has all nodes of "${of}": leave out "only", "except", "self" and "others"`,
      };
  }
  for (const [index, { once, only, except }] of system.setup.entries())
    if (once === true && (only ?? except) !== undefined)
      yield {
        path: ["setup", index, "once"],
        message: 'a command with "once" always runs on the first node: leave out "only" and "except"',
      };
}

function* placeholders(system: System): Problems {
  for (const [path, text] of [...textsIn(system), ...clientOf(system)]) {
    for (const name of placeholdersIn(text)) {
      const [meaning, excerpt] = [meaningOf(system, name), `{${name}}`];
      if (meaning === null)
        yield { path, excerpt, message: `${excerpt} is not a placeholder${adviceOn(system, name)}` };
      else if (meaning.kind === "list" && path[0] === "lists")
        yield { path, excerpt, message: `a list cannot use the list ${excerpt}: write its text here` };
    }
    for (const [excerpt, name] of text.matchAll(/\$\{([\w.-]+)\}/gu)) {
      if (meaningOf(system, name!) !== null)
        yield { path, excerpt, message: `a placeholder has no $: write {${name}} instead of ${excerpt}` };
    }
  }
}

const clientOf = ({ login }: System): Found<string>[] => (login ? [[["login", "client"], login.client]] : []);

function* passwords(system: System): Problems {
  const isPassword = (name: string): boolean => {
    const meaning = meaningOf(system, name);
    const own = meaning?.kind === "included" ? meaning.inner : meaning;
    return own?.kind === "plain" && own.name === "password";
  };
  const hasPassword = (name: string): boolean => {
    if (meaningOf(system, name)?.kind !== "list") return isPassword(name);
    const { each, self = "" } = system.lists[name]!;
    return placeholdersIn(`${each} ${self}`).some(isPassword);
  };
  for (const [path, word] of [...commandsIn(system).flatMap(wordsIn), ...clientOf(system)])
    for (const name of placeholdersIn(word).filter(hasPassword))
      yield {
        path,
        message: `{${name}} would show the password to other users in the process list: pass it under "env", or in one of the "files"`,
      };
}

const shells = /(^|[/\\])(sh|bash|dash|zsh|ksh|cmd|pwsh|powershell)(\.exe)?$/u;
const operators = /^(\|\|?|&&?|[12&]?>>?|<|2>&1|[12]?>>?\s*[/{].*)$/u;
const expansions = /^~([/]|$)|\$(HOME|PWD|USER|PATH)\b|^\$\(|^\$\{\w+\}/u;

function* commands(system: System): Problems {
  for (const found of commandsIn(system)) {
    yield* program(found);
    const words = wordsIn(found);
    if (words.some(([, word]) => shells.test(word))) continue;
    for (const [index, [path, word]] of words.entries()) {
      // After a flag it may be that flag's value, as in pg_ctl -o "-p 5432".
      const [, flag, value] = /^(--?[A-Za-z][\w-]*) +(\S+)$/u.exec(word) ?? [];
      if (flag !== undefined && !/^-[\w-]+$/u.test(words[index - 1]?.[1] ?? ""))
        yield { path, message: `"${word}" would be one argument: write "${flag}", "${value!}"` };
      const fix = operators.test(word)
        ? 'leave it out, because the lab captures the output and manages the process, or run [sh, -c, "…"]'
        : expansions.test(word) && 'write the full path, use {dir} or {here}, or run [sh, -c, "…"]';
      if (fix) yield { path, message: `"${word}" is shell syntax, and no shell reads this command: ${fix}` };
    }
  }
}

function* program([at, { run, env }]: Found<SystemCommand>): Problems {
  const [path, word] = [[...at, "run", 0], run[0]];
  if (typeof word !== "string" || word === "") yield { path, message: '"run" must begin with the program' };
  else if (/^\w+=/u.test(word))
    yield {
      path,
      message: `"${word}" is not a program: set variables under "env", as in env: { NAME: value }`,
    };
  else if (word === "cd")
    yield { path, message: '"cd" is not a program: name the working directory under "cwd"' };
  else if (/^[^/\\]*\s|\s-/u.test(word))
    yield { path, message: `the program and its arguments need commas between them: write ${asList(word)}` };
  for (const name of Object.keys(env).filter((each) => !/^[^=\s]+$/u.test(each)))
    yield {
      path: [...at, "env", name],
      message: `"${name}" cannot be the name of a variable: write NAME: value`,
    };
}

/** The beginning of a command line, as a list in YAML. */
export function asList(line: string): string {
  const words = (line.match(/"[^"]*"|'[^']*'|\S+/gu) ?? []).map((word) =>
    /^(["'].*|[\w./=-]+)$/u.test(word) ? word : JSON.stringify(word),
  );
  return `[${[...words.slice(0, 5), ...(words.length > 5 ? ["…"] : [])].join(", ")}]`;
}

function* files(system: System): Problems {
  for (const [index, file] of system.files.entries()) {
    const path = ["files", index, "path"];
    const inside = withoutDir(file.path);
    if (pathInside(inside) === null || /\{(dir|here)\}/u.test(inside))
      yield {
        path,
        message: `"${file.path}" is not inside the node's data directory: write a path such as server.conf`,
      };
    const same = system.files.find((other) => withoutDir(other.path) === inside)!;
    if (same["before-setup"] !== file["before-setup"])
      yield { path, message: `only some parts of ${inside} have "before-setup": give it to all of them` };
  }
}

/** A server that is never told its port would open its usual one, and the lab would wait in vain. */
function* ports(system: System): Problems {
  const used = textsIn(system).flatMap(([, text]) =>
    placeholdersIn(text).map((name) => meaningOf(system, name)),
  );
  if (used.includes(null)) return;
  for (const [name, port] of Object.entries(system.ports)) {
    const [path, isBetween] = [["ports", name], port["between-nodes"] !== undefined];
    const isTold = used.some(
      (meaning) =>
        meaning?.kind === "port" && meaning.name === name && (meaning.side === "listen" || !isBetween),
    );
    if (port.follows !== undefined) yield* follower(system, name);
    else if (!isTold)
      yield {
        path,
        message: `no command or file passes the port "${name}" to the server: put {${name}.listen} or {${name}.listen.port} into a command or a file`,
      };
    for (const field of isBetween ? [] : (["decode", "heartbeats"] as const))
      if (port[field] !== undefined)
        yield {
          path: [...path, field],
          message: `"${field}" is for a port between nodes: add between-nodes: tcp`,
        };
  }
}

function* follower({ ports: all }: System, name: string): Problems {
  const [path, { follows, "between-nodes": between }] = [["ports", name, "follows"], all[name]!];
  const { port, by } = follows!;
  if (!Object.hasOwn(all, port)) return yield* unknown([port], Object.keys(all), "port", () => path);
  if (all[port]!.follows !== undefined)
    yield {
      path,
      message: `"${port}" follows a port itself: name a port that a command or file passes to the server`,
    };
  if ((between === undefined) !== (all[port]!["between-nodes"] === undefined))
    yield { path, message: `only one of "${name}" and "${port}" has "between-nodes": give it to both` };
  const twin = Object.keys(all).find(
    (each) => all[each]!.follows?.port === port && all[each]!.follows.by === by,
  );
  if (twin !== name) yield { path, message: `"${name}" and "${twin!}" would be the same port: keep one` };
}

function* expressions(system: System): Problems {
  const all: Found<string | undefined>[] = [
    [["log", "show"], system.log.show],
    ...inMap(["ports"], system.ports).map(
      ([path, port]) => [[...path, "heartbeats"], port.heartbeats] as const,
    ),
    ...system.ready.map(
      ({ prints }, index) => [["ready", index, "prints"], prints && filled(prints, () => "1")] as const,
    ),
  ];
  for (const [path, source] of all) {
    try {
      RegExp(source ?? "", "u");
    } catch (error) {
      const why = messageOf(error).split(": ").at(-1)!.toLowerCase();
      const fix = "write it as in JavaScript, with \\ only before a special character such as ( [ { or .";
      yield { path, message: `"${path.at(-1)}" is not a regular expression (${why}): ${fix}` };
    }
  }
}

function* cycles(system: System): Problems {
  const { processes, nodes, setup } = system;
  const ofProcesses = cycleIn(Object.keys(processes), (name) => processes[name]?.after ?? []);
  if (ofProcesses !== null)
    yield {
      path: ["processes", ofProcesses[0]!, "after"],
      message: `the processes have a circular dependency (${ofProcesses.join(" after ")}): remove one "after"`,
    };
  const named = (list: readonly string[]) => list.map((name) => (name === "first" ? nodes[0]! : name));
  const stepsOf = (node: string) =>
    setup.filter(
      ({ only, except, once }) =>
        named(once === true ? ["first"] : (only ?? nodes)).includes(node) &&
        !named(except ?? []).includes(node),
    );
  const needsOf = (node: string) => stepsOf(node).flatMap(({ needs }) => named(needs));
  const ofNodes = cycleIn(nodes, needsOf);
  if (ofNodes === null) return;
  const step = stepsOf(ofNodes[0]!).find(({ needs }) => named(needs).includes(ofNodes[1]!))!;
  yield {
    path: ["setup", setup.indexOf(step), "needs"],
    message: `a node listens only after its set-up, so the set-up would wait forever (${ofNodes.join(" needs ")}): add except: [${step.needs.join(", ")}], or move the command to "ready"`,
  };
}

/** A way from a name back to itself, with that name at both ends. */
function cycleIn(all: readonly string[], next: (name: string) => readonly string[]): string[] | null {
  const done = new Set<string>();
  const from = (list: readonly string[], way: readonly string[]): string[] | null => {
    for (const name of list) {
      if (way.includes(name)) return [...way.slice(way.indexOf(name)), name];
      const found = done.has(name) ? null : from(next(name), [...way, name]);
      if (found !== null) return found;
      done.add(name);
    }
    return null;
  };
  return from(all, []);
}

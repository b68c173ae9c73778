/** Checks the default export of an algorithm's file. Nothing has checked its types. */
import { isNodeId } from "../../ids.ts";
import { isFields } from "../../text/json.ts";
import { listed } from "../../text/listed.ts";
import { suggestion } from "../../text/names.ts";
import { messageOf } from "../../text/phrases.ts";
import type { Problem } from "../../text/settings/problem.ts";
import { labLane } from "../../events/event.ts";
import type { ActionInput, Algorithm, Handlers } from "./define.ts";
import { frozenFields, frozenJson } from "./json.ts";

type Path = Problem["path"];
type Check = (value: unknown, path: Path, whole: Algorithm) => Problem[];

const wrong = (path: Path, words: string): Problem[] => [{ path, message: `"${path.join(".")}" ${words}` }];

const must =
  (be: string, holds: (value: unknown) => boolean): Check =>
  (value, path) =>
    holds(value) ? [] : wrong(path, `must be ${be}`);

const both =
  (first: Check, second: Check): Check =>
  (...given) => {
    const problems = first(...given);
    return problems.length > 0 ? problems : second(...given);
  };

const text = must("a text", (value) => typeof value === "string" && value.length <= 1_000);
const whole = (min: number, max: number): Check =>
  must(
    `a whole number from ${min} to ${max}`,
    (n) => Number.isInteger(n) && Number(n) >= min && Number(n) <= max,
  );
const fn = (example: string): Check =>
  must(`a function, such as ${example}`, (value) => typeof value === "function");
const handler = fn("({ state, send }) => { … }");

const json =
  (copy: (value: unknown, name: string) => unknown): Check =>
  (value, path) => {
    try {
      copy(value, path.join("."));
      return [];
    } catch (error) {
      return [{ path, message: messageOf(error) }];
    }
  };

const listOf = (be: string, item: Check, lengthMin = 1): Check =>
  both(
    must(be, (value) => Array.isArray(value) && value.length >= lengthMin && value.length <= 1_000),
    (value, path, all) => Array.from(value as unknown[]).flatMap((one, at) => item(one, [...path, at], all)),
  );

/** An object with any names. `name` checks them. */
const named = (item: Check, name: Check = () => []): Check =>
  both(must("an object, in { }", isFields), (value, path, all) =>
    Object.entries(value as object).flatMap(([key, one]) => [
      ...name(key, [...path, key], all),
      ...item(one, [...path, key], all),
    ]),
  );

const oneOf =
  (what: string, namesIn: (whole: Algorithm) => readonly string[]): Check =>
  (name, path, all) => {
    const names = namesIn(all);
    if (names.includes(name as string)) return [];
    const choice = suggestion(String(name), names) || `: the choices are ${listed(names)}`;
    const where = path.length > 1 ? ` for "${path.slice(0, -1).join(".")}"` : "";
    return [{ path, message: `There is no ${what} "${String(name)}"${where}${choice}` }];
  };

/** An object with these fields, in whose order they are checked. A field that is undefined is absent. */
const fields = (checks: Readonly<Record<string, Check>>): Check =>
  both(
    named(
      () => [],
      oneOf("field", () => Object.keys(checks)),
    ),
    (value, path, all) => {
      for (const [name, check] of Object.entries(checks)) {
        const field = (value as Record<string, unknown>)[name];
        const problems = field === undefined ? [] : check(field, [...path, name], all);
        if (problems.length > 0) return problems;
      }
      return [];
    },
  );

const nodeName: Check = (name, path, { nodes }) => {
  const refuse = (why: string) => [
    { path, message: `A node cannot be named ${JSON.stringify(name)}: ${why}` },
  ];
  if (typeof name !== "string") return refuse('write a string, such as "A"');
  if (!isNodeId(name)) return refuse("use 1 to 63 letters, digits, dots, dashes or underscores");
  if (name === labLane) return refuse("the lab's own lane has this name");
  const isFirst = nodes.findIndex((node) => node.toLowerCase() === name.toLowerCase()) === path.at(-1);
  return isFirst ? [] : refuse("another node has this name");
};

const messagePattern = /^[A-Z][A-Z0-9_-]{0,62}$/;

const messageType: Check = (type, path) => {
  if (messagePattern.test(type as string)) return [];
  const capitals = String(type).toUpperCase();
  const example = messagePattern.test(capitals) ? capitals : "ASK";
  return [
    { path, message: `The message type "${String(type)}" must be written in capitals, such as ${example}` },
  ];
};

const shortName: Check = (name, path) =>
  /^.{1,200}$/.test(name as string) ? [] : wrong(path.slice(0, -1), "needs names of 1 to 200 characters");

const node = oneOf("node", ({ nodes }) => nodes);
const action = oneOf("action", ({ actions = {} }) => Object.keys(actions));
const properties = named(fn("(all) => all.every((node) => …)"), shortName);

const handlers = (type: Check, actionName: Check): Record<keyof Handlers<unknown, unknown>, Check> => ({
  start: handler,
  actions: named(handler, actionName),
  on: named(handler, type),
  timers: named(handler, shortName),
});

const input: Record<keyof ActionInput, Check> = {
  nodes: listOf("a list of nodes", node),
  values: listOf("a list of values", json(frozenJson)),
  times: whole(0, 10_000),
};

const nodesExample = 'a list of 1 to 1,000 names, such as ["A", "B", "C"]';

const definition: Record<keyof Algorithm, Check> = {
  name: both(
    text,
    must("a string of 1 to 100 characters", (name) => /^.{1,100}$/.test(name as string)),
  ),
  about: text,
  nodes: listOf(nodesExample, nodeName),
  neighbours: (value, ...rest) =>
    isFields(value)
      ? named(listOf("a list of nodes", node, 0), node)(value, ...rest)
      : must('"ring", or an object such as { A: ["B"], B: ["A"] }', (it) => it === "ring")(value, ...rest),
  links: must(
    '"fifo", "unordered" or "lossy"',
    (it) => it === "fifo" || it === "unordered" || it === "lossy",
  ),
  maxDelay: must(
    "milliseconds from 1",
    (ms) => ms === null || (typeof ms === "number" && ms >= 1 && ms <= 3.6e6),
  ),
  crashes: whole(0, 1_000),
  restarts: must("true or false", (value) => typeof value === "boolean"),
  options: json(frozenFields),
  state: fn("() => ({ count: 0 })"),
  disk: fn("() => ({ count: 0 })"),
  label: fn("({ state }) => state.mode"),
  ...handlers(messageType, shortName),
  traitor: fields(
    handlers(
      oneOf("message type", ({ on = {} }) => Object.keys(on)),
      action,
    ),
  ),
  traitors: both(whole(0, 1_000), (count, path, { traitor }) =>
    count === 0 || traitor ? [] : wrong(path, 'needs handlers for a traitor: add them under "traitor"'),
  ),
  inputs: named(fields(input), action),
  duration: whole(1, 3_600_000),
  always: properties,
  atEnd: properties,
  sometimes: properties,
};

/** The first thing that is wrong; undefined when the value is an algorithm. */
export function problemOfDefinition(exported: unknown): Problem | undefined {
  const usage = "write export default algorithm()({ nodes: […], … })";
  if (exported === undefined) return { path: [], message: `The file has no default export: ${usage}` };
  if (!isFields(exported)) return { path: [], message: `The default export is not an algorithm: ${usage}` };
  const [problem] = fields(definition)(
    { ...exported, nodes: exported["nodes"] ?? [] },
    [],
    exported as never,
  );
  return problem ?? neverBegins(exported as unknown as Algorithm);
}

/** Every run of such a file would hold. */
function neverBegins({ start, actions = {}, traitor, ...handled }: Algorithm): Problem | undefined {
  const part = (["on", "timers"] as const).find((name) => Object.keys(handled[name] ?? {}).length > 0);
  if (part === undefined || start || traitor?.start || Object.keys(actions).length > 0) return undefined;
  return { path: [part], message: `No handler under "${part}" would ever run: add "start" or an action` };
}

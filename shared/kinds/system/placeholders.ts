/**
 * The placeholders in the texts of a system file, such as `{node}` and `{first.peer.advertise}`.
 *
 * A placeholder is a name in braces, without spaces or quotes. So the braces of JSON and of most configuration files stay
 * as they are, and so does `${NAME}`, which many servers read themselves. `{{name}}` gives `{name}`.
 */
import { listed } from "../../text/listed.ts";
import { suggestion } from "../../text/names.ts";
import type { System } from "../../node/system-file.ts";

const pattern = /\{\{([A-Za-z][\w.-]*)\}\}|(?<!\$)\{([A-Za-z][\w.-]*)\}/gu;

/** The names in the placeholders of a text. */
export const placeholdersIn = (text: string): string[] =>
  [...text.matchAll(pattern)].flatMap(([, , name]) => name ?? []);

/** What `valueOf` returns is not searched for placeholders again. */
export const filled = (text: string, valueOf: (name: string) => string): string =>
  text.replace(pattern, (_, escaped?: string, name?: string) =>
    name === undefined ? `{${escaped!}}` : valueOf(name),
  );

export const plainNames = [
  "node",
  "index",
  "count",
  "majority",
  "dir",
  "here",
  "password",
  "lightcone.node",
] as const;
const portForms = ["listen", "advertise", "listen.port", "advertise.port"];

/** `of` is the node that the placeholder names, or "first". Without it, it is about the node whose text this is. */
export type Meaning =
  | OwnMeaning
  /** `{db.sql.advertise}`: `inner` is what the rest means in the included system `name`. */
  | { readonly kind: "included"; readonly name: string; readonly inner: OwnMeaning; readonly of?: never };

type OwnMeaning =
  | { readonly kind: "plain"; readonly name: (typeof plainNames)[number]; readonly of?: string }
  | { readonly kind: "setting" | "list"; readonly name: string; readonly of?: never }
  | {
      readonly kind: "port";
      readonly name: string;
      readonly side: "listen" | "advertise";
      readonly isNumber: boolean;
      readonly of?: string;
    };

/** Null when the system has no such placeholder. */
export function meaningOf(system: System, placeholder: string): Meaning | null {
  const [name, rest] = split(placeholder);
  const part = rest === "" ? undefined : includedAs(system, name);
  if (part === undefined) return ownMeaningOf(system, placeholder);
  const inner = ownMeaningOf(part, rest);
  // A `listen` address would lead past the lab.
  const isOffered =
    inner?.kind === "port" ? inner.side === "advertise" : inner?.kind === "plain" && offered.has(inner.name);
  return isOffered ? { kind: "included", name, inner: inner! } : null;
}

const offered = new Set(["node", "index", "count", "majority", "password"]);

/** An included system, with the names that its nodes have here. */
function includedAs({ included = {} }: System, name: string): System | undefined {
  if (!Object.hasOwn(included, name)) return undefined;
  return { ...included[name]!.system, nodes: [...included[name]!.nodes] };
}

function ownMeaningOf(system: System, placeholder: string): OwnMeaning | null {
  const plain = plainNames.find((name) => name === placeholder);
  if (plain !== undefined) return { kind: "plain", name: plain };
  if (Object.hasOwn(system.lists, placeholder)) return { kind: "list", name: placeholder };
  const [head, rest] = split(placeholder);
  if (head === "settings")
    return Object.hasOwn(system.settings, rest) ? { kind: "setting", name: rest } : null;
  if (head !== "first" && !system.nodes.includes(head)) return portOf(system, placeholder);
  if (rest === "node" || rest === "index") return { kind: "plain", name: rest, of: head };
  const port = portOf(system, rest);
  // A node and a port may have the same name.
  return port === null ? portOf(system, placeholder) : { ...port, of: head };
}

function split(placeholder: string): [head: string, rest: string] {
  const [head = "", ...rest] = placeholder.split(".");
  return [head, rest.join(".")];
}

function portOf(system: System, placeholder: string): (OwnMeaning & { kind: "port" }) | null {
  const [name, form] = split(placeholder);
  if (!Object.hasOwn(system.ports, name) || !portForms.includes(form)) return null;
  const side = form.startsWith("listen") ? "listen" : "advertise";
  return { kind: "port", name, side, isNumber: form.endsWith(".port") };
}

/** Says what to write instead of a placeholder that has no meaning. It begins with a colon. */
export function adviceOn(system: System, placeholder: string): string {
  const ports = Object.keys(system.ports);
  const parts = placeholder.split(".");
  const side = parts.findIndex((part) => part === "listen" || part === "advertise");
  const included = includedAs(system, parts[0]!);
  if (included !== undefined) return adviceOnIncluded(included, parts, side);
  const includes = Object.keys(system.included ?? {});
  if (includes.length > 0 && side > 1 && !["first", ...system.nodes].includes(parts[0]!))
    return among(parts[0]!, includes, "include");
  if (Object.hasOwn(system.settings, placeholder)) return `: write {settings.${placeholder}}`;
  if (parts[0] === "settings") return among(parts[1] ?? "", Object.keys(system.settings), "settings");
  if (side > 0 && !ports.includes(parts[side - 1]!)) return among(parts[side - 1]!, ports, "ports");
  if (side === 2 && !["first", ...system.nodes].includes(parts[0]!))
    return among(parts[0]!, ["first", ...system.nodes], "nodes");
  const port = parts.slice(0, 2).findIndex((part) => ports.includes(part));
  if (port !== -1) {
    const forms = portForms.map((form) => `{${parts.slice(0, port + 1).join(".")}.${form}}`);
    return `: write ${listed(forms, "or")}`;
  }
  const known = [...plainNames, "first.node", ...Object.keys(system.lists)];
  return (
    suggestion(placeholder, known).replace(/"(.*)"/u, "{$1}") ||
    `: write {{${placeholder}}} to keep the braces, or use one such as {node}, {dir} or {${ports[0] ?? "PORT"}.listen}`
  );
}

/** `side` is the place of "listen" or "advertise" among the words. */
function adviceOnIncluded({ name, ports, nodes }: System, words: readonly string[], side: number): string {
  const known = Object.keys(ports);
  if (words[side] === "listen")
    return `: that address bypasses the lab, so write {${words.with(side, "advertise").join(".")}}`;
  if (side === 3 && known.includes(words[2]!))
    return `: the nodes of "${words[0]}" are ${listed(nodes)}, and not "${words[1]}"`;
  const forms = known.map((port) => `{${words[0]}.${port}.advertise}`);
  return forms.length === 0 ? `: ${name} has no ports` : `: for ${name}, write ${listed(forms, "or")}`;
}

/** The advice for a name that is not one of `known`. It begins with a colon. */
export const among = (name: string, known: readonly string[], what: string): string =>
  suggestion(name, known) ||
  (known.length === 0 ? `: add it under "${what}"` : `: "${what}" has ${listed(known)}, and not "${name}"`);

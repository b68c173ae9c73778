/**
 * Masks the clients' data in an event that an export needs, although it was not chosen: a fault, a step of a scenario,
 * an entry of a Raft log. Keys and values get numbered names, so that counts and equalities stay as they were.
 */
import { isRecord } from "../../events/detail.ts";
import { type Detail, type Json, labLane, type TraceEvent } from "../../events/event.ts";
import type { Key } from "../../ids.ts";

export interface Visible {
  readonly key: (key: string) => boolean;
  /** Asked about the values of visible keys, and about those without a key. */
  readonly value: (value: string) => boolean;
  /** Asked about free text, such as a statement or a log line. */
  readonly text: (text: string) => boolean;
}

const leftOut = "(left out)";

/** They describe the cluster, and have fields with the names of data. */
const settingsEvents: ReadonlySet<string> = new Set(["cluster", "node-added", "load", "link", "sketch"]);
const textFields: ReadonlySet<string> = new Set(
  "text words label note headline lines textLines action body after writes startFailure".split(" "),
);
/** Their strings are values, at any depth. */
const valueFields: ReadonlySet<string> = new Set(
  "value values digest digests token if state disk".split(" "),
);
/** Lists of lists: the places of the key and of the value in each. */
const rowFields: Readonly<Record<string, readonly [key: number, value?: number]>> = {
  held: [0],
  heldBefore: [0],
  seen: [0],
  carries: [0],
  heldHints: [1],
  heldValues: [0, 2],
  longValues: [0, 2],
  values: [0, 1],
};

const isList = (value: Json | undefined): value is readonly Json[] => Array.isArray(value);

/** The keys that an event is about. Those that it only lists, as a batch does, do not count. */
export function ownKeysOf({ node, name, key, detail }: TraceEvent): readonly string[] {
  if (key !== undefined) return [key];
  const named =
    node === labLane && name !== "rule" ? detail?.["key"] : name === "raft-request" ? detail?.["keys"] : [];
  return [named].flat().filter((each) => typeof each === "string");
}

export class Masking {
  readonly #keys = new Map<string, string>();
  readonly #values = new Map<string, string>();

  /** Returns an equal event if it has nothing to mask. */
  event<Event extends TraceEvent>(event: Event, visible: Visible): Event {
    const { node, name, key, detail } = event;
    if (node === labLane && settingsEvents.has(name)) return event;
    const masked = detail && this.#object(detail, key, visible);
    return {
      ...event,
      ...(key !== undefined && { key: this.#key(key, visible) as Key }),
      ...(masked && { detail: masked }),
    };
  }

  #key(key: string, visible: Visible): string {
    return visible.key(key) ? key : this.#keys.getOrInsert(key, `(key ${this.#keys.size + 1})`);
  }

  #value(value: Json, key: string | undefined, visible: Visible): Json {
    if (isList(value)) return value.map((each) => this.#value(each, key, visible));
    if (value === null || typeof value === "boolean") return value;
    const text = typeof value === "string" ? value : JSON.stringify(value);
    if ((key === undefined || visible.key(key)) && visible.value(text)) return value;
    return isRecord(value) ? {} : this.#values.getOrInsert(text, `(value ${this.#values.size + 1})`);
  }

  #object(object: Detail, outerKey: string | undefined, visible: Visible): Detail {
    const key = typeof object["key"] === "string" ? object["key"] : outerKey;
    const entries = Object.entries(object).flatMap(([field, value]) => {
      const masked = this.#field(field, value, object, key, visible);
      return masked === undefined ? [] : [[field, masked] as const];
    });
    return Object.fromEntries(entries);
  }

  /** Undefined leaves the field out. */
  #field(
    field: string,
    value: Json,
    object: Detail,
    key: string | undefined,
    visible: Visible,
  ): Json | undefined {
    // A part cannot build Merkle trees, and a digest gives a short value away.
    if (field === "merkle") return undefined;
    if (field === "hash" || field === "show") return visible.text("") ? value : undefined;
    if (typeof value === "number" && field !== "value") return value;
    const ofKey = (each: Json): Json => (typeof each === "string" ? this.#key(each, visible) : each);
    if (field === "key") return ofKey(value);
    if (
      isList(value) &&
      Object.hasOwn(rowFields, field) &&
      isList(value[0]) &&
      (field !== "values" || "charter" in object)
    )
      return value.map((row) => this.#row(row as readonly Json[], rowFields[field]!, visible));
    if (field === "keys" || field === "conflicts" || (field === "differ" && !("level" in object))) {
      if (isList(value)) return value.map(ofKey);
      return isRecord(value)
        ? Object.fromEntries(Object.keys(value).map((each) => this.#digestOf(each, value, visible)))
        : value;
    }
    if (field === "values" && isList(value) && isList(object["keys"]))
      return value.map((each, index) => this.#value(each, (object["keys"] as string[])[index], visible));
    if (field === "namedRequests" && isList(value))
      return value.filter(
        (named) => visible.text("") || visible.key((named as string).replace(/^\S+ /u, "")),
      );
    if (valueFields.has(field) || (field === "request" && isRecord(value)))
      return this.#value(value, key, visible);
    if (isList(value)) return value.map((each) => this.#field(field, each, object, key, visible) ?? null);
    if (isRecord(value)) return this.#object(value, key, visible);
    const isText = textFields.has(field) || (field === "request" && "loss" in object);
    return typeof value === "string" && isText && !visible.text(value) ? leftOut : value;
  }

  #row(row: readonly Json[], [keyAt, valueAt]: readonly [number, number?], visible: Visible): Json {
    const key = row[keyAt] as string;
    return row.map((cell, index) => {
      if (index === keyAt) return this.#key(key, visible);
      return index === valueAt ? this.#value(cell, key, visible) : cell;
    });
  }

  #digestOf(key: string, digests: Detail, visible: Visible): [string, Json] {
    const digest = digests[key]!;
    const hide = (each: Json): Json => (each === "" ? each : this.#value(each, key, visible));
    return [
      this.#key(key, visible),
      visible.key(key) ? digest : isList(digest) ? digest.map(hide) : hide(digest),
    ];
  }
}

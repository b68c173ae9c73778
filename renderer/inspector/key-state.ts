/** What each node holds of a key, and one or two sentences on whether they agree. */
import { whyApart } from "../../shared/trace/causes/apart.ts";
import type { Key, NodeId, TimeMs } from "../../shared/ids.ts";
import { type ValueTone, valueTones } from "../../shared/pictures/story/tones.ts";
import { listed } from "../../shared/text/listed.ts";
import type { History } from "../../shared/trace/history.ts";
import { readerOf } from "../../shared/kinds/readers.ts";
import { copiesAt } from "../../shared/trace/key-copies.ts";
import type { SessionModel } from "../../shared/trace/model.ts";
import { type Content, contentOf, type KeyCopies } from "../../shared/trace/versions.ts";

interface Holding {
  readonly node: string;
  readonly values: readonly { readonly id: string; readonly text: string; readonly tone: ValueTone }[];
  readonly note: string | null;
}

export interface KeyState {
  readonly sentence: string;
  readonly holdings: readonly Holding[];
  readonly isConflict: boolean;
}

export function keyState(
  history: History,
  model: SessionModel,
  key: Key,
  at: TimeMs | null,
  owners: readonly NodeId[],
): KeyState {
  const stored = copiesAt(history, key, at, owners);
  const strong = stored.writes.size > 0 ? null : readerOf(history).strongCopiesAt(history, model, key, at);
  const copies = strong ?? stored;
  const toneOf = valueTones(copies);
  const holdings = copies.copies.map(({ node, versions, isUnknown }) => ({
    node,
    values: versions.map(({ dot }) => ({ id: dot, text: textOf(contentOf(copies, dot)), tone: toneOf(dot) })),
    note:
      isUnknown === true
        ? "not known"
        : strong !== null || owners.length === 0 || owners.includes(node)
          ? null
          : "not an owner",
  }));
  const sentence =
    strong === null
      ? sentenceOf(history, copies, owners)
      : `A strong key: Raft orders its writes. The newest is ${named(strong.writes.get(strong.newest[0]!))}.`;
  return { sentence, holdings, isConflict: copies.newest.length > 1 };
}

const textOf = (write: Content | undefined): string =>
  write?.op === "delete" ? "deleted" : write?.value === "" ? "(empty)" : (write?.value ?? "a value");

const lengthMax = 24;
const quoted = (text: string): string =>
  `“${text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text}”`;
const named = (write: Content | undefined): string =>
  write?.op === "delete" ? "a deletion" : quoted(textOf(write));

function sentenceOf(history: History, all: KeyCopies, owners: readonly NodeId[]): string {
  const { newest, writes, copies, losses } = all;
  const unknown = copies.flatMap(({ node, isUnknown }) => (isUnknown === true ? node : []));
  if (unknown.length > 0 && newest.length <= 1) {
    const known =
      newest.length === 0 ? "" : `Its newest recorded version is ${named(contentOf(all, newest[0]!))}. `;
    return `${known}The recording does not show what ${listed(unknown)} ${unknown.length === 1 ? "holds" : "hold"}.`;
  }
  if (newest.length === 0)
    return writes.size === 0 ? "It has not been written yet." : "No replica holds it any more.";
  if (newest.length > 1) {
    const concurrent = [...writes.values()].filter(({ dot }) => newest.includes(dot));
    const [a, b] = concurrent.map(({ stored }) => history.event(stored));
    const cause = a === undefined || b === undefined ? null : whyApart(history, a, b);
    if (concurrent.length !== 2)
      return `It has ${newest.length} concurrent versions: none of their writes had seen the others.`;
    const why =
      cause === null ? "Neither write had seen the other." : `${cause}, so neither write had seen the other.`;
    return `${listed(concurrent.map(named)).replace(/^a/, "A")} are in conflict. ${why}`;
  }
  const value = named(contentOf(all, newest[0]!));
  const behind = copies
    .filter(({ node, missing }) => missing.length > 0 && owners.includes(node))
    .map(({ node }) => node);
  const lost = losses.filter(({ by }) => by === newest[0]).map(({ dot }) => named(contentOf(all, dot)));
  const discarded = lost.length === 0 ? "" : ` Last write wins discarded ${listed(lost)}.`;
  if (behind.length === 0) return `Its replicas agree on ${value}.${discarded}`;
  return `Its newest version is ${value}. ${listed(behind)} ${behind.length === 1 ? "does" : "do"} not have it.${discarded}`;
}

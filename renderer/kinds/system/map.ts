/** What the cluster picture shows of real servers: their roles, their warnings, and the bytes that faults hold. */
import type { TimeMs } from "../../../shared/ids.ts";
import { listed } from "../../../shared/text/listed.ts";
import { bytesText } from "../../../shared/text/size.ts";
import { bands } from "../../../shared/trace/bands.ts";
import { text } from "../../../shared/trace/detail.ts";
import type { History } from "../../../shared/trace/history.ts";
import { bytesOf, heldBy } from "../../../shared/kinds/system/trace/held.ts";
import { roleSpans } from "../../../shared/kinds/system/trace/roles.ts";
import { isWarning, lastingList, runsSystem } from "../../../shared/kinds/system/trace/session.ts";
import { pairName } from "../../base/nodes.ts";
import { labStore, type LabStore, useLab } from "../../base/store.ts";
import type { NodeFacts } from "../../cluster/node-facts.ts";

/** Bytes by ordered pair "a>b". A link that holds nothing is absent. */
export type Held = ReadonlyMap<string, number>;

/** All views that show held bytes read them here, so that they show the same figure. */
export function useHeld(at: TimeMs): Held {
  useLab(({ lab }) => lab?.system && lab.links);
  return heldAt(labStore.getState(), at);
}

/** A live lab knows what waits now. For any other moment, it is what the faults in force have held so far. */
function heldAt({ mode, cursor, lab, history }: LabStore, at: TimeMs): Held {
  if (!runsSystem(history)) return new Map();
  if (mode.kind === "live" && cursor === null && lab !== null)
    return new Map(
      lab.links.flatMap(({ from, to, counts: { waiting } }) =>
        waiting === undefined || waiting.bytes === 0 ? [] : [[pairName(from, to), waiting.bytes] as const],
      ),
    );
  const standing = bands(history).filter(({ from, to }) => from <= at && at < (to ?? Infinity));
  const held = new Map<string, number>();
  for (const send of new Set(standing.flatMap((band) => heldBy(history, band, at)))) {
    const pair = pairName(send.node, send.peer!);
    held.set(pair, (held.get(pair) ?? 0) + bytesOf(send));
  }
  return held;
}

type Choice = (from: string, to: string) => boolean;

/** "3.1 kB" for the chosen links together; null when they hold nothing. */
export function heldSize(held: Held, isChosen: Choice): string | null {
  let sum = 0;
  for (const [pair, bytes] of held) if (isChosen(...(pair.split(">") as [string, string]))) sum += bytes;
  return sum === 0 ? null : bytesText(sum);
}

export const heldText = (held: Held, isChosen: Choice): string | null =>
  heldSize(held, isChosen)?.concat(" held") ?? null;

const warningsIn = lastingList(isWarning);
const talksPast = "talks past the lab";
const warningWords: ReadonlyMap<string | null, string> = new Map([
  ["bypass", talksPast],
  ["unknown-sender", "unknown sender"],
]);

/** Adds what real servers believe at this moment. Leaders turn red while there are several. */
export function withRoles(nodes: NodeFacts[], history: History, at: TimeMs, held: Held): NodeFacts[] {
  if (!runsSystem(history)) return nodes;
  const spans = roleSpans(history).filter(({ from, to }) => from <= at && at < (to ?? Infinity));
  const leaderTone = spans.filter(({ isLeader }) => isLeader).length > 1 ? "danger" : "value-3";
  return nodes.map((facts) => {
    const span = spans.find(({ node }) => node === facts.node);
    const warnings = warningsIn(history).flatMap((event) =>
      event.node === facts.node && event.at <= at
        ? (warningWords.get(text(event.detail?.["kind"])) ?? [])
        : [],
    );
    const waiting = facts.status === "paused" ? heldText(held, (_, to) => to === facts.node) : null;
    return {
      ...facts,
      label: span && { kind: "value", text: span.role, tone: span.isLeader ? leaderTone : "value-old" },
      isLeader: span?.isLeader === true,
      warnings: [...new Set(warnings), ...(waiting === null ? [] : [waiting])],
    };
  });
}

/** The caption when several nodes lead, or else when one talks past the lab: its label may have no room. */
export function describeAlarm(nodes: readonly NodeFacts[]): string | null {
  const leaders = nodes.filter(({ isLeader, status }) => isLeader && status !== "paused");
  if (leaders.length > 1)
    return rivalsText(
      leaders.map(({ node }) => node),
      leaders[0]!.label!.text,
    );
  const talker = nodes.find(({ warnings }) => warnings?.includes(talksPast));
  return talker === undefined ? null : `Cuts miss some traffic of ${talker.node}`;
}

/** "A and B both say they are leader". */
export const rivalsText = (nodes: readonly string[], role: string): string =>
  `${listed(nodes)} ${nodes.length === 2 ? "both" : "all"} say they are ${role}`;

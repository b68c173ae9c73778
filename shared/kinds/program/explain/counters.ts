/**
 * Finds why a counter is wrong, in the calls to a service and in the messages between nodes. A field of a message counts
 * as a delta or as a node's sum only when its numbers agree with what clients have added.
 */
import { isMap, type Value } from "../../../checks/value.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { deed, ended, fate, message } from "../../../explain/anomalies/clauses.ts";
import { type Evidence, least, type Traced } from "../../../explain/anomalies/evidence.ts";
import { deltaOf, type Miscount, sumOf } from "../../../explain/anomalies/miscount.ts";
import { inOrder, is, note, type Passage, show, told } from "../../../explain/anomalies/told.ts";
import { andMore, barOf, counted } from "../../../explain/anomalies/words.ts";
import { lowerBound } from "../../../trace/event-log.ts";
import { atomsOf } from "../trace/atoms.ts";
import { bodyOf } from "./bodies.ts";
import { callsDuring, isStale, type Overwrite, overwriteOf, type ServiceCall, valueOf } from "./ledger.ts";
import {
  changed,
  placeOf,
  refusalsIn,
  tellOverwrite,
  tellRefused,
  tellStale,
  tellUnasked,
} from "./services.ts";

const numberOf = (call: ServiceCall): number => Number(valueOf(call));
/** Programs that send more do not send each addition by itself. */
const messagesMax = 50_000;

/** A stale read of a service for the final read, if the newest value would have made the answer right. */
function tellStaleRead(evidence: Evidence, { read, excess }: Miscount): Passage {
  const stale = callsDuring(evidence, read).filter((call) => isStale(evidence, call));
  const behind = sumOf(stale.map((call) => numberOf(call) - numberOf(call.previous!)));
  return stale.length > 0 && (behind === excess || Number.isNaN(behind))
    ? tellStale(evidence, stale[0]!)
    : [];
}

/** Writes that added to an old value. One whose step fits an addition of its node is certainly a lost update. */
function tellLostUpdate(evidence: Evidence, { adds }: Miscount): Passage {
  const found = adds.flatMap((add) =>
    callsDuring(evidence, add).flatMap((write) => {
      const stepOf = ({ read }: Overwrite) => numberOf(write) - numberOf(read);
      const fits = (each: Overwrite) => stepOf(each) === deltaOf(add);
      const overwrite = write.previous && overwriteOf(evidence, write.previous, write, fits);
      if (!overwrite || numberOf(overwrite.read) === numberOf(overwrite.lost)) return [];
      return fits(overwrite) || Number.isNaN(stepOf(overwrite)) ? { ...overwrite, add } : [];
    }),
  );
  // The clearest case has two nodes.
  const best = least(found, ({ lost, write }) => Number(lost.node === write.node));
  if (best === undefined) return [];
  const [before, stored, delta] = [numberOf(best.lost), numberOf(best.write), deltaOf(best.add)];
  const sum = `stores ${stored}, but ${before} ${delta < 0 ? "−" : "+"} ${Math.abs(delta)} = ${before + delta}`;
  const others = new Set(found.map(({ write }) => write)).size - 1;
  const undone = adds.find(
    (add) => deltaOf(add) === before - numberOf(best.read) && callsDuring(evidence, add).includes(best.lost),
  );
  return [
    ...(undone === undefined ? [] : [deed(evidence, undone, "write")]),
    deed(evidence, best.add, "write").with(Number.isFinite(before + stored) && note(best.write.request, sum)),
    ...tellOverwrite(evidence, best),
    ...andMore(others, "write did the same", "writes did the same"),
  ];
}

/** An addition that was acknowledged although its last cas was refused, and nothing was stored meanwhile. */
function tellIgnoredRefusal(evidence: Evidence, { adds }: Miscount): Passage {
  const refused = adds.filter((add) => {
    const calls = callsDuring(evidence, add);
    return refusalsIn(evidence, add).includes(calls.at(-1)!) && !calls.some(({ isChange }) => isChange);
  });
  const [add] = refused;
  if (add === undefined) return [];
  return [
    ...tellRefused(evidence, add, callsDuring(evidence, add).at(-1)!),
    ...andMore(refused.length - 1, "add was acknowledged in this way", "adds were acknowledged in this way"),
  ];
}

/** An addition for which two cas succeeded, while its node worked on no other one of that size. */
function tellRepeated(evidence: Evidence, { adds }: Miscount): Passage {
  for (const same of Map.groupBy(adds, (add) => `${add.node} ${deltaOf(add)}`).values())
    for (const add of same) {
      const [first, second] = callsDuring(evidence, add).filter(
        (call) => call.isChange && numberOf(call) - Number(bodyOf(call.request)?.["from"]) === deltaOf(add),
      );
      const overlaps = (other: Traced) =>
        other !== add &&
        other.request.at < add.reply.at &&
        (other.reply.at > add.request.at || other.operation.outcome === "unknown");
      if (first === undefined || second === undefined || same.some(overlaps)) continue;
      return [
        deed(evidence, add, "wrong"),
        told`It was counted twice, because two cas succeeded for it: ${add.node} ${changed(evidence, first, placeOf(first))}, and ${changed(evidence, second, "it")}.`.with(
          inOrder(add.request, first.request, second.request, add.reply),
          note(add.reply, "two cas succeeded for this add"),
        ),
        "A cas that is not answered in time may still succeed. Wait for its answer before you repeat it.",
      ];
    }
  return [];
}

/** The reader has not seen the last change that some other node made for an addition. */
function tellOutdated(evidence: Evidence, { read, adds }: Miscount): Passage {
  const lastAdds = new Map(adds.filter(({ node }) => node !== read.node).map((add) => [add.node, add]));
  const changes = [...lastAdds.values()].flatMap((add) =>
    callsDuring(evidence, add).filter(({ isChange }) => isChange),
  );
  return (
    changes.map((change) => tellUnasked(evidence, change, read)).find(({ isOutdated }) => isOutdated)
      ?.passage ?? []
  );
}

/** The messages to the reader with a field whose numbers, with its own additions, add up to exactly its answer. */
function deltasTo(evidence: Evidence, { read, adds }: Miscount): { send: RecordedEvent; delta: number }[] {
  const { node, at } = read.reply;
  const sends = evidence.events.filter(
    (event) => event.type === "send" && event.peer === node && event.at < at,
  );
  if (sends.length > messagesMax || !evidence.isWhole(-Infinity, at)) return [];
  const numbers = sends.flatMap((send) =>
    [...atomsOf(send)].flatMap(([field, [atom, other]]) =>
      other === undefined && Number(atom) !== 0
        ? { name: `${send.name} ${field}`, send, delta: Number(atom) }
        : [],
    ),
  );
  const own = sumOf(adds.filter(({ asked }) => asked === node).map(deltaOf));
  const known = new Set(adds.map(deltaOf));
  const isDelta = (all: typeof numbers) =>
    all.every(({ delta }) => known.has(delta)) &&
    own +
      sumOf(all.map(({ send, delta }) => ((evidence.arrivalOf(send)?.at ?? Infinity) < at ? delta : 0))) ===
      read.operation.output;
  return (
    Map.groupBy(numbers, ({ name }) => name)
      .values()
      .find(isDelta) ?? []
  );
}

/** For nodes that pass each addition on: the one whose message was dropped, or that arrived twice. */
function tellDeltas(evidence: Evidence, miscount: Miscount): Passage {
  const { read, adds, excess } = miscount;
  const addsBy = Map.groupBy(adds, (add) => `${add.asked} ${deltaOf(add)}`);
  const copies = Map.groupBy(deltasTo(evidence, miscount), ({ send, delta }) => {
    const same = addsBy.get(`${send.node} ${delta}`) ?? [];
    return same[lowerBound(same, ({ request }) => request.at <= send.at) - 1];
  });
  const wrong = [...copies].flatMap(([add, all]) => {
    const arrived = all.map(({ send }) => send).filter((send) => !evidence.isDropped(send));
    return add === undefined || arrived.length === 1 ? [] : { add, send: all[0]!.send, arrived };
  });
  const explained = sumOf(wrong.map(({ add, arrived }) => (arrived.length - 1) * deltaOf(add)));
  // Otherwise the messages were matched with the wrong additions.
  if (wrong.length === 0 || explained !== excess) return [];
  const { add, send, arrived } = wrong[0]!;
  const delta = deltaOf(add);
  const outcome =
    arrived.length === 0
      ? fate(evidence, send, `${delta}`, read.reply).with(note(read.reply, `lacks this add of ${delta}`))
      : told`which arrived ${arrived.length === 2 ? "twice" : `${arrived.length} times`}`.with(
          ...arrived.map(({ id }) => ({ kind: "arrived", send: id, before: read.reply.id }) as const),
          ...arrived
            .slice(0, 3)
            .map((each, index) => show(each, "hop", `${delta}${index === 0 ? "" : " again"}`)),
          note(read.reply, `has counted this ${delta} again`),
        );
  const missing = wrong.filter((each) => each.arrived.length === 0).length;
  const counts = [
    ...(missing > 0 ? [`lacks ${counted(missing, "add")}`] : []),
    ...(missing < wrong.length
      ? [`has counted ${counted(wrong.length - missing, "add")} more than once`]
      : []),
  ];
  return [
    deed(evidence, add, "write"),
    told`It sent that to ${read.node} in ${message(send, add.asked, read.node)}, ${outcome}.`.with(
      ...[send, ...arrived].map((each) => is(each, { mentions: [delta] })),
    ),
    `In all, ${read.node} ${counts.join(" and ")}, which makes exactly the difference.`,
  ];
}

/** The number under a node's name in a body. Null when there is none, or more than one. */
function tallyIn(send: RecordedEvent | undefined, node: string): number | null {
  const find = (part: Value): Value[] =>
    isMap(part) ? Object.entries(part).flatMap(([name, item]) => (name === node ? [item] : find(item))) : [];
  const [tally, other] = find(bodyOf(send));
  return typeof tally === "number" && other === undefined ? tally : null;
}

/** A node's messages with its own tally, each with the sums that it could have at that moment. */
function talliesOf(evidence: Evidence, node: string, adds: readonly Traced[]) {
  const own = adds.filter(({ asked }) => asked === node);
  const sums = [0];
  for (const add of own) sums.push(sums.at(-1)! + deltaOf(add));
  const sends = evidence.during(node, -Infinity, Infinity).filter(({ type }) => type === "send");
  return sends.slice(0, messagesMax).flatMap((send) => {
    const tally = tallyIn(send, node);
    const from = lowerBound(own, ({ reply }) => reply.at < send.at);
    const to = lowerBound(own, ({ request }) => request.at <= send.at);
    const isRight = sums.slice(Math.min(from, to), to + 1).includes(tally!);
    return tally === null ? [] : [{ send, tally, sum: sums[to]!, isRight, add: own[to - 1] }];
  });
}

/** For nodes that exchange a sum for each node: the first message in which a node's own sum is wrong for good. */
function tellTally(evidence: Evidence, { adds }: Miscount): Passage {
  const all = evidence.eventLog.lanes.map((node) => talliesOf(evidence, node, adds));
  const firsts = all.flatMap((tallies) => tallies.find(({ tally }) => tally !== 0) ?? []);
  const spoilt = all.filter((tallies) => tallies.at(-1)?.isRight === false);
  const wrong = least(
    spoilt.map((tallies) => tallies.find(({ isRight }) => !isRight)!),
    ({ send }) => send.at,
  );
  if (wrong === undefined || !firsts.every(({ isRight }) => isRight)) return [];
  const { send, tally, sum, add } = wrong;
  const { node } = send;
  const opening =
    told`At ${evidence.time(send)}, the adds at ${node} made ${sum}, but its ${send.name} to ${send.peer!} had ${tally} for ${node}.`.with(
      is(send, { mentions: [node, tally] }),
      add && show(add.reply, "write", barOf(add.operation)),
      show(send, "wrong", `${node}: ${tally}`),
      note(send, `the adds at ${node} make ${sum}`),
    );
  const end = evidence.endOf(node, -Infinity, send.at);
  if (end !== undefined)
    return [
      opening,
      told`Before that, ${ended(evidence, node, end)}, and lost its memory.`.with(inOrder(end, send)),
    ];
  const received = evidence.sendOf(
    evidence.during(node, -Infinity, send.at).findLast(({ type }) => type === "receive"),
  );
  const copy = tallyIn(received, node);
  if (received === undefined || copy === null) return [opening];
  return [
    opening,
    told`Before that, it had received ${message(received, received.node, node)} from ${received.node} with ${copy} for ${node}.`.with(
      is(received, { mentions: [node, copy] }),
      { kind: "arrived", send: received.id, before: send.id },
      show(received, "hop", `${node}: ${copy}`),
    ),
    "Check how it merges what it receives.",
  ];
}

const causes = [
  tellStaleRead,
  tellLostUpdate,
  tellIgnoredRefusal,
  tellRepeated,
  tellOutdated,
  tellDeltas,
  tellTally,
];

export const tellMiscount = (evidence: Evidence, miscount: Miscount): Passage =>
  causes
    .values()
    .map((tell) => tell(evidence, miscount))
    .find(({ length }) => length > 0) ?? [];

/** The rows of losses against what the simulated disks really hold at the end. */
import type { KeyState } from "../../../../shared/clock/dotted.ts";
import { SimulatedSupervisor } from "../../../../shared/simulation/lab/supervisor.ts";
import type { Tables } from "../../../../shared/node/tables/tables.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import type { OutlineRow } from "../../../../shared/trace/outline/types.ts";
import type { Session } from "../session.ts";

/** No command shows the disk of a dead node, so this watches the lab list its nodes. */
function disksOf({ lab }: Session): Tables[] {
  const { prototype } = SimulatedSupervisor;
  const all = Reflect.get(prototype, "all");
  let nodes: ReturnType<typeof all> = [];
  prototype.all = function () {
    return (nodes = all.call(this));
  };
  lab.state();
  prototype.all = all;
  return nodes.map(({ machine }) => machine.disk.tables);
}

const statesOf = (disks: readonly Tables[], key: string): KeyState[] =>
  disks.flatMap((disk) => {
    const hints = [...disk.rows("kv", "hints")].map(
      ({ row }) => row as unknown as { key: string; state: KeyState },
    );
    const own = disk.row("kv", "keys", key) as KeyState | undefined;
    return [...(own ? [own] : []), ...hints.filter((hint) => hint.key === key).map(({ state }) => state)];
  });

interface Write {
  readonly asked: RecordedEvent;
  readonly stored: RecordedEvent | undefined;
  readonly reply: RecordedEvent | undefined;
  readonly isAcknowledged: boolean;
}

/** "either": no disk has it, and the disks cannot tell whether it was lost before a later write named it as replaced. */
type Fate = "kept" | "lost" | "either";

function eventualFate(
  { asked, stored }: Write,
  others: readonly Write[],
  disks: Tables[],
  { events }: Session,
): Fate {
  const states = statesOf(disks, asked.key!);
  const ofKey = events.filter(
    ({ key, detail }) =>
      key === asked.key || (Array.isArray(detail?.["keys"]) && detail["keys"].includes(asked.key)),
  );
  const first = stored!.detail!["dot"] as string;
  const dot = (ofKey.find(({ detail }) => detail?.["was"] === first)?.detail!["dot"] ?? first) as string;
  const [writer = "", counter] = dot.split(":");
  const isSeenIn = (context: Readonly<Record<string, unknown>>) =>
    Number(context[writer] ?? 0) >= Number(counter);
  const versions = states.flatMap((state) => state.versions);
  if (versions.some((each) => [dot, first].includes(`${each.dot.node}:${each.dot.counter}`))) return "kept";
  const later = others.filter(
    (other) =>
      other.stored !== undefined && (other.stored.at - stored!.at || other.stored.id - stored!.id) > 0,
  );
  if (ofKey.some(({ name, detail }) => name === "discarded" && detail!["dot"] === dot))
    return later.length > 1 ? "either" : "lost";
  if (ofKey.some(({ name, id }) => name === "reaped" && id > stored!.id)) return "either";
  const isHarmed = events.some(
    ({ name, detail }) =>
      detail?.["node"] === stored!.node &&
      (["wipe", "node-removed"].includes(name) || detail["clock"] === "lose"),
  );
  if (later.length === 0) return "lost";
  if (states.some(({ context }) => isSeenIn(context))) return isHarmed ? "either" : "kept";
  // The write that has replaced it may be lost too. Then only that one is listed.
  return later.some(
    ({ isAcknowledged, stored: own }) =>
      isAcknowledged &&
      ofKey.some(
        ({ id, name, node, at }) =>
          ["stored", "handover"].includes(name) && node === own!.node && at >= stored!.at && id < own!.id,
      ),
  )
    ? "either"
    : "lost";
}

function strongFate({ asked, reply }: Write, others: readonly Write[], disks: Tables[]): Fate {
  const held = JSON.stringify(disks.map((disk) => [...disk.rowsBeside(["kv", "node"])]));
  const isHeld = ({ request, detail }: RecordedEvent) =>
    [request, detail!["value"] ?? request].some((each) => held.includes(JSON.stringify(each)));
  if (isHeld(asked)) return "kept";
  const isReplaced = others.some(
    (other) => (other.reply ?? reply!).at > asked.at && (other.isAcknowledged || isHeld(other.asked)),
  );
  return isReplaced || asked.op === "delete" ? "either" : "lost";
}

const isStrong = ({ asked }: Write) => asked.detail!["consistency"] === "strong";

export function* lossProblems(session: Session, top: readonly OutlineRow[]): Generator<string> {
  const [disks, losses] = [disksOf(session), top.filter(({ kind }) => kind === "loss")];
  // The outcomes of rows are checked against the answers elsewhere.
  const failed = new Set(
    top.flatMap((row) => row.rows ?? row).flatMap((row) => (row.status === "failed" ? row.events : [])),
  );
  const writes = [...Map.groupBy(session.events, ({ request }) => request).values()].flatMap(
    (own): Write[] => {
      const [asked, stored, reply] = ["request", "stored", "reply"].map((name) =>
        own.findLast(
          (each) =>
            each.name === name &&
            (name !== "stored" ||
              ((each.detail!["dot"] as string).split(/[.:]/)[0] === each.node && isFirst(each, session))),
        ),
      );
      if (asked === undefined || asked.op === "get") return [];
      return [
        { asked, stored, reply, isAcknowledged: reply?.detail!["ok"] === true && !failed.has(asked.id) },
      ];
    },
  );
  const acknowledged = writes.filter(({ isAcknowledged }) => isAcknowledged);
  for (const write of acknowledged) {
    const { id, key } = write.asked;
    const others = writes.filter(
      (each) => each !== write && each.asked.key === key && isStrong(each) === isStrong(write),
    );
    const fate = (isStrong(write) ? strongFate : eventualFate)(write, others, disks, session);
    const isListed = losses.some(({ events }) => events[1] === id);
    if (fate === (isListed ? "kept" : "lost"))
      yield `loss ${isListed ? "invented" : "missing"}: ${key}, event ${id}`;
  }
  for (const { title, events } of losses)
    if (!acknowledged.some(({ asked }) => asked.id === events[1])) yield `loss invented: ${title}`;
}

/** Whether no node has stored this version before. */
const isFirst = (stored: RecordedEvent, { events }: Session): boolean =>
  events.find(
    ({ name, key, detail }) =>
      name === "stored" && key === stored.key && detail!["dot"] === stored.detail!["dot"],
  ) === stored;

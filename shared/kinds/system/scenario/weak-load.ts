/** Warnings for an application that has passed under a load that could not show a race, or work that a kill cuts off. */
import { isRetry } from "../../../checks/evidence/final-reads.ts";
import { isWrite } from "../../../checks/evidence/touches.ts";
import type { History } from "../../../checks/types.ts";
import { isRecord, texts } from "../../../events/detail.ts";
import { faultsIn, type RecordedRun } from "../../../trace/faults/cases.ts";
import { detailOf, fieldOf, isLab } from "../../../events/typed.ts";

/** The kills of steps that met no operation. That of an included database tests its data and its clients even so. */
export function quietKills(record: RecordedRun): string[] {
  const { system = {} } = detailOf(
    record.events.find((event) => isLab(event, "cluster")),
    "cluster",
  );
  const included = [system["parts"]]
    .flat()
    .filter(isRecord)
    .flatMap((part) => texts(part["nodes"]));
  const kills = faultsIn(record).filter(
    ({ kind, event }) => kind === "kill" && !included.includes(fieldOf(event, "node") ?? ""),
  );
  return [...Map.groupBy(kills, ({ name }) => name)]
    .filter(([, same]) => same.every(({ action, operations }) => action !== undefined && operations === 0))
    .map(
      ([name]) =>
        `The fault "${name}" overlapped no operation, so it may not have interrupted any work: kill the node during the load.`,
    );
}

/** A write without an answer overlaps all later ones. */
export function serialWrites(history: History): string[] {
  const writes = history
    .filter((each) => isWrite(each) && !isRetry(each))
    .sort((a, b) => a.invoked - b.invoked);
  const overlap = writes.some(({ invoked }, at) => at > 0 && invoked < writes[at - 1]!.returned);
  return overlap || writes.length < 2
    ? []
    : [
        "No two writes overlapped, so a race between them could not show: use more clients, a higher rate or slower links.",
      ];
}

/** What `lightcone cluster status` says about the memory of the members. */
import { listed } from "../../../../../shared/text/listed.ts";
import { counted } from "../../../../../shared/text/phrases.ts";
import { bytesText } from "../../../../../shared/text/size.ts";
import { describeContents, type MemoryUse, warningShare } from "../../worker/memory-use.ts";

export interface Room {
  readonly node_id: string;
  /** Both are null when the member cannot be asked from here, or is of an earlier version. */
  readonly memory: (MemoryUse & { readonly advice?: string }) | null;
  readonly keys_awaiting_cleanup: number | null;
}

const shareOf = ({ memory }: Room): number => (memory === null ? 0 : memory.bytes / memory.limit_bytes);

/** Rounded down, so that only a full node has 100 %. */
export const memoryText = (room: Room): string =>
  room.memory === null ? "unknown" : `${Math.floor(100 * shareOf(room))} %`;

const explained = ({ memory }: Room): string => `${describeContents(memory!)} ${memory!.advice}`;

export const fullNodes = (members: readonly Room[]): string[] =>
  members
    .filter((room) => shareOf(room) >= 1)
    .map((room) => `${room.node_id} is full, and refuses writes. ${explained(room)}`);

export const nearlyFullNodes = (members: readonly Room[]): string[] =>
  members
    .filter((room) => shareOf(room) >= warningShare && shareOf(room) < 1)
    .map((room) => `${room.node_id} is ${memoryText(room)} full. ${explained(room)}`);

export function awaitedCleanup(members: readonly Room[]): string[] {
  const holders = members.filter((room) => (room.keys_awaiting_cleanup ?? 0) > 0);
  if (holders.length === 0) return [];
  const keys = holders.reduce((sum, room) => sum + room.keys_awaiting_cleanup!, 0);
  const bytes = holders.reduce((sum, room) => sum + room.memory!.parts.awaiting_cleanup, 0);
  const nodes = listed(holders.map(({ node_id }) => node_id));
  return [
    `A cleanup would free ${bytesText(bytes)} on ${nodes}: ${counted(keys, "copy", "copies")} of keys that other nodes own. Run "lightcone cluster cleanup".`,
  ];
}

/** What an explanation says about a write, with the claims that this makes. */
import type { Claim } from "../claims/claim.ts";
import { claiming, type Sentence } from "../claims/sentence.ts";
import { describeWrite } from "../../trace/keys/describe-version.ts";
import type { Write } from "../../trace/keys/versions.ts";
import { inOrder, is } from "../explanation.ts";

/** The sort of event at which a node stores the version. */
export const storing = ({ dot }: Pick<Write, "dot">, key: string, node?: string) =>
  ({ node, type: "local", name: "stored", key, mentions: [dot] }) as const;

/** That a client asked for this write, and that its node stored it then. */
export function writeClaims(write: Write, key: string): Claim[] {
  const stored = { id: write.stored };
  const own = is(stored, storing(write, key, write.node));
  if (write.request === null) return [own];
  const [request, mentions] = [{ id: write.request }, write.value === null ? [] : [write.value]];
  return [own, is(request, { name: "request", key, mentions }), inOrder(request, stored)];
}

export const firstStored = (write: Write, key: string): Sentence =>
  claiming(
    `A client ${describeWrite(write)}, and ${write.node} stored that first.`,
    ...writeClaims(write, key),
    {
      kind: "none",
      of: storing(write, key),
      after: write.request ?? undefined,
      before: write.stored,
    },
  );

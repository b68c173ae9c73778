/** The panel that a window shows beside the timeline during a step. It does not change the run. */
import { z } from "zod";
import { nodeId } from "../../text/settings/terms.ts";

const shownPanels = ["key", "links", "members", "merkle", "raft", "ring", "storage"] as const;

/** `about`: for "members", the node whose news is followed; for "ring", the node whose keys are shown. */
export const showSchema = z.union([
  z.enum(shownPanels).transform((panel) => ({ panel, about: null })),
  z.strictObject({ panel: z.enum(shownPanels), about: nodeId.nullable().default(null) }),
]);
export type Show = z.output<typeof showSchema>;

/** Applies and records the faults of connections, whose rows are in shared/faults/connections.ts. */
import type { AnswerLoss } from "../../../../shared/faults/connections.ts";
import { withoutAbsent } from "../../../../shared/fields.ts";
import type { Proxies } from "../../../../shared/lab/network/network.ts";
import type { LabRecorder } from "../../../../shared/lab/types.ts";
import type { SystemNetwork } from "./network/types.ts";

export function connectionFaultsOf(
  network: () => SystemNetwork | undefined,
  renewAddresses: () => void,
): Omit<Proxies, "follow"> {
  let losses = 0;
  const open = new Set<number>();
  const endLosses = (recorder: LabRecorder, { from, to }: AnswerLoss = {}) => {
    const ids = network()?.endAnswerLosses(from, to) ?? [];
    if ((from ?? to) === undefined) open.clear();
    for (const id of ids) open.delete(id);
    if (ids.length > 0) recorder.lab("end-answer-loss", { ids });
  };
  const beginLoss = (recorder: LabRecorder, loss: AnswerLoss) => {
    open.add((losses += 1));
    recorder.lab("lose-answers", { id: losses, ...withoutAbsent(loss) });
    network()?.loseAnswers(losses, loss);
    // A client may have reached its own node directly so far.
    renewAddresses();
  };
  return {
    hasFaults: () => open.size > 0,
    heal: endLosses,
    apply({ name, value }, recorder, links) {
      switch (name) {
        case "reset": {
          const { from, to } = value;
          // Throws when there is no such link.
          if (from !== undefined && to !== undefined) links.settings(from, to);
          const connections = network()?.reset(from, to) ?? 0;
          recorder.lab("reset", { ...withoutAbsent({ from, to }), connections });
          return { connections };
        }
        case "lose-answers":
          if (value.share === 0) endLosses(recorder, value);
          else beginLoss(recorder, value);
          return {};
      }
    },
  };
}

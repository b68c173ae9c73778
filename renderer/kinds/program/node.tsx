/** A program's part of the inspector of a node: its messages, and its latest stderr. */
import type { NodeId, TimeMs } from "../../../shared/ids.ts";
import { serviceNames } from "../../../shared/kinds/program/settings.ts";
import type { EventLog } from "../../../shared/trace/event-log.ts";
import type { SessionModel } from "../../../shared/trace/state/model.ts";
import { groupedCount } from "../../base/format.ts";
import { Fact, Section } from "../../base/ui/event-parts.tsx";
import inspector from "../../base/ui/inspector.module.css";
import { useAtCursor, useSteadyModel } from "../../base/use-steady-model.ts";
import { LatestOutput } from "../../hosting/views.tsx";

function messageCounts(eventLog: EventLog, node: NodeId, cursor: TimeMs | null) {
  const counts = { send: 0, receive: 0, lost: 0, request: 0 };
  for (const { at, type, name, op } of eventLog.lane(node)) {
    if (at > (cursor ?? Infinity)) break;
    if (type !== "local") counts[type] += 1;
    else if (name === "request" && op !== "internal") counts.request += 1;
  }
  return counts;
}

export function ProgramNode({ node }: { readonly node: NodeId }) {
  const model = useSteadyModel(250);
  const { counts, isPart } = useAtCursor(
    ({ eventLog, cursor }) => ({ counts: messageCounts(eventLog, node, cursor), isPart: eventLog.isPart }),
    [model, node],
  );
  if (!model.nodes.has(node)) return null;
  return (
    <>
      <Section title={isPart ? "Messages in the loaded part of the recording" : "Recorded messages"}>
        <dl className={inspector["facts"]}>
          <Fact name="Sent">
            {groupedCount(counts.send)}
            {counts.lost > 0 && `, ${groupedCount(counts.lost)} lost`}
          </Fact>
          <Fact name="Received">{groupedCount(counts.receive)}</Fact>
          <Fact name="From clients">{groupedCount(counts.request)}</Fact>
        </dl>
      </Section>
      <LatestOutput title="Latest stderr" node={node} />
    </>
  );
}

export function describeNode(node: NodeId, { nodes }: SessionModel): string | null {
  if (!nodes.has(node) && serviceNames.some((name) => name === node))
    return "It is a service that the lab offers to the nodes. No fault reaches it.";
  return nodes.get(node)?.status === "killed"
    ? "It was killed. A restart begins with an empty memory."
    : null;
}

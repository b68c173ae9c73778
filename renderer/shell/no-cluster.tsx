/** The lab without a cluster: it was started to show a recording. */
import { Network } from "lucide-react";
import { runCommand } from "../base/commands.ts";
import { Button } from "../base/ui/button.tsx";
import { EmptyState } from "../base/ui/empty-state.tsx";

export function NoCluster() {
  const start = (
    <>
      <Button variant="primary" onClick={() => runCommand("cluster.new")}>
        Start a cluster…
      </Button>
      <Button variant="quiet" onClick={() => runCommand("cluster.join")}>
        Join a cluster…
      </Button>
    </>
  );
  return (
    <EmptyState icon={Network} title="No cluster is running" action={start}>
      Start one to write to it, break it, and see what caused what. Recordings and lessons open without it.
    </EmptyState>
  );
}

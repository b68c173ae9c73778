/** The buttons of the mode Step by hand. */
import { ArrowLeft, ArrowRight, Download, FastForward, FileCode } from "lucide-react";
import { runCommand } from "../../../base/commands.ts";
import { Button } from "../../../base/ui/button.tsx";
import { Tooltip } from "../../../base/ui/tooltip.tsx";
import { useAlgorithm } from "../place/store.ts";
import { shownPosition } from "./stepping.ts";
import { useHand } from "./store.ts";

export function Moves() {
  const position = useHand(shownPosition);
  const count = useHand(({ steps }) => steps.length);
  const isOver = useHand(({ run }) => run?.letRun == null);
  return (
    <>
      <Tooltip text="Take back the last step" keys="ArrowLeft">
        <Button icon={ArrowLeft} disabled={position === 0} onClick={() => runCommand("hand.back")}>
          Back
        </Button>
      </Tooltip>
      <Tooltip text="Take the next step again" keys="ArrowRight">
        <Button icon={ArrowRight} disabled={position >= count} onClick={() => runCommand("hand.forward")}>
          Forward
        </Button>
      </Tooltip>
      <Tooltip text="Restart the nodes, deliver messages and fire timers automatically, and check the final state">
        <Button icon={FastForward} disabled={isOver} onClick={() => runCommand("hand.run")}>
          Let it run
        </Button>
      </Tooltip>
    </>
  );
}

export function HandTools() {
  const showsCode = useHand((state) => state.showsCode);
  const hasSteps = useHand(({ run }) => (run?.played.length ?? 0) > 0);
  const file = useAlgorithm(({ opened }) => opened?.file);
  return (
    <>
      <Moves />
      <Button icon={Download} disabled={!hasSteps} onClick={() => runCommand("hand.save")}>
        Save as scenario
      </Button>
      <Tooltip text="Show or hide the code">
        <Button
          variant="quiet"
          icon={FileCode}
          aria-pressed={showsCode}
          onClick={() => runCommand("hand.code")}
        >
          {file}
        </Button>
      </Tooltip>
    </>
  );
}

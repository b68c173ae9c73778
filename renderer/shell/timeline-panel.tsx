import { FilterX } from "lucide-react";
import { clockWords } from "../../shared/trace/diagram/names.ts";
import { isByHand } from "../actions/waiting.ts";
import { coneClock } from "../base/event-clock.ts";
import { hasGossip, useFeature } from "../base/features.ts";
import { useKind } from "../base/kind-views.ts";
import { isImported, useHasTimes, useShownAxis } from "../base/session/imported.ts";
import { usePointed } from "../base/pointed.ts";
import { type Detail, details } from "../base/prefs.ts";
import { useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Panel } from "../base/ui/panel.tsx";
import { Choice, WordChoice } from "../base/ui/toggle.tsx";
import { ClocksChoice } from "../timeline/story/clocks-choice.tsx";
import { HiddenRequests } from "../timeline/hidden-requests.tsx";
import { TimelineMenu } from "../timeline/menus.tsx";
import { useShownStory } from "../timeline/story/shown-story.ts";
import { KeyChoice, useSpanText } from "../timeline/subject-title.tsx";
import { Timeline } from "../timeline/timeline.tsx";
import { axisTitles } from "./view-commands.ts";
import styles from "./timeline-panel.module.css";
import { Overview } from "../session/overview.tsx";
import { BackToPresent, Transport } from "../session/transport.tsx";
import { TraceSteps } from "../timeline/trace-steps.tsx";
import { useIsProofShown } from "../base/shown-proof.ts";
import { WithProof } from "../causes/proof-panel.tsx";
import { showsDemonstration } from "../base/demonstration.ts";
import { StepRow } from "../waiting/step-bar.tsx";

const axes = ["1", "2", "3"] as const;
const axisLabels = { "1": "Time", "2": "Event order", "3": "Causal depth" } as const;

const abouts: Readonly<Record<Detail, string>> = {
  story: "Requests, values and faults, and the messages that carried them",
  messages: "Every data message with its name",
  everything: "Gossip, beliefs, heartbeats, and each recorded event (key G)",
};

const aboutsWithoutKeys: Readonly<Record<Detail, string>> = {
  story: "Faults, and the messages of the nodes",
  messages: "Every message with its name",
  everything: "Each recorded event",
};

function AxisChoice() {
  const [axis, hasTimes] = [useShownAxis(), useHasTimes()];
  const setAxis = useLab((state) => state.setAxis);
  return (
    <Choice
      label="Axis"
      options={axes.slice(hasTimes ? 0 : 1).map((name) => ({
        name,
        label: axisLabels[name],
        title: `${axisTitles[Number(name) as 1 | 2 | 3]} (key ${name})`,
      }))}
      value={String(axis) as (typeof axes)[number]}
      onChange={(name) => setAxis(Number(name) as 1 | 2 | 3)}
    />
  );
}

function Tools() {
  const detail = useLab((state) => state.detail);
  const setDetail = useLab((state) => state.setDetail);
  const only = usePointed((state) => state.only);
  const [hasKeys, { timeline }] = [useFeature("keys"), useKind()];
  const about = timeline?.levels ?? (hasKeys ? abouts : aboutsWithoutKeys);
  // Without gossip or heartbeats, the two finer levels are the same.
  const hasFinest = [useLab(hasGossip), timeline?.hasHeartbeats, detail === "everything"].includes(true);
  const offered = hasFinest ? details : details.slice(0, -1);
  // By hand, only the story has the letters. Another level, chosen by a command, shows the way back.
  const hasLevels = !useLab(isByHand) || detail !== "story";
  return (
    <>
      <BackToPresent />
      {detail !== "story" && only !== null && (
        <Button
          variant="quiet"
          icon={FilterX}
          title="Only the events of this key are drawn. Click to draw all."
          onClick={() => usePointed.setState({ only: null })}
        >
          Only {only}
        </Button>
      )}
      {detail === "story" ? <ClocksChoice /> : <AxisChoice />}
      {hasLevels && (
        <WordChoice
          label="Detail"
          options={offered.map((name) => ({ name, label: name, about: about[name] }))}
          value={detail}
          onChange={setDetail}
        />
      )}
      <TimelineMenu />
    </>
  );
}

function About() {
  const about = useShownStory((shown) => shown.about);
  const span = useSpanText();
  // Only the finest level numbers all events. The story has a switch that names its numbers.
  const clock = useLab((state) => (state.detail === "everything" ? coneClock(state) : null));
  if (useLab(isImported)) return <TraceSteps />;
  return (
    <>
      <HiddenRequests />
      {[span, about, clock && `numbers: ${clockWords[clock].name}`].filter(Boolean).join(" · ")}
    </>
  );
}

function StoryOverview() {
  return <Overview inSight={useShownStory((shown) => shown.span)} />;
}

function Time() {
  const isStory = useLab((state) => state.detail === "story");
  const [hasSteps, isLive] = [useLab(showsDemonstration), useLab(({ mode }) => mode.kind === "live")];
  const transport = <Transport overview={isStory ? <StoryOverview /> : null} />;
  if (!hasSteps) return transport;
  return (
    <>
      {!isLive && transport}
      <StepRow />
    </>
  );
}

export function TimelinePanel() {
  const isProof = useIsProofShown();
  const hasKeys = useFeature("keys");
  return (
    <Panel
      name="timeline"
      title="Timeline"
      choice={hasKeys && !isProof && <KeyChoice />}
      subtitle={isProof ? "only the steps of the proof" : <About />}
      toolbar={<Tools />}
    >
      <WithProof>
        <div className={styles["canvas"]}>
          <Timeline />
        </div>
        <Time />
      </WithProof>
    </Panel>
  );
}

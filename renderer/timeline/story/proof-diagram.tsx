/** The picture of a proof, in the place of the story level. It is always seen as a whole, so it does not move. */
import { useEffect, useMemo } from "react";
import { proofPictureOf, proofStoriesOf } from "../../../shared/pictures/story/proof.ts";
import { leaveProof, type Proved } from "../../base/shown-proof.ts";
import { selectedId, useLab } from "../../base/store.ts";
import { useSize } from "../../base/ui/use-size.ts";
import type { LevelProps } from "../event-diagram.tsx";
import { useTokens } from "../paint/use-tokens.ts";
import type { Scene } from "./scene.ts";
import { measureIn } from "./shapes.tsx";
import { StoryStage } from "./story-stage.tsx";

const stay = (): void => undefined;

export function ProofDiagram({
  proved: { proof, eventLog },
  ...level
}: LevelProps & { readonly proved: Proved }) {
  const [element, box] = useSize<HTMLDivElement>();
  const [tokens, selected] = [useTokens(), useLab(selectedId)];
  const measure = useMemo(() => measureIn(tokens), [tokens]);
  const stories = useMemo(() => proofStoriesOf(eventLog, proof), [eventLog, proof]);
  const scene = useMemo((): Scene | null => {
    if (box === null || box.width < 50 || box.height < 30) return null;
    const { story, frame, picture } = proofPictureOf(stories, { ...box, measure }, selected);
    const room = { width: picture.plot.right - picture.plot.left, em: frame.em };
    return { story, size: { ...box, em: frame.em }, room, sight: frame, picture, order: story.order };
  }, [stories, box, measure, selected]);
  const story = scene?.story ?? stories[0]!.story;
  const isElsewhere =
    selected !== null && !story.markOf.has(selected) && eventLog.event(selected)?.op !== "lab";
  useEffect(() => {
    if (isElsewhere) leaveProof();
  }, [isElsewhere]);
  return (
    <StoryStage
      {...level}
      {...{ element, box, scene, story }}
      about="only the steps and lanes of the proof"
      setView={stay}
    />
  );
}

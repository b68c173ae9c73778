import { CircleHelp, Route } from "lucide-react";
import { type ReactNode, useMemo } from "react";
import { questionTitles } from "../../shared/explain/causes/question.ts";
import { questionsAbout } from "../../shared/explain/causes/questions.ts";
import { labLane, type RecordedEvent } from "../../shared/events/event.ts";
import { eventsOfRequest } from "../../shared/trace/search/subjects.ts";
import { runCommand } from "../base/commands.ts";
import { useLab } from "../base/store.ts";
import { Link } from "../base/ui/event-parts.tsx";
import { askQuestion, inquiryOf } from "./asking.ts";
import styles from "./causes.module.css";

/** What can be asked about the selected event. `children` are further links. */
export function EventQuestions({
  event,
  children,
}: {
  readonly event: RecordedEvent;
  readonly children?: ReactNode;
}) {
  const anchor = useLab((state) => state.anchor);
  // The questions change only while the event's own request goes on.
  const progress = useLab(({ eventLog }) => event.request && eventsOfRequest(eventLog, event.request).length);
  // oxlint-disable-next-line react/exhaustive-deps
  const questions = useMemo(() => questionsAbout(inquiryOf(), event), [event, progress]);
  if (event.node === labLane) return null;
  return (
    <div className={styles["questions"]}>
      {questions.map((question) => (
        <Link key={question.kind} onClick={() => askQuestion(question)}>
          <CircleHelp aria-hidden /> {questionTitles[question.kind]}
        </Link>
      ))}
      {anchor !== null && anchor !== event.id && (
        <Link onClick={() => runCommand("path.to")}>
          <Route aria-hidden /> Find the path to here
        </Link>
      )}
      <Link onClick={() => runCommand("path.from")}>
        <Route aria-hidden />
        <span aria-live="polite">
          {anchor === event.id ? "Now select the end of the path" : "Begin a path here"}
        </span>
      </Link>
      {children}
    </div>
  );
}

/** The place that is open, under the top bar. */
import type { ReactNode } from "react";
import { kindPlace, type LabParts } from "../base/kind-views.ts";
import type { PlaceName } from "../base/places.ts";
import { useLab } from "../base/store.ts";
import { lazyPlace } from "../base/ui/lazy-place.tsx";
import { LessonsPlace } from "../catalogue/lessons-place.tsx";
import { ComparePanel } from "../compare/compare-panel.tsx";
import { HuntPanel } from "../scenarios/hunt-panel.tsx";
import { SessionsPanel } from "../session/sessions-panel.tsx";
import { InspectorColumn } from "./inspector-column.tsx";
import { Covered, Lab } from "./lab.tsx";
import styles from "./places.module.css";
import { Split } from "./split.tsx";
import { TimelinePanel } from "./timeline-panel.tsx";
import { places } from "./view-commands.ts";

const lab = <Lab />;

const Sketch = lazyPlace("Sketch", async () => (await import("../sketch/place.tsx")).SketchPlace);

const Report = lazyPlace("Report", async () => (await import("../history/place.tsx")).ReportPlace);

const labParts: LabParts = {
  timeline: <TimelinePanel />,
  inspector: <InspectorColumn />,
  split: (name, first, second) => (
    <Split name={name} second={second}>
      {first}
    </Split>
  ),
};

const pages: Partial<Record<PlaceName, { readonly about: string; readonly content: ReactNode }>> = {
  lessons: {
    about: "Predict what happens, watch the run, and then change one thing.",
    content: <LessonsPlace />,
  },
  recordings: {
    about:
      "The running cluster is always recorded. A recording opens in the lab, with the same views as the running cluster.",
    content: (
      <div className={styles["scrolled"]}>
        <SessionsPanel />
        <section className={styles["compare"]} aria-labelledby="compare-title">
          <h3 id="compare-title">Compare two runs</h3>
          <ComparePanel />
        </section>
      </div>
    ),
  },
  hunts: {
    about: "Search many seeds of one scenario for a run that violates an expectation.",
    content: <HuntPanel />,
  },
};

export function Places() {
  const place = useLab((state) => state.place);
  const [own, listed] = [kindPlace(place), pages[place]];
  const { title } = places.find(({ name }) => name === place)!;
  const page =
    place === "sketch" ? (
      <Sketch />
    ) : place === "report" ? (
      <Report />
    ) : listed === undefined ? null : (
      <div key={place} className={styles["page"]} data-part={place}>
        <header className={styles["head"]}>
          <h2>{title}</h2>
          <p>{listed.about}</p>
        </header>
        <div className={styles["body"]}>{listed.content}</div>
      </div>
    );
  return (
    <main className={styles["main"]} aria-label={title}>
      {/* The window has one timeline at a time. */}
      {own === undefined ? <Covered by={page}>{lab}</Covered> : <own.Content {...labParts} />}
    </main>
  );
}

/** The subject in the timeline's title: its key, which can be chosen here, and its span. */
import { ChevronDown } from "lucide-react";
import { useMemo, useState } from "react";
import { Command } from "cmdk";
import { usedKeys } from "../../shared/trace/clients/latest-request.ts";
import type { Subject } from "../../shared/trace/search/subject.ts";
import { minutesText, plural } from "../base/format.ts";
import { labStore, useLab } from "../base/store.ts";
import { chooseKey, useSubject } from "../base/subject.ts";
import { Button } from "../base/ui/button.tsx";
import { Popover } from "../base/ui/popover.tsx";
import { drawnTimes, useShownStory } from "./story/shown-story.ts";
import styles from "./subject-title.module.css";

const listedMax = 100;

const nameOf = ({ key, isStrong }: Subject): string =>
  key === null ? "no key" : `${isStrong ? "strong key" : "key"} ${key}`;

function KeyList({ onDone }: { readonly onDone: () => void }) {
  const { eventLog } = labStore.getState();
  const keys = useMemo(() => usedKeys(eventLog), [eventLog]);
  const [typed, setTyped] = useState("");
  const isTyped = ({ key }: Subject) => Number(key === typed);
  const found = keys
    .filter(({ key }) => key!.toLowerCase().includes(typed.toLowerCase()))
    .sort((a, b) => isTyped(b) - isTyped(a));
  const item = (label: string, key: string | null, isStrong?: boolean) => (
    <Command.Item
      key={`${isStrong} ${key}`}
      value={JSON.stringify([key, isStrong])}
      onSelect={() => {
        chooseKey(key, isStrong);
        onDone();
      }}
    >
      {label}
    </Command.Item>
  );
  return (
    <Command className={styles["keys"]} label="Find a key" shouldFilter={false} loop>
      <Command.Input data-focus placeholder="Find a key" value={typed} onValueChange={setTyped} />
      <Command.List label="Keys">
        {typed === "" && item("Follow the latest request", null)}
        {found
          .slice(0, listedMax)
          .map(({ key, isStrong }) => item(isStrong ? `${key} (strong)` : key!, key, isStrong))}
        {typed !== "" && !found.some(isTyped) && item(`Show the key “${typed}”`, typed)}
      </Command.List>
      {found.length > listedMax && <p>Type to find {plural(found.length - listedMax, "more key")}.</p>}
    </Command>
  );
}

/** Nothing before the first request or choice. */
export function KeyChoice() {
  const subject = useSubject();
  const isChosen = useLab((state) => state.subject !== null);
  const [isOpen, setOpen] = useState(false);
  if (subject.key === null && !isChosen) return null;
  const button = (
    <Button title={`${nameOf(subject)}: choose the key that all views show`} data-subject>
      <span className={styles["name"]}>{nameOf(subject)}</span>
      <ChevronDown size="1em" aria-hidden />
    </Button>
  );
  return (
    <Popover label="Choose a key" button={button} isOpen={isOpen} onOpenChange={setOpen}>
      <KeyList onDone={() => setOpen(false)} />
    </Popover>
  );
}

/** While a span is chosen: the time that the story has in sight, which may be more or less than that span. */
export function useSpanText(): string {
  const first = useLab(({ subject, cursor, eventLog }) =>
    subject?.span && cursor !== null ? eventLog.first : null,
  );
  return useShownStory((shown) =>
    first === null ? "" : [...new Set(drawnTimes(shown).map((at) => minutesText(at - first)))].join(" to "),
  );
}

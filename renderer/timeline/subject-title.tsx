/** The subject in the timeline's title: its key and the other keys of the story, which can be chosen here, and its span. */
import { ChevronDown, Square, SquareCheck } from "lucide-react";
import { Fragment, type KeyboardEvent, useMemo, useState } from "react";
import { Command } from "cmdk";
import { keyIdOf, rankOf } from "../../shared/pictures/story/followed.ts";
import { drawnKeys } from "../../shared/pictures/story/hidden-requests.ts";
import type { StoryKey } from "../../shared/pictures/story/types.ts";
import { usedKeys } from "../../shared/trace/clients/latest-request.ts";
import type { NamedKey, Subject } from "../../shared/trace/search/subject.ts";
import { minutesText, plural } from "../base/format.ts";
import { usePointed } from "../base/pointed.ts";
import { labStore, useLab } from "../base/store.ts";
import { chooseKey, drawKeys, keepKey, useSubject } from "../base/subject.ts";
import { Button } from "../base/ui/button.tsx";
import { Popover } from "../base/ui/popover.tsx";
import { useFinerKeys } from "./shown.ts";
import { drawnTimes, useShownStory } from "./story/shown-story.ts";
import styles from "./subject-title.module.css";

const listedMax = 100;

const nameOf = ({ key, isStrong }: Subject): string =>
  key === null ? "no key" : `${isStrong ? "strong key" : "key"} ${key}`;

function isSameKey(a: NamedKey, { key, isStrong }: Pick<Subject, "key" | "isStrong">): boolean {
  const { eventLog } = labStore.getState();
  return key !== null && keyIdOf(eventLog, a) === keyIdOf(eventLog, { key, isStrong });
}

/** Adds one of the user's keys to the drawn ones, or takes it away. The subject is always among them, so it may change. */
function toggle(named: NamedKey, drawn: readonly NamedKey[], subject: Subject): void {
  const own = drawn.filter((each) => rankOf(labStore.getState().eventLog, each) !== -1);
  const others = own.filter((each) => !isSameKey(each, named));
  const keys = others.length < own.length ? others : [...own, named];
  const last = keys.at(-1);
  if (last === undefined) return;
  if (!keys.some((each) => isSameKey(each, subject))) chooseKey(last.key, last.isStrong);
  drawKeys(keys.map(({ key, isStrong }) => ({ key, isStrong })));
}

const valueOf = (key: string | null, isStrong?: boolean): string => JSON.stringify([key, isStrong]);

function KeyList({ subject, onDone }: { readonly subject: Subject; readonly onDone: () => void }) {
  const { eventLog } = labStore.getState();
  const keys = useMemo(() => usedKeys(eventLog) as readonly NamedKey[], [eventLog]);
  const story = useShownStory((shown) => shown.story);
  const isLesson = usePointed((pointed) => pointed.keys.length > 0);
  const [typed, setTyped] = useState("");
  const [active, setActive] = useState("");
  const isTyped = ({ key }: NamedKey) => Number(key === typed);
  const found = keys
    .filter(({ key }) => key.toLowerCase().includes(typed.toLowerCase()))
    .sort((a, b) => isTyped(b) - isTyped(a));
  const listed = found.slice(0, listedMax);
  const drawn = story === null ? [] : drawnKeys(story, subject);
  const withBox =
    story === null || isLesson || keys.length < 2
      ? []
      : listed.filter((each) => rankOf(eventLog, each) !== -1);
  const item = (label: string, key: string | null, isStrong?: boolean, boxed?: NamedKey) => {
    const isDrawn = boxed && drawn.some((each) => isSameKey(each, boxed));
    return (
      <Command.Item
        key={`${isStrong} ${key}`}
        value={valueOf(key, isStrong)}
        aria-checked={isDrawn}
        onSelect={() => {
          chooseKey(key, isStrong);
          if (key === null) drawKeys("recent");
          else keepKey(key, isStrong);
          onDone();
        }}
      >
        {boxed && (
          <span
            aria-hidden
            data-box
            onMouseDown={(event) => event.preventDefault()}
            onClick={(event) => {
              event.stopPropagation();
              toggle(boxed, drawn, subject);
            }}
          >
            {isDrawn ? <SquareCheck size="1.2em" /> : <Square size="1.2em" />}
          </span>
        )}
        {label}
      </Command.Item>
    );
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== "Enter" || !event.shiftKey) return;
    event.preventDefault();
    const named = withBox.find(({ key, isStrong }) => valueOf(key, isStrong) === active);
    if (named !== undefined) toggle(named, drawn, subject);
  };
  return (
    <Command
      className={styles["keys"]}
      label="Find a key"
      shouldFilter={false}
      loop
      value={active}
      onValueChange={setActive}
      onKeyDown={onKeyDown}
    >
      <Command.Input data-focus placeholder="Find a key" value={typed} onValueChange={setTyped} />
      <Command.List label="Keys">
        {typed === "" && item("Follow the latest request", null)}
        {listed.map((each) =>
          item(
            each.isStrong ? `${each.key} (strong)` : each.key,
            each.key,
            each.isStrong,
            withBox.includes(each) ? each : undefined,
          ),
        )}
        {typed !== "" && !found.some(isTyped) && item(`Show the key “${typed}”`, typed)}
      </Command.List>
      {found.length > listedMax && <p>Type to find {plural(found.length - listedMax, "more key")}.</p>}
      {withBox.length > 0 && (
        <p className={styles["hint"]}>
          Choose a key to show it in all views. Its box, or Shift+Enter, shows or hides it in the story.
          Hidden marks still count in the diagram clock.
        </p>
      )}
    </Command>
  );
}

/** Longer names would leave no room for the count of what is hidden. The bands have them too. */
const namesLengthMax = 16;

/** The subject's is bold. */
function SeveralKeys({ keys, subject }: { readonly keys: readonly StoryKey[]; readonly subject: Subject }) {
  if (keys.map(({ name }) => name).join(", ").length > namesLengthMax) return plural(keys.length, "key");
  return (
    <>
      keys{" "}
      {keys.map((each, index) => (
        <Fragment key={each.name}>
          {index > 0 && ", "}
          {isSameKey(each, subject) ? <b>{each.name}</b> : each.name}
        </Fragment>
      ))}
    </>
  );
}

/** Nothing before the first request or choice. */
export function KeyChoice() {
  const subject = useSubject();
  const finer = useFinerKeys((shown) => shown.keys);
  const keys = useShownStory(({ story }) => (story === null ? finer : story.keys));
  const isChosen = useLab((state) => state.subject !== null);
  const [isOpen, setOpen] = useState(false);
  if (subject.key === null && !isChosen) return null;
  const button = (
    <Button title={`${nameOf(subject)}: choose the key that all views show`} data-subject={nameOf(subject)}>
      <span className={styles["name"]}>
        {keys === undefined ? nameOf(subject) : <SeveralKeys keys={keys} subject={subject} />}
      </span>
      <ChevronDown size="1em" aria-hidden />
    </Button>
  );
  return (
    <Popover label="Choose a key" button={button} isOpen={isOpen} onOpenChange={setOpen}>
      <KeyList subject={subject} onDone={() => setOpen(false)} />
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

/** One field for events and commands. What is typed marks events at once; the arrow keys choose a command instead. */
import { X } from "lucide-react";
import { type KeyboardEvent, useId, useMemo, useState } from "react";
import { findCommand } from "../../base/commands.ts";
import { typeSearch } from "../../base/session/searching.ts";
import { labStore, selectedId, useLab } from "../../base/store.ts";
import { IconButton } from "../../base/ui/button.tsx";
import { groupedCount } from "../../base/format.ts";
import { selectMatch } from "../../session/search.ts";
import { useLessonCommands } from "../../slides/lesson-commands.ts";
import { useMatches } from "../../timeline/use-matches.ts";
import { OfferText } from "./offer-text.tsx";
import { type Offer, offersNow, runOffer } from "./offers.ts";
import styles from "./search-field.module.css";
import { SearchHelp } from "./search-help.tsx";
import { useFound } from "./use-found.ts";

/** The number of events that match the search, and the position of the selected one, counted from the newest. */
function Found({ search }: { readonly search: string }) {
  const matches = useMatches(
    useLab((state) => state.eventLog),
    search,
  );
  const selected = useLab(selectedId);
  const place = selected !== null && matches.has(selected) ? [...matches].toReversed().indexOf(selected) : -1;
  return (
    <output className={styles["found"]}>
      {place === -1
        ? groupedCount(matches.size)
        : `${groupedCount(place + 1)} of ${groupedCount(matches.size)}`}
    </output>
  );
}

const limits = { commands: 5, described: 2, sections: 3 };

function useListed(isOpen: boolean, typed: string): readonly Offer[] {
  const isSearching = isOpen && typed.trim() !== "";
  const lessons = useLessonCommands(isSearching);
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- The commands of lessons arrive a moment later.
  const offers = useMemo(() => (isSearching ? offersNow() : []), [isSearching, lessons]);
  const found = useFound(offers, isSearching ? typed : "", limits);
  if (isSearching || !isOpen) return found;
  return [{ command: findCommand("palette")!, title: "All commands…", isHarmful: false }];
}

function leave(): void {
  labStore.getState().setSearch("");
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
}

function run(offer: Offer): void {
  leave();
  runOffer(offer);
}

export function SearchField() {
  const search = useLab((state) => state.search);
  const listId = useId();
  /** Whether offers are shown below the field. */
  const [isOpen, setOpen] = useState(false);
  /** No command is chosen until an arrow key says so, because Enter on a search for "kill" must not kill. */
  const [chosen, setChosen] = useState(-1);
  const listed = useListed(isOpen, search);
  const onKeyDown = (event: KeyboardEvent) => {
    const step = event.key === "ArrowDown" ? 1 : event.key === "ArrowUp" ? -1 : 0;
    const offer = listed[chosen];
    if (step !== 0) {
      event.preventDefault();
      setOpen(true);
      setChosen(Math.max(-1, Math.min(listed.length - 1, chosen + step)));
    } else if (event.key === "Escape") leave();
    else if (event.key === "Enter" && offer !== undefined) {
      // Otherwise the same stroke would press a button of the dialog that the command opens.
      event.preventDefault();
      run(offer);
    } else if (event.key === "Enter") {
      setOpen(false);
      labStore.getState().openPlace("lab");
      // Enter goes to the newest match first and then back in time.
      selectMatch(event.shiftKey ? 1 : -1);
    }
  };
  return (
    <search className={styles["search"]}>
      <input
        data-search
        type="text"
        role="combobox"
        aria-label="Search or command"
        aria-expanded={listed.length > 0}
        aria-controls={listId}
        aria-activedescendant={listed[chosen] && `${listId}-${chosen}`}
        placeholder="Search or command"
        autoComplete="off"
        spellCheck={false}
        value={search}
        onFocus={() => setOpen(true)}
        onBlur={() => {
          setOpen(false);
          setChosen(-1);
        }}
        onChange={(event) => {
          typeSearch(event.target.value);
          setOpen(true);
          setChosen(-1);
        }}
        onKeyDown={onKeyDown}
      />
      {search !== "" && <Found search={search} />}
      {search !== "" && <IconButton icon={X} label="Clear the search" onClick={leave} />}
      <div className={styles["below"]}>
        {listed.length > 0 && <Commands id={listId} listed={listed} chosen={chosen} onRun={run} />}
        {(isOpen || search !== "") && <SearchHelp />}
      </div>
    </search>
  );
}

function Commands(props: {
  readonly id: string;
  readonly listed: readonly Offer[];
  readonly chosen: number;
  readonly onRun: (offer: Offer) => void;
}) {
  return (
    // A <select> cannot leave the focus in the field.
    // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role
    <div id={props.id} role="listbox" aria-label="Commands">
      {props.listed.map((offer, index) => (
        <button
          key={offer.command.id}
          id={`${props.id}-${index}`}
          type="button"
          // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role
          role="option"
          tabIndex={-1}
          aria-selected={index === props.chosen}
          className={styles["option"]}
          // The list closes when the field loses the focus, which would be before the click.
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => props.onRun(offer)}
        >
          <OfferText {...offer} />
        </button>
      ))}
    </div>
  );
}

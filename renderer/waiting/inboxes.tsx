/** The waiting messages by receiver, for the live cluster and for an algorithm. */
import { Copy, X } from "lucide-react";
import {
  type ComponentProps,
  Fragment,
  type MouseEvent,
  type ReactNode,
  useEffect,
  useLayoutEffect,
  useRef,
} from "react";
import type { MessageId, NodeId } from "../../shared/ids.ts";
import type { ValueTone } from "../../shared/pictures/story/tones.ts";
import { plural } from "../../shared/text/phrases.ts";
import { colourOf, useNodeColours } from "../base/colours.ts";
import { type OfferedMessage, pointAtNext, useByHand, type Verb } from "../base/offers.ts";
import finishedStyles from "./finished.module.css";
import styles from "./inboxes.module.css";
import { focusChoice } from "./keys.ts";
import { OfferButton } from "./offer-button.tsx";

/** A flood would make the page slow, and nobody chooses among so many. */
const listedMax = 100;

interface ChipProps {
  readonly tone: ValueTone;
  readonly text: string;
  /** They stay whole when the text is cut. */
  readonly numbers?: string | undefined;
}

/** A line may end after a dot or an entry of a vector, but not within one. */
const partsOf = (numbers: string): string[] => numbers.match(/\(.*?\),?|[^,]+,?/g) ?? [];

export function Chip({ tone, text, numbers }: ChipProps) {
  const { strong, soft } = colourOf(tone);
  const title = numbers === undefined ? text : `${text} ${numbers}`;
  return (
    <span className={styles["chip"]} title={title} style={{ color: strong, background: soft }}>
      <span className={styles["chipText"]}>{text}</span>
      {numbers !== undefined && (
        <span className={styles["numbers"]}>
          {partsOf(numbers).map((part, index) => (
            <Fragment key={index}>
              {" "}
              <span>{part.trim()}</span>
            </Fragment>
          ))}
        </span>
      )}
    </span>
  );
}

export const Quiet = ({ children }: { readonly children: ReactNode }) => (
  <span className={styles["quiet"]}>{children}</span>
);

const Face = ({ label, children }: { readonly label: string; readonly children: ReactNode }) => (
  <span className={styles["face"]}>
    <kbd aria-hidden>{label}</kbd>
    <span>{children}</span>
  </span>
);

/** A choice that is one wide button, such as a timer. */
export function WideOffer({
  label,
  children,
  ...rest
}: ComponentProps<typeof OfferButton> & { readonly label: string }) {
  return (
    <OfferButton data-choice className={styles["wide"]} {...rest}>
      <Face label={label}>{children}</Face>
    </OfferButton>
  );
}

interface InboxProps {
  readonly node: string;
  /** It follows the name of the node. */
  readonly heading: ReactNode;
  /** What stands above the messages, and the list items that follow them. */
  readonly above?: ReactNode;
  readonly below?: readonly ReactNode[];
  readonly messages: readonly OfferedMessage[];
  /** Further messages, which are folded because their requests have their answers. */
  readonly finished?: readonly OfferedMessage[];
  /** Each message is one row, and a click on its words delivers it. */
  readonly isCompact?: boolean;
  /** A card has its buttons at the end of its text, and only Deliver is a word. */
  readonly isLow?: boolean;
  readonly bodyOf: (message: OfferedMessage) => ReactNode;
}

function Message({
  message,
  isCompact = false,
  isLow = false,
  bodyOf,
}: Pick<InboxProps, "isCompact" | "isLow" | "bodyOf"> & { readonly message: OfferedMessage }) {
  const { label, words, from, to, messageId, values } = message;
  // A button that is removed under the pointer reports no leave.
  useEffect(
    () => () => {
      if (useByHand.getState().next?.message === messageId) pointAtNext(null);
    },
    [messageId],
  );
  const propsOf = (verb: Verb) => ({
    "data-verb": verb,
    "aria-description": values?.join(" "),
    offer: message[verb],
    next: {
      node: to as NodeId,
      message: messageId as MessageId,
      text: verb === "deliver" ? words : `${verb} ${words}`,
      isFault: verb === "drop",
    },
  });
  const face = (
    <Face label={label}>
      <b>{words}</b> <span className={styles["sender"]}>from {from}</span> {bodyOf(message)}
    </Face>
  );
  const hasIcons = isCompact || isLow;
  return (
    <li data-message={label} className={isCompact ? undefined : styles[isLow ? "low" : "card"]}>
      {!isCompact && face}
      {/* The same buttons for all looks, so that they keep the focus when the list grows. */}
      <span className={styles["verbs"]}>
        <OfferButton data-choice className={isCompact ? styles["wide"] : undefined} {...propsOf("deliver")}>
          {isCompact ? face : "Deliver"}
        </OfferButton>
        <OfferButton {...propsOf("drop")}>{hasIcons ? <X aria-hidden /> : "Drop"}</OfferButton>
        <OfferButton {...propsOf("duplicate")}>{hasIcons ? <Copy aria-hidden /> : "Duplicate"}</OfferButton>
      </span>
    </li>
  );
}

export function Inbox({ node, heading, above, below = [], messages, finished = [], ...look }: InboxProps) {
  const { strong } = useNodeColours()(node);
  return (
    <section className={styles["inbox"]} aria-label={node}>
      <header>
        <h3>
          <i style={{ background: strong }} />
          {node}
        </h3>
        {heading}
      </header>
      {above}
      {messages.length + below.length > 0 && (
        <ul>
          {messages.slice(0, listedMax).map((message) => (
            <Message key={message.id} message={message} {...look} />
          ))}
          {messages.length > listedMax && (
            <li>
              <Quiet>and {plural(messages.length - listedMax, "later message")}</Quiet>
            </li>
          )}
          {below}
        </ul>
      )}
      {finished.length > 0 && (
        <details className={finishedStyles["finished"]}>
          <summary>
            {plural(finished.length, "message")} of{" "}
            {new Set(finished.map(({ request }) => request)).size === 1
              ? "a finished request"
              : "finished requests"}
          </summary>
          <ul>
            {finished.slice(0, listedMax).map((message) => (
              <Message key={message.id} message={message} {...look} isLow />
            ))}
          </ul>
        </details>
      )}
    </section>
  );
}

/** After a choice, another button stands under the pointer. The second click of a double click is not meant for it. */
export function ignoreSecondClick(event: MouseEvent): void {
  if (event.detail < 2) return;
  event.stopPropagation();
  event.preventDefault();
}

export function Inboxes({ children }: { readonly children: ReactNode }) {
  const focused = useRef<Element | null>(null);
  // A step removes its own button, and the keyboard must not start from the top of the page then.
  useLayoutEffect(() => {
    if (focused.current?.isConnected === false && document.activeElement === document.body) focusChoice(1);
  });
  return (
    <div
      className={styles["inboxes"]}
      onClickCapture={ignoreSecondClick}
      onFocus={({ target }) => (focused.current = target.matches(":focus-visible") ? target : null)}
    >
      {children}
    </div>
  );
}

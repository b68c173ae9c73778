/** The recorded statements to databases, each with its answer and its transaction. */
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf } from "../../../events/typed.ts";

export interface Statement {
  readonly send: RecordedEvent;
  readonly connection: number;
  readonly number: number;
  readonly text: string;
  /** False in a stream of replication. */
  readonly awaitsAnswer: boolean;
  readonly answers: { readonly send: RecordedEvent; readonly text: string }[];
  /** The name of its transaction, or its own outside of one. */
  readonly unit: string;
  readonly isInTransaction: boolean;
  /** Its transaction is still open after it. */
  readonly leavesOpen: boolean;
}

const opening = /^(?:BEGIN|START TRANSACTION|MULTI|WATCH)\b/iu;
const closing =
  /^(?:COMMIT|END|ABORT|ROLLBACK(?!.* TO )|PREPARE TRANSACTION|EXEC|DISCARD|UNWATCH)\b(?!.* AND CHAIN)|^RESET$/iu;
const quotedOrComment = /'[^']*'|"[^"]*"|\$\$.*?\$\$|\/\*.*?\*\//gu;

/** Whether a transaction is open after a text, which may have several statements. */
const isOpenAfter = (text: string, wasOpen: boolean): boolean =>
  text
    .replaceAll(quotedOrComment, "")
    .split(";")
    .reduce((isOpen, part) => (isOpen ? !closing.test(part.trim()) : opening.test(part.trim())), wasOpen);

export const hasStatements = (event: RecordedEvent): boolean =>
  event.type === "send" && detailOf(event, "send").connection !== undefined;

/** In the order in which they were sent. */
export function readStatements(eventLog: EventLog): Statement[] {
  const all: Statement[] = [];
  const byNumber = new Map<string, Statement>();
  const openTransactions = new Map<string, string>();
  for (const send of eventLog.all.filter(hasStatements).sort(timeOrder)) {
    const { connection = 0, statements = [], answers = [] } = detailOf(send, "send");
    const stream = `${send.node} ${connection}`;
    for (const { number = 0, text = "" } of statements) {
      const open = openTransactions.get(stream);
      const unit = open ?? `${stream}.${all.length}`;
      const isOpen = isOpenAfter(text, open !== undefined);
      if (isOpen) openTransactions.set(stream, unit);
      else openTransactions.delete(stream);
      const isInTransaction = isOpen || open !== undefined;
      const statement: Statement = {
        send,
        connection,
        number,
        text,
        awaitsAnswer: number > 0,
        answers: [],
        unit,
        isInTransaction,
        leavesOpen: isOpen,
      };
      all.push(statement);
      byNumber.set(`${connection} ${number}`, statement);
    }
    for (const { number, text = "" } of answers)
      byNumber.get(`${connection} ${number}`)?.answers.push({ send, text });
  }
  return all;
}

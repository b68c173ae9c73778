/**
 * The decoder of Redis' protocol, RESP 2 and 3. Commands go out and replies come back, until a replica sends PSYNC: then
 * a snapshot comes back, and after it the master's commands. A reply is a heartbeat when its command was.
 */
import { bytesText } from "../../../text/size.ts";
import type { Decoded, Decoder } from "../types.ts";
import { decoded, decoderOf, demand, type Found, type Input, type Parser, Unanswered } from "./input.ts";
import { latin1, readable, textLettersMax } from "./text.ts";

/** `type`: its first character. `words`: the first few of its strings and numbers. */
interface Value {
  readonly type: string;
  readonly words: readonly string[];
}

const wordsMax = 8;
const nameShape = /^[A-Z][A-Z0-9_.-]{0,31}$/u;
/** What replicas and sentinels send all the time, and what a sentinel sends on each new connection. */
const routine = /^(?:PING\b|INFO\b|REPLCONF ACK |CLIENT SETNAME sentinel-|\w+ __sentinel__:hello)/iu;
/** Their arguments can be passwords, which must not get into a recording. */
const secret = /^(?:AUTH|HELLO|ACL|MIGRATE)$|pass$|auth$/iu;
const subscription = /^[PS]?(?:UN)?SUBSCRIBE$/u;
const pushed = /^[ps]?(?:message|subscribe|unsubscribe)$/u;
/** After the last, which is Redis 8's, the snapshot comes on a second connection. */
const syncAnswers = new Set(["FULLRESYNC", "CONTINUE", "RDBCHANNELSYNC"]);
const keepAlive = decoded("NEWLINE", "keeps the connection alive", true);

export function respDecoder(): Decoder {
  const unanswered = new Unanswered<Decoded>();
  let isSubscriber = false;
  let isReplica = false;
  /** WAIT makes the master ask with GETACK. The ACK after that is a confirmation, and not a heartbeat. */
  let isAckWanted = false;
  const [question, answer] = [repeatsFolded(), repeatsFolded()];

  function* out(input: Input, found: Found): Parser {
    for (;;) {
      const value = yield* valueOf(input);
      let message = value ? commandOf(value) : keepAlive;
      if (isAckWanted && message.name === "REPLCONF") {
        message = decoded(message.name, message.text ?? "");
        isAckWanted = false;
      }
      if (isPoll(message)) message = question(message);
      if (subscription.test(message.name)) isSubscriber = true;
      else if (value && !isReplica) unanswered.add(message);
      // A transaction is one chunk, and is named after what it does.
      if (message.name !== "MULTI") found(message);
    }
  }

  function* back(input: Input, found: Found): Parser {
    while (!isReplica) {
      const head = yield* input.line();
      if (head === "") {
        found(keepAlive);
        continue;
      }
      const value = yield* valueAfter(head, input);
      const [first = ""] = value.words;
      if (value.type === ">" || (isSubscriber && value.type === "*" && pushed.test(first))) {
        found(pushOf(value));
        continue;
      }
      const command = unanswered.answer();
      const reply = replyOf(value, command);
      found(command && isPoll(command) ? answer(reply) : reply);
      isReplica = command?.name === "PSYNC" && syncAnswers.has(reply.name);
      if (isReplica && reply.name === "FULLRESYNC") yield* snapshot(input, found);
    }
    for (;;) {
      const value = yield* valueOf(input);
      const message = value ? commandOf(value) : keepAlive;
      isAckWanted ||= message.name === "REPLCONF";
      if (message.name === "SELECT") found({ ...message, isHeartbeat: true });
      else if (message.name !== "MULTI") found(message);
    }
  }

  return decoderOf({ out, back });
}

/** A sentinel that misses the master asks the others about it up to ten times a second. */
const isPoll = ({ name, text = "" }: Decoded): boolean =>
  name === "SENTINEL" && text.includes("is-master-down");

/** A message is a heartbeat exactly when it says the same as the one before. */
function repeatsFolded(): (message: Decoded) => Decoded {
  let last = "";
  return ({ name, text = "" }) => {
    const isRepeat = text === last;
    last = text;
    return decoded(name, text, isRepeat);
  };
}

/** A command. Null: a bare newline. */
function* valueOf(input: Input): Parser<Value | null> {
  const head = yield* input.line();
  if (head === "") return null;
  return head.startsWith("*")
    ? yield* valueAfter(head, input)
    : { type: "", words: head.trim().split(/ +/u, wordsMax) };
}

/** Reads the rest of a value. It counts the parts that are missing, so that deep nesting needs no memory. */
function* valueAfter(first: string, input: Input): Parser<Value> {
  const words: string[] = [];
  for (let head = first, missing = 1; ; head = yield* input.line()) {
    const type = head.charAt(0);
    let word: string | undefined = head.slice(1);
    if (word === "-1" && "$*".includes(type)) word = "nil";
    else if ("$=!*~>%|".includes(type)) {
      const count = Number(word);
      demand(word !== "" && Number.isSafeInteger(count) && count >= 0);
      word = undefined;
      if ("$=!".includes(type)) {
        word = latin1(yield* input.take(count, words.length < wordsMax ? textLettersMax + 1 : 0));
        demand((yield* input.line()) === "");
      }
      // Attributes ("|") are a map that stands before the value.
      else missing += type === "%" ? 2 * count : type === "|" ? 2 * count + 1 : count;
    } else if (type === "_") word = "nil";
    else demand("+-:,#(".includes(type));
    if (word !== undefined && words.length < wordsMax) words.push(word);
    missing -= 1;
    if (missing === 0) return { type: first.charAt(0), words };
  }
}

function commandOf({ words }: Value): Decoded {
  const name = (words[0] ?? "").toUpperCase();
  demand(nameShape.test(name));
  const isSetting = name === "CONFIG" || name === "SENTINEL";
  const isSecret = secret.test(name) || (isSetting && words.some((word) => secret.test(word)));
  const text = isSecret ? name : readable([name, ...words.slice(1)].join(" "));
  return decoded(name, text, routine.test(text));
}

/** A status or an error is named by its first word, such as OK or READONLY. */
function replyOf({ type, words }: Value, command: Decoded | undefined): Decoded {
  const said = words.join(" ");
  const [first = ""] = "+-!".includes(type) ? said.split(" ", 1) : [];
  const text = `${readable(said) || "nothing"}${command ? ` for ${command.name}` : ""}`;
  return decoded(nameShape.test(first) ? first : "REPLY", text, command?.isHeartbeat);
}

function pushOf({ words }: Value): Decoded {
  const name = (words[0] ?? "").toUpperCase();
  const text = readable(words.join(" "));
  return decoded(nameShape.test(name) ? name : "PUSH", text, routine.test(text));
}

/** A snapshot from disk has its length in front. One that is streamed has a random mark in front, and again behind. */
function* snapshot(input: Input, found: Found): Parser {
  let head = yield* input.line();
  for (; head === ""; head = yield* input.line()) found(keepAlive);
  const [, length, mark] = /^\$(?:(\d+)|EOF:(.{40}))$/u.exec(head) ?? [];
  demand(length !== undefined || mark !== undefined);
  const bytes = mark === undefined ? Number(length) : yield* input.skipPast(mark);
  if (mark === undefined) yield* input.skip(bytes);
  found(decoded("RDB", `a snapshot of ${bytesText(bytes)}`));
}

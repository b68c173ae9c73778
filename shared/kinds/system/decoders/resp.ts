/**
 * The decoder of Redis' protocol, RESP 2 and 3. Commands go out and replies come back, until a replica sends PSYNC: then
 * a snapshot comes back, and after it the master's commands. A reply is a heartbeat when its command was.
 */
import { bytesText } from "../../../text/size.ts";
import { cutAtPassword, hidden, mentionsPassword } from "../passwords.ts";
import type { Decoded, Decoder } from "../types.ts";
import type { OnExchange } from "./effects.ts";
import {
  decoded,
  decoderOf,
  demand,
  type Found,
  type Input,
  type Parser,
  statementPart,
  Unanswered,
} from "./input.ts";
import { RespEffects, type Value, writeCommands } from "./resp-effects.ts";
import { ReplyMode, subscription, Subscriptions } from "./resp-modes.ts";
import { compactCode, latin1, readable, statementLettersMax } from "./text.ts";

interface Command extends Decoded {
  /** Its answer can have a password, or quote one. */
  readonly isSecret?: boolean;
}

/** Maximum number of words in the short text of a message. */
const wordsMax = 8;
/** A longer script is left out, so that its keys and arguments can be read. */
const scriptLettersMax = 600;
const scriptCommand = /^EVAL(?:_RO)?$/iu;
const nameShape = /^[A-Z][A-Z0-9_.-]{0,31}$/u;
/** What replicas and sentinels send all the time, and what a sentinel sends on each new connection. */
const routine = /^(?:PING\b|INFO\b|REPLCONF ACK |CLIENT SETNAME sentinel-|\w+ __sentinel__:hello)/iu;
/** Their arguments can be passwords, which must not get into a recording. */
const secret = /^(?:AUTH|HELLO|ACL|MIGRATE)$|pass(?:word)?$|auth$/iu;
const pushed = /^[ps]?(?:message|subscribe|unsubscribe)$/u;
/** After the last, which is Redis 8's, the snapshot comes on a second connection. */
const syncAnswers = new Set(["FULLRESYNC", "CONTINUE", "RDBCHANNELSYNC"]);
const keepAlive = decoded("NEWLINE", "keeps the connection alive", true);

export function respDecoder(onExchange?: OnExchange): Decoder {
  const effects = onExchange && new RespEffects(onExchange);
  const replyMode = new ReplyMode();
  let subscriptions = new Subscriptions();
  const unanswered = new Unanswered<
    Command & { readonly arity: number; readonly first: string | undefined }
  >();
  let count = 0;
  /** The answer to EXEC has the answers to all commands since MULTI. */
  let hasSecretQueued = false;
  /** RESP 3 has a type for pushed messages. */
  let hasPushType = false;
  let isReplica = false;
  /** WAIT makes the master ask with GETACK. The ACK after that is a confirmation, and not a heartbeat. */
  let isAckWanted = false;
  const [question, answer] = [repeatsFolded(), repeatsFolded()];

  function* out(input: Input, found: Found): Parser {
    for (;;) {
      const value = yield* valueOf(input);
      const isAnswered = value !== null && !isReplica && replyMode.isAnswered(value.words);
      let message: Command = value ? commandOf(value, isAnswered ? (count += 1) : 0) : keepAlive;
      if (isAckWanted && message.name === "REPLCONF") {
        message = decoded(message.name, message.text ?? "");
        isAckWanted = false;
      }
      if (isPoll(message)) message = question(message);
      hasSecretQueued = message.name !== "MULTI" && (hasSecretQueued || message.isSecret === true);
      if (message.name === "EXEC") message = { ...message, isSecret: hasSecretQueued };
      if (isAnswered && !unanswered.add({ ...message, arity: value.length - 1, first: value.words[1] })) {
        // A count cannot stand for a command with several replies.
        demand(!subscription.test(message.name));
        if (message.statement) message = { ...message, statement: { ...message.statement, unpaired: true } };
      }
      found(message);
    }
  }

  function isPush({ type, words: [first = ""] }: Value): boolean {
    hasPushType ||= type === ">";
    if (hasPushType || type !== "*" || !pushed.test(first)) return type === ">";
    return !subscriptions.isEmpty || unanswered.isEmpty || subscription.test(unanswered.oldest?.name ?? "");
  }

  function* back(input: Input, found: Found): Parser {
    while (!isReplica) {
      const head = yield* input.line();
      if (head === "") {
        found(keepAlive);
        continue;
      }
      const onResult = unanswered.oldest?.name === "EXEC" ? effects?.executed.bind(effects) : undefined;
      const value = yield* onResult ? resultsAfter(head, input, onResult) : valueAfter(head, input);
      if (isPush(value)) {
        const push = pushOf(value);
        if (subscriptions.confirm(push.name, Number(value.words[2]), unanswered.oldest)) unanswered.answer();
        found(push);
        continue;
      }
      const isAsked = !unanswered.isEmpty;
      const command = unanswered.answer();
      const reply = replyOf(value, command);
      if (isAsked) effects?.answered(command, value);
      if (reply.name === "RESET") subscriptions = new Subscriptions();
      if (reply.name === "RESET" || command?.name === "HELLO") hasPushType = value.type === "%";
      found(command && isPoll(command) ? answer(reply) : reply);
      isReplica = command?.name === "PSYNC" && syncAnswers.has(reply.name);
      if (isReplica && reply.name === "FULLRESYNC") yield* snapshot(input, found);
    }
    for (;;) {
      const value = yield* valueOf(input);
      const message = value ? commandOf(value, 0) : keepAlive;
      isAckWanted ||= message.name === "REPLCONF";
      found(message.name === "SELECT" ? { ...message, isHeartbeat: true } : message);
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
  if (head.startsWith("*")) return yield* valueAfter(head, input);
  const words = head.trim().split(/ +/u);
  return { type: "", words, length: words.length };
}

/** Reads the rest of a value. It counts the parts that are missing, so that deep nesting needs no memory. */
function* valueAfter(first: string, input: Input): Parser<Value> {
  const words: string[] = [];
  const length = first === "_" ? -1 : Number(/^[$*](.+)/u.exec(first)?.[1] ?? 0);
  let room = statementLettersMax + 2;
  for (let head = first, missing = 1; ; head = yield* input.line()) {
    const type = head.charAt(0);
    let word: string | undefined = head.slice(1);
    if (word === "-1" && "$*".includes(type)) word = "nil";
    else if ("$=!*~>%|".includes(type)) {
      const count = Number(word);
      demand(word !== "" && Number.isSafeInteger(count) && count >= 0);
      word = undefined;
      if ("$=!".includes(type)) {
        word = latin1(yield* input.take(count, Math.max(0, room)));
        if (words.length === 1 && scriptCommand.test(words[0]!)) word = describeScript(word, count);
        demand((yield* input.line()) === "");
      }
      // Attributes ("|") are a map that stands before the value.
      else missing += type === "%" ? 2 * count : type === "|" ? 2 * count + 1 : count;
    } else if (type === "_") word = "nil";
    else demand("+-:,#(".includes(type));
    if (word !== undefined && room > 0) {
      words.push(word);
      room -= word.length + 1;
    }
    missing -= 1;
    if (missing === 0) return { type: first.charAt(0), words, length };
  }
}

/** Reads the answer to EXEC, and hands over each command's result. The value has the words of the first. */
function* resultsAfter(
  head: string,
  input: Input,
  onResult: (position: number, result: Value) => void,
): Parser<Value> {
  if (!/^\*\d+$/u.test(head)) return yield* valueAfter(head, input);
  const length = Number(head.slice(1));
  let words: readonly string[] = [];
  for (let position = 0; position < length; position += 1) {
    const result = yield* valueAfter(yield* input.line(), input);
    if (position === 0) words = result.words;
    onResult(position, result);
  }
  return { type: "*", words, length };
}

function describeScript(script: string, bytes: number): string {
  if (mentionsPassword(script)) return "a script with a password";
  return bytes > scriptLettersMax ? `a script of ${bytesText(bytes)}` : compactCode(script);
}

const shortText = (words: readonly string[]): string =>
  readable(cutAtPassword(words.slice(0, wordsMax).join(" ")));

/** Quotes show where an empty word is, and where one with spaces ends. */
const wholeText = (words: readonly string[]): string =>
  cutAtPassword(words.map((word) => (word === "" || /[ \n]/u.test(word) ? `"${word}"` : word)).join(" "));

function commandOf({ words }: Value, number: number): Command {
  const name = (words[0] ?? "").toUpperCase();
  demand(nameShape.test(name));
  const isSetting = name === "CONFIG" || name === "SENTINEL";
  const hasPassword = secret.test(name) || (isSetting && words.some((word) => secret.test(word)));
  const shown = hasPassword ? [name] : [name, ...words.slice(1)];
  const text = shortText(shown);
  if (routine.test(text)) return decoded(name, text, true);
  return {
    name,
    text,
    statement: statementPart(subscription.test(name) ? 0 : number, wholeText(shown)),
    isSecret: hasPassword || words.some(mentionsPassword),
    ...(writeCommands.has(name) && { isWrite: true }),
    // A transaction is one chunk, and is named after what it does.
    ...(name === "MULTI" && { isPreamble: true }),
  };
}

/** A status or an error is named by its first word, such as OK or READONLY. An unknown command may be a secret one. */
function replyOf({ type, words }: Value, command: Command | undefined): Decoded {
  const isStatus = "+-!".includes(type);
  const [first = ""] = isStatus ? (words[0] ?? "").split(" ", 1) : [];
  const name = nameShape.test(first) ? first : "REPLY";
  const isSecret = command === undefined || command.isSecret === true;
  const shown = !isSecret ? words : [name === "REPLY" ? hidden : name];
  const text = `${shortText(shown) || "nothing"}${command ? ` for ${command.name}` : ""}`;
  if (command?.statement === undefined) return decoded(name, text, command?.isHeartbeat);
  const whole = isStatus ? cutAtPassword(shown.join(" ")) : wholeText(shown);
  return { name, text, answer: statementPart(command.statement.number, whole || "nothing") };
}

function pushOf({ words }: Value): Decoded {
  const first = (words[0] ?? "").toUpperCase();
  const name = nameShape.test(first) ? first : "PUSH";
  const text = shortText(words);
  return routine.test(text)
    ? decoded(name, text, true)
    : { name, text, statement: statementPart(0, wholeText(words)) };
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

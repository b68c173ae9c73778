/** Tells what the commands of one connection to Redis have changed. */
import type { Decoded } from "../types.ts";
import { addNames, joinedNames, nameOfKeyWrite } from "../write-names.ts";
import { namedAs, type Effects, type Exchange, type OnExchange, stronger } from "./effects.ts";

/** Those with the flag `readonly` in the answer to COMMAND. */
const reads = `BITCOUNT BITFIELD_RO BITPOS DBSIZE DUMP EVALSHA_RO EVAL_RO EXISTS EXPIRETIME FCALL_RO GEODIST GEOHASH
  GEOPOS GEORADIUSBYMEMBER_RO GEORADIUS_RO GEOSEARCH GET GETBIT GETRANGE HEXISTS HEXPIRETIME HGET HGETALL HKEYS HLEN
  HMGET HPEXPIRETIME HPTTL HRANDFIELD HSCAN HSTRLEN HTTL HVALS KEYS LCS LINDEX LLEN LOLWUT LPOS LRANGE MEMORY MGET OBJECT
  PEXPIRETIME PFCOUNT PTTL RANDOMKEY SCAN SCARD SDIFF SINTER SINTERCARD SISMEMBER SMEMBERS SMISMEMBER SORT_RO
  SRANDMEMBER SSCAN STRLEN SUBSTR SUNION TOUCH TTL TYPE XINFO XLEN XPENDING XRANGE XREAD XREVRANGE ZCARD ZCOUNT ZDIFF
  ZINTER ZINTERCARD ZLEXCOUNT ZMSCORE ZRANDMEMBER ZRANGE ZRANGEBYLEX ZRANGEBYSCORE ZRANK ZREVRANGE ZREVRANGEBYLEX
  ZREVRANGEBYSCORE ZREVRANK ZSCAN ZSCORE ZUNION JSON.GET JSON.MGET FT.SEARCH`;
/** These concern the connection or the server, and no data. */
const housekeeping = `ASKING AUTH CLIENT CLUSTER COMMAND CONFIG DISCARD ECHO HELLO INFO LASTSAVE MONITOR MULTI PING PSYNC
  PUBSUB QUIT READONLY READWRITE REPLCONF RESET ROLE SCRIPT SELECT SENTINEL SLOWLOG TIME UNWATCH WAIT WAITAOF WATCH`;
const harmless = new Set(`${reads} ${housekeeping}`.split(/\s+/u));
/**
 * Those with the flag `write`, and those that publish. Some with that flag, such as SORT, write only with an option, and
 * are left out. A command that is in neither list may be a write.
 */
export const writeCommands: ReadonlySet<string> = new Set(
  `APPEND BITOP BLMOVE BLMPOP BLPOP BRPOP BRPOPLPUSH BZMPOP BZPOPMAX BZPOPMIN COPY DECR DECRBY DEL EXPIRE EXPIREAT
  FLUSHALL FLUSHDB GEOADD GEOSEARCHSTORE GETDEL GETSET HDEL HINCRBY HINCRBYFLOAT HMSET HSET HSETNX INCR INCRBY
  INCRBYFLOAT LINSERT LMOVE LMPOP LPOP LPUSH LPUSHX LREM LSET LTRIM MIGRATE MOVE MSET MSETNX PERSIST PEXPIRE PEXPIREAT
  PFADD PFMERGE PSETEX RENAME RENAMENX RESTORE RPOP RPOPLPUSH RPUSH RPUSHX SADD SDIFFSTORE SET SETBIT SETEX SETNX
  SETRANGE SINTERSTORE SMOVE SPOP SREM SUNIONSTORE SWAPDB UNLINK XACK XADD XAUTOCLAIM XCLAIM XDEL XREADGROUP XSETID
  XTRIM ZADD ZDIFFSTORE ZINCRBY ZINTERSTORE ZMPOP ZPOPMAX ZPOPMIN ZRANGESTORE ZREM ZREMRANGEBYLEX ZREMRANGEBYRANK
  ZREMRANGEBYSCORE ZUNIONSTORE PUBLISH SPUBLISH`.split(/\s+/u),
);
/**
 * These reply 0 only if they have changed nothing. Others do not: HSET and ZADD count no updates, DECR replies with a
 * value, and SINTERSTORE deletes its destination when the result is empty.
 */
const countingCommands: ReadonlySet<string> = new Set(
  `COPY DEL EXPIRE EXPIREAT HDEL HSETNX LINSERT LPUSHX LREM MSETNX PERSIST PEXPIRE PEXPIREAT PFADD RENAMENX RPUSHX SADD
  SETNX SREM UNLINK XACK XDEL XTRIM ZREM ZREMRANGEBYLEX ZREMRANGEBYRANK ZREMRANGEBYSCORE`.split(/\s+/u),
);
const script = /^(?:EVAL|EVALSHA|FCALL)$/u;
/** After another error, a script may have done a part of its work. */
const notStarted = /^(?:NOSCRIPT|NOAUTH|NOPERM|LOADING|BUSY|READONLY|MASTERDOWN|MOVED|ASK|CLUSTERDOWN)$/u;
/** These take something from a key, if it has something. Only their answer tells whether they wrote. */
const taking = /POP|MOVE$|^(?:GETDEL|MIGRATE|XREADGROUP|XCLAIM|XAUTOCLAIM)$/u;
const entryId = /^\d+-\d+$/u;
/** In a longer transaction, the further pops and counting commands count as writes. */
const queuedMax = 1_000;

/** A value of the protocol. `type`: its first character. `words`: its strings and numbers, as far as a statement has room. */
export interface Value {
  readonly type: string;
  readonly words: readonly string[];
  /** That of an array or a string. It is -1 for nil. */
  readonly length: number;
}

const isNil = ({ length }: Value): boolean => length === -1;
const isError = ({ type }: Value): boolean => type === "-" || type === "!";
/** The first word of a status or an error. */
const codeOf = ({ type, words: [text = ""] }: Value): string =>
  "+-!".includes(type) ? text.split(" ", 1)[0]! : "";

/** Whether a command that pops or moves has found nothing. Redis has several ways to say so. */
function hasFoundNothing(name: string, reply: Value): boolean {
  const { type, words } = reply;
  if (!writeCommands.has(name) || !taking.test(name)) return false;
  // An empty array, map or set has no words. An empty string is an element, and has one.
  if (isNil(reply) || words.length === 0) return true;
  // Its answer names each stream, also one without entries.
  if (name === "XREADGROUP") return !words.some((word) => entryId.test(word));
  // Its answer begins with a cursor.
  if (name === "XAUTOCLAIM") return words.length === 1;
  return (type === ":" && words[0] === "0") || codeOf(reply) === "NOKEY";
}

/** LINSERT replies -1 if it has not found its pivot. */
const isZeroCount = ({ type, words }: Value): boolean => type === ":" && Number(words[0]) <= 0;

/** `first`: its first argument, which is the text, the hash or the name of a script. */
type Command = Decoded & { readonly first: string | undefined };

function effectOf({ name, isHeartbeat, first, statement }: Command, reply: Value): Effects {
  if (isHeartbeat || harmless.has(name) || hasFoundNothing(name, reply)) return { effect: "none" };
  if (countingCommands.has(name) && isZeroCount(reply)) return { effect: "write", actualEffect: "none" };
  // Without the option GET, nil means that the condition of a SET has failed. The text may be cut before that option.
  const mayHaveFailed = name === "SET" && isNil(reply) && !/ GET\b/iu.test(statement?.text ?? "");
  if (writeCommands.has(name) && !mayHaveFailed) return { effect: "write" };
  return { effect: "unknown", doubts: [script.test(name) ? `${name} ${first}` : name] };
}

/** A client sends a script by its hash or whole, as the server needs it, so both have one name. */
function writesOf({ name, isHeartbeat, first = "" }: Command): string[] {
  if (isHeartbeat || harmless.has(name) || name === "EXEC") return [];
  if (name === "FCALL" && /^\w{1,64}$/u.test(first)) return [`${name} ${first}`];
  if (writeCommands.has(name)) return [nameOfKeyWrite(name, first)];
  return [name === "EVALSHA" ? "EVAL" : name];
}

/** The commands since MULTI. */
class Transaction {
  /** Of the command that is most surely a write. */
  exchange: Exchange | undefined;
  readonly writes = new Set<string>();
  /** By position: the commands whose effect only the answer to EXEC tells. */
  readonly #pops = new Map<number, Command>();
  /** The positions of the counting commands. They have changed nothing until their results say otherwise. */
  readonly #counting = new Set<number>();
  #length = 0;

  queue(command: Command | undefined, exchange: Exchange): void {
    const isPop = command !== undefined && taking.test(command.name) && this.#pops.size < queuedMax;
    if (isPop) this.#pops.set(this.#length, command);
    const isCounting = countingCommands.has(exchange.name) && this.#counting.size < queuedMax;
    if (isCounting) this.#counting.add(this.#length);
    this.exchange = stronger<Exchange>(this.exchange, {
      ...exchange,
      ...(isPop && { effect: "none" }),
      ...(isCounting && { actualEffect: "none" }),
    });
    addNames(this.writes, exchange.writes ?? []);
    this.#length += 1;
  }

  takeResult(position: number, result: Value): void {
    if (isError(result)) return;
    const pop = this.#pops.get(position);
    if (pop !== undefined) this.exchange = stronger(this.exchange, exchangeOf(pop, result));
    if (this.#counting.has(position) && !isZeroCount(result))
      this.exchange = { ...this.exchange!, actualEffect: undefined };
  }
}

const exchangeOf = (command: Command | undefined, reply: Value): Exchange => ({
  ...namedAs(command?.name),
  words: command?.statement?.text ?? "",
  writes: command ? writesOf(command) : [],
  ...(command ? effectOf(command, reply) : { effect: "unknown" }),
});

/** An EXEC has the name and the effect of what was queued. */
export class RespEffects {
  readonly #onExchange: OnExchange;
  #transaction = new Transaction();

  constructor(onExchange: OnExchange) {
    this.#onExchange = onExchange;
  }

  /** Takes one element of the answer to EXEC, before `answered` gets that answer. */
  executed(position: number, result: Value): void {
    this.#transaction.takeResult(position, result);
  }

  /** `command` is missing if too many were waiting. */
  answered(command: Command | undefined, reply: Value): void {
    let exchange = exchangeOf(command, reply);
    const { name, words } = exchange;
    if (codeOf(reply) === "QUEUED") return this.#transaction.queue(command, exchange);
    const writes = name === "EXEC" ? joinedNames(this.#transaction.writes) : (exchange.writes ?? []);
    if (name === "EXEC") exchange = { name, effect: "none", ...this.#transaction.exchange, words, writes };
    if (name === "MULTI" && !isError(reply)) this.#transaction = new Transaction();
    const isRefused = isError(reply) && (!script.test(name) || notStarted.test(codeOf(reply)));
    const isAborted = name === "EXEC" && isNil(reply);
    this.#onExchange(
      isRefused || isAborted
        ? { name: exchange.name, words, writes, effect: isRefused ? "refused" : "none" }
        : exchange,
    );
  }
}

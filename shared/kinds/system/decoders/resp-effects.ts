/** Tells what the commands of one connection to Redis have changed. */
import type { Decoded } from "../types.ts";
import { type Exchange, type OnExchange, stronger } from "./effects.ts";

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
const script = /^(?:EVAL|EVALSHA|FCALL)$/u;
/** After another error, a script may have done a part of its work. */
const notStarted = /^(?:NOSCRIPT|NOAUTH|NOPERM|LOADING|BUSY|READONLY|MASTERDOWN|MOVED|ASK|CLUSTERDOWN)$/u;
/** With the answer nil, these have done nothing. */
const idleWithNil = /POP|LMOVE$|^XREADGROUP$|^EXEC$/u;

interface Reply {
  /** The first word of a status or an error. */
  readonly name: string;
  readonly isError: boolean;
  readonly isNil: boolean;
}

/** `first`: its first argument, which is the text, the hash or the name of a script. */
type Command = Decoded & { readonly first: string | undefined };

function effectOf(
  { name, isHeartbeat, first, statement }: Command,
  { isNil }: Reply,
): Pick<Exchange, "effect" | "doubts"> {
  if (isHeartbeat || harmless.has(name)) return { effect: "none" };
  // Without the option GET, nil means that the condition of a SET has failed. The text may be cut before that option.
  const mayHaveFailed = name === "SET" && isNil && !/ GET\b/iu.test(statement?.text ?? "");
  if (writeCommands.has(name) && !mayHaveFailed) return { effect: "write" };
  return { effect: "unknown", doubts: [script.test(name) ? `${name} ${first}` : name] };
}

/** An EXEC has the name and the effect of what was queued. */
export class RespEffects {
  readonly #onExchange: OnExchange;
  #queued: Exchange | undefined;

  constructor(onExchange: OnExchange) {
    this.#onExchange = onExchange;
  }

  /** `command` is missing if too many were waiting. */
  answered(command: Command | undefined, reply: Reply): void {
    const name = command?.name ?? "a request";
    const words = command?.statement?.text ?? "";
    let exchange: Exchange = { name, words, ...(command ? effectOf(command, reply) : { effect: "unknown" }) };
    if (reply.name === "QUEUED") {
      this.#queued = stronger(this.#queued, exchange);
      return;
    }
    if (name === "EXEC") exchange = { name, effect: "none", ...this.#queued, words };
    if (name === "MULTI" && !reply.isError) this.#queued = undefined;
    const isRefused = reply.isError && (!script.test(name) || notStarted.test(reply.name));
    const isIdle = reply.isNil && idleWithNil.test(name);
    this.#onExchange(
      isRefused || isIdle ? { name: exchange.name, words, effect: isRefused ? "refused" : "none" } : exchange,
    );
  }
}

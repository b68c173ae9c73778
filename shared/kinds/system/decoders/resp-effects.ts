/** Tells what the commands of one connection to Redis have changed. */
import type { Decoded } from "../types.ts";
import { type Effect, type Exchange, type OnExchange, stronger } from "./effects.ts";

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
const script = /^(?:EVAL|EVALSHA|FCALL)$/u;
/** They read or write, by their options. A dot marks the command of a module. */
const ambiguous = /^(?:SORT|BITFIELD|GETEX|GEORADIUS\w*|ACL|FUNCTION)$|\./u;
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

function effectOf({ name, isHeartbeat }: Decoded): Effect {
  if (isHeartbeat || harmless.has(name)) return "none";
  return script.test(name) || ambiguous.test(name) ? "unknown" : "write";
}

/** An EXEC has the name and the effect of what was queued. */
export class RespEffects {
  readonly #onExchange: OnExchange;
  #queued: Exchange | undefined;

  constructor(onExchange: OnExchange) {
    this.#onExchange = onExchange;
  }

  /** `command` is missing if too many were waiting. */
  answered(command: Decoded | undefined, reply: Reply): void {
    const name = command?.name ?? "a request";
    const words = command?.statement?.text ?? "";
    let exchange: Exchange = { name, words, effect: command ? effectOf(command) : "unknown" };
    if (reply.name === "QUEUED") {
      this.#queued = stronger(this.#queued, exchange);
      return;
    }
    if (name === "EXEC") exchange = { name, effect: "none", ...this.#queued, words };
    if (name === "MULTI" && !reply.isError) this.#queued = undefined;
    const isRefused = reply.isError && (!script.test(name) || notStarted.test(reply.name));
    const isIdle = reply.isNil && idleWithNil.test(name);
    this.#onExchange({ ...exchange, effect: isRefused ? "refused" : isIdle ? "none" : exchange.effect });
  }
}

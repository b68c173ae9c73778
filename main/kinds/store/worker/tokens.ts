/**
 * Seals the data that a client carries between requests: a causal context, or a causal session.
 *
 * Both mean something only in the cluster that issued them. A context from another cluster would hide writes, and a
 * made-up session would wait for writes that never come. So each carries the cluster's name and a seal: a short SHA-256
 * over the text and the cluster's secret. One that was cut off, changed or issued elsewhere is refused with a sentence.
 * Clusters that use the well-known default secret differ only by their names.
 *
 * The text is base64url of the JSON `{"v":1,"cluster":…,"context":…}` (or `"session"`), then a dot and the seal. The
 * nodes of a context are sorted, so that equal contexts have equal texts. The keys of a session keep their order.
 */
import { hash } from "node:crypto";
import { isContext } from "../../../../shared/clock/dotted.ts";
import type { VectorClock } from "../../../../shared/clock/vector-clock.ts";
import { isSession } from "../../../../shared/kinds/store/replication/session.ts";
import type { Session } from "../../../../shared/kinds/store/replication/types.ts";
import { parseJson } from "../../../../shared/text/json.ts";
import { HttpError } from "../../../worker/http/http.ts";
import { jsonProblem } from "../../../worker/limits/json.ts";

const version = 1;
/** The seal has 96 bits of the hash. Because the rest is missing, nobody can continue the hash to extend the text. */
const sealChars = 16;

type Kind = "context" | "session";

export class Tokens {
  readonly #cluster: string;
  readonly #key: string;
  /** The beginning of every text. */
  readonly #head: string;

  constructor(cluster: string, secret: string) {
    this.#cluster = cluster;
    this.#head = `{"v":${version},"cluster":${JSON.stringify(cluster)},`;
    this.#key = hash("sha256", `lightcone token\n${secret}`);
  }

  ofContext(context: VectorClock): string {
    return this.#write("context", textOf(context));
  }

  ofSession(session: Session): string {
    const contexts = Object.entries(session).map(
      ([key, context]) => `${JSON.stringify(key)}:${textOf(context)}`,
    );
    return this.#write("session", `{${contexts.join(",")}}`);
  }

  /** Throws HttpError. */
  readContext(text: string): VectorClock {
    const content = this.#read("context", text);
    if (isContext(content)) return content;
    throw damaged("context");
  }

  /** Throws HttpError. */
  readSession(text: string): Session {
    const content = this.#read("session", text);
    if (isSession(content)) return content;
    throw damaged("session");
  }

  #write(kind: Kind, content: string): string {
    const encoded = Buffer.from(`${this.#head}"${kind}":${content}}`).toString("base64url");
    return `${encoded}.${this.#seal(encoded)}`;
  }

  #read(kind: Kind, text: string): unknown {
    const dot = text.lastIndexOf(".");
    const encoded = dot === -1 ? text : text.slice(0, dot);
    const json = Buffer.from(encoded, "base64url").toString("utf8");
    if (jsonProblem(json) !== null) throw damaged(kind);
    const written = parseJson(json) as Readonly<Record<string, unknown>> | null | undefined;
    if (written?.["v"] !== version || !Object.hasOwn(written, kind)) throw damaged(kind);
    if (written["cluster"] !== this.#cluster) {
      const other = JSON.stringify(written["cluster"]);
      throw new HttpError(
        "bad_context",
        `This ${kind} was issued by cluster ${other}, and this is "${this.#cluster}"; ${remedy[kind]}.`,
      );
    }
    if (dot === -1 || text.slice(dot + 1) !== this.#seal(encoded)) {
      throw new HttpError(
        "bad_context",
        `This ${kind} is not valid for this cluster (it was changed, truncated, or issued by another cluster); ${remedy[kind]}.`,
      );
    }
    return written[kind];
  }

  #seal(encoded: string): string {
    return hash("sha256", `${this.#key}${encoded}`, "base64url").slice(0, sealChars);
  }
}

const remedy: Readonly<Record<Kind, string>> = {
  context: "read the key and send back the context you get",
  session: "begin a new session with ?consistency=causal",
};

const damaged = (kind: Kind) =>
  new HttpError(
    "bad_input",
    `This is not a ${kind}, or only a part of one; send it exactly as an earlier response returned it, or ${remedy[kind]}.`,
  );

/**
 * The clock as JSON with sorted names. Written by hand because every answer has one; names of nodes need no escaping.
 */
const textOf = (clock: VectorClock) =>
  `{${Object.keys(clock)
    .sort()
    .map((node) => `"${node}":${clock[node]}`)
    .join(",")}}`;

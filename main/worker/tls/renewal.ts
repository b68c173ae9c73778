/**
 * Keeps the node's TLS files up to date, and tells the operator before the certificate expires.
 *
 * A renewal must not make things worse. So new files are refused while they have a flaw that those in use do not have.
 * That also covers files that are replaced one after the other: the set is taken when it fits together again.
 */
import { TextError } from "../../files/text.ts";
import { watchFiles } from "../../files/watch.ts";
import type { Notice } from "../../terminal/notices.ts";
import { OptionsError } from "../options.ts";
import { readTlsFiles, type TlsFiles, type TlsPaths, type Validity } from "./files.ts";
import { type Flaw, flawsOf, timeText } from "./flaws.ts";

const dayMs = 86_400_000;
const reviewEveryMs = 1_000;

/** cert-manager renews when a third of the lifetime is left, so a sixth means that a renewal is overdue. */
const isNearItsEnd = ({ fromMs, untilMs }: Validity, nowMs: number): boolean =>
  untilMs - nowMs < Math.min(30 * dayMs, (untilMs - fromMs) / 6);

export class Renewal {
  /** The files in use. */
  files: TlsFiles;
  readonly #paths: TlsPaths;
  /** The host that the node advertises. */
  readonly #host: string;
  readonly #notice: Notice;
  readonly #endWatch: () => void;
  #review: NodeJS.Timeout | undefined;
  /** Files that were refused, and when the passing of time may change that. */
  #refused: { readonly files: TlsFiles; readonly againAtMs: number } | null = null;
  /** When each warning about the files in use was last given. */
  readonly #warnedAtMs = new Map<string, number>();

  /** Rejects with OptionsError for files that cannot work. Flaws that may pass, or only hinder peers, are notices. */
  static async start(paths: TlsPaths, host: string, notice: Notice): Promise<Renewal> {
    const renewal = new Renewal(paths, host, notice);
    const flaws = await flawsOf(renewal.files, host, Date.now()).catch((error) => renewal.#refuse(error));
    const expired = flaws.find(({ kind }) => kind === "expired");
    if (expired !== undefined) renewal.#refuse(new TextError(renewal.#sentence(expired)));
    for (const flaw of flaws) notice(renewal.#sentence(flaw));
    renewal.#warn(Date.now());
    renewal.#review = setInterval(() => renewal.#reviewed(Date.now()), reviewEveryMs).unref();
    return renewal;
  }

  private constructor(paths: TlsPaths, host: string, notice: Notice) {
    this.#paths = paths;
    this.#host = host;
    this.#notice = notice;
    const watched = [paths.cert, paths.key, paths.ca].filter((path) => path !== undefined);
    this.#endWatch = watchFiles(watched, () => void this.#changed());
    try {
      this.files = readTlsFiles(paths);
    } catch (error) {
      this.#refuse(error);
    }
  }

  close(): void {
    this.#endWatch();
    clearInterval(this.#review);
  }

  #refuse(error: unknown): never {
    this.close();
    throw error instanceof TextError ? new OptionsError(error.message) : error;
  }

  #sentence({ words }: Flaw): string {
    return `The certificate ${this.#paths.cert} ${words}.`;
  }

  async #changed(): Promise<void> {
    this.#refused = null;
    let problem: string | null;
    try {
      problem = await this.#offer(readTlsFiles(this.#paths));
    } catch (error) {
      if (!(error instanceof TextError)) throw error;
      problem = error.message;
    }
    if (problem !== null)
      this.#notice(`${problem} The node keeps its old TLS files.`, { event: "tls-renewal-refused" });
  }

  /** Takes the files into use, or resolves with the reason not to. */
  async #offer(files: TlsFiles): Promise<string | null> {
    const nowMs = Date.now();
    const flaws = await flawsOf(files, this.#host, nowMs);
    const known = (await flawsOf(this.files, this.#host, nowMs)).map(({ kind }) => kind);
    const worse = known.includes("expired") ? undefined : flaws.find(({ kind }) => !known.includes(kind));
    if (worse !== undefined) {
      const chain = [files.validity, files.validityOfIntermediate, files.validityOfCa];
      const moments = [...chain.map((validity) => validity?.fromMs ?? 0), this.files.validity.untilMs];
      this.#refused = { files, againAtMs: Math.min(...moments.filter((ms) => ms >= nowMs)) };
      return this.#sentence(worse);
    }
    this.files = files;
    this.#warnedAtMs.clear();
    const until = timeText(files.validity.untilMs);
    if (flaws.length === 0)
      this.#notice(`The TLS files were read again: the certificate is valid until ${until}.`, {
        level: "info",
        event: "tls-renewed",
      });
    for (const flaw of flaws) this.#notice(this.#sentence(flaw));
    return null;
  }

  #reviewed(nowMs: number): void {
    const refused = this.#refused;
    if (refused === null || nowMs <= refused.againAtMs) return this.#warn(nowMs);
    this.#refused = null;
    void this.#offer(refused.files);
  }

  /** Once a day, and at once when the end has come. */
  #warn(nowMs: number): void {
    const { cert, ca } = this.#paths;
    const watched = [
      [`The certificate ${cert}`, this.files.validity],
      [`An intermediate CA in ${cert}`, this.files.validityOfIntermediate],
      [`The CA in ${ca}`, this.files.validityOfCa],
    ] as const;
    for (const [name, validity] of watched) {
      if (validity === null || !isNearItsEnd(validity, nowMs)) continue;
      const at = timeText(validity.untilMs);
      const sentence =
        nowMs > validity.untilMs
          ? `${name} expired at ${at}, so new connections fail: renew it.`
          : `${name} expires at ${at}: renew it before then.`;
      if (nowMs - (this.#warnedAtMs.get(sentence) ?? 0) < dayMs) continue;
      this.#warnedAtMs.set(sentence, nowMs);
      this.#notice(sentence, { event: "tls-expiry" });
    }
  }
}

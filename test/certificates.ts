/** Real certificates for tests, made by `openssl` in a folder that the test removes. */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { isIP } from "node:net";
import { join } from "node:path";
import { setDefaultCACertificates } from "node:tls";

export interface Wishes {
  /** Host names and addresses, or entries like DNS:a.test; localhost and 127.0.0.1 when absent. */
  readonly names?: readonly string[];
  /** Begin and end, in milliseconds from now; from an hour ago, for 90 days, when absent. */
  readonly fromMs?: number;
  readonly untilMs?: number;
  /** `extendedKeyUsage`; null for none. */
  readonly usages?: string | null;
  /** Further lines of OpenSSL's extensions. */
  readonly extensions?: readonly string[];
  readonly subject?: string;
  readonly isRsa?: boolean;
  /** Of an elliptic key; P-256 when absent. */
  readonly curve?: string;
}

/** Paths of PEM files. */
export interface Issued {
  readonly cert: string;
  readonly key: string;
  readonly ca: string;
  /** For `lightcone node`. */
  readonly flags: readonly string[];
}

const hourMs = 3_600_000;
const ellipticKey = (curve = "P-256") => ["-newkey", "ec", "-pkeyopt", `ec_paramgen_curve:${curve}`];

/** Only `openssl ca` can choose the dates in every version. */
const configuration = `[ca]
default_ca = test
[test]
database = index.txt
new_certs_dir = .
rand_serial = yes
default_md = sha256
unique_subject = no
policy = any
[any]
commonName = optional
`;

export class TestAuthority {
  /** The path of the CA's certificate. */
  readonly ca: string;
  readonly #folder: string;

  /** Makes the folder `name` in `parent`. With `signer`, this is an intermediate CA. */
  constructor(parent: string, name = "ca", signer?: TestAuthority, days = 365) {
    this.#folder = join(parent, name);
    mkdirSync(this.#folder, { recursive: true });
    this.ca = join(this.#folder, "ca.crt");
    writeFileSync(join(this.#folder, "ca.cnf"), configuration);
    writeFileSync(join(this.#folder, "index.txt"), "");
    const signed = signer === undefined ? [] : ["-CA", signer.ca, "-CAkey", join(signer.#folder, "ca.key")];
    const files = ["-keyout", "ca.key", "-out", "ca.crt"];
    this.#openssl(
      "req",
      "-x509",
      ...ellipticKey(),
      "-nodes",
      "-subj",
      `/CN=${name}`,
      "-days",
      String(days),
      ...signed,
      ...files,
    );
  }

  /** The CA's certificate in PEM. */
  get pem(): string {
    return readFileSync(this.ca, "utf8");
  }

  issue(name: string, wishes: Wishes = {}): Issued {
    const {
      names = ["localhost", "127.0.0.1"],
      usages = "serverAuth,clientAuth",
      subject = `/CN=${name}`,
    } = wishes;
    const { fromMs = -hourMs, untilMs = 90 * 24 * hourMs } = wishes;
    const [cert, key] = [join(this.#folder, `${name}.crt`), join(this.#folder, `${name}.key`)];
    const extensions = [
      `subjectAltName=critical,${names.map(entryOf).join()}`,
      ...(usages === null ? [] : [`extendedKeyUsage=${usages}`]),
      ...(wishes.extensions ?? []),
    ];
    writeFileSync(join(this.#folder, "extensions"), extensions.join("\n"));
    const period = ["-startdate", dateIn(fromMs), "-enddate", dateIn(untilMs)];
    const kind = wishes.isRsa ? ["-newkey", "rsa:2048"] : ellipticKey(wishes.curve);
    this.#openssl("req", ...kind, "-nodes", "-subj", subject, "-keyout", key, "-out", "request");
    this.#openssl(
      ..."ca -batch -notext -config ca.cnf -cert ca.crt -keyfile ca.key -in request -extfile extensions".split(
        " ",
      ),
      ...period,
      "-out",
      cert,
    );
    return {
      cert,
      key,
      ca: this.ca,
      flags: [`--tls-cert=${cert}`, `--tls-key=${key}`, `--tls-ca=${this.ca}`],
    };
  }

  #openssl(...args: string[]): void {
    execFileSync("openssl", args, { cwd: this.#folder, stdio: "pipe" });
  }
}

/** Makes `fetch` and `WebSocket` of this test file trust only the CAs at these paths. */
export const trust = (...cas: string[]): void =>
  setDefaultCACertificates(cas.map((path) => readFileSync(path, "utf8")));

const entryOf = (name: string) => (name.startsWith("DNS:") ? name : `${isIP(name) ? "IP" : "DNS"}:${name}`);

const dateIn = (ms: number) => new Date(Date.now() + ms).toISOString().replaceAll(/[-:T]|\.\d+/g, "");

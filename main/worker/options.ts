/** The options that every kind of node has, and the parsers with which the kinds check their own. */
import { hostname } from "node:os";
import { resolve } from "node:path";
import { z } from "zod";
import { LabError } from "../../shared/contract/errors.ts";
import { clockStoreKinds } from "../../shared/contract/state.ts";
import {
  clockWrappers,
  logRetentionWanted,
  parseLogRetention,
  parseSegmentSize,
  problemOfStorageFlags,
  segmentSizeWanted,
  liveDiskFaultSchema,
  logKinds,
  recoveryModes,
  snapshotKinds,
  storageDefaults,
  syncPolicies,
} from "../../shared/contract/storage.ts";
import { isNodeId } from "../../shared/ids.ts";
import { sentence } from "../../shared/text/settings/problem.ts";
import { parseBySchema, shown } from "../../shared/text/settings/shape.ts";
import { isCodeFile } from "../../shared/text/code-file.ts";
import { parseDuration } from "../../shared/text/parse-duration.ts";
import { matchName, suggestion } from "../../shared/text/names.ts";
import { typedJson } from "../files/json.ts";
import { userPath } from "../files/path.ts";
import { readSecretText } from "../files/secret-text.ts";
import { holdsSecret } from "../files/secrets.ts";
import { readText, TextError, typedText } from "../files/text.ts";
import { isLoopback, parseAddress } from "./peers/address.ts";

/** An option with a mistake; `message` says what is wrong and what to type instead. */
export class OptionsError extends Error {}

/** Values by the names of options, not yet checked. */
export type TypedFlags = Readonly<Record<string, unknown>>;

/** Collects the values of a flag that may be repeated. */
export const append = (text: string, before: string[]): string[] => [...before, text];

/** Like `append`, for values that may also be separated by commas. */
export const appendListed = (text: string, before: string[]): string[] => [
  ...before,
  ...text.split(",").flatMap((item) => (item.trim() === "" ? [] : [item.trim()])),
];

/** This secret is public, so it proves nothing: it is accepted for loopback addresses only. */
const defaultSecret = "lightcone";

const said = (input: unknown) => (input === undefined ? "" : `, not ${shown(input)}`);

export const wholeNumber = (what: string, min: number, max: number) => {
  const error = ({ input }: { readonly input?: unknown }) =>
    `${what} must be a whole number from ${min} to ${max}${said(input)}.`;
  // Number("") is 0, so an empty text must be refused here.
  const given = z.union([z.number(), z.string().regex(/^\d+$/).transform(Number)], { error });
  return given.pipe(
    z.number({ error }).int({ error }).min(min, { error, abort: true }).max(max, { error, abort: true }),
  );
};

/** host:port. */
export const address = (flag: string, example: string) =>
  z.string().refine((text) => parseAddress(text) !== null, {
    error: ({ input }) => `${flag} must be like ${example}${said(input)}.`,
  });

const text = (flag: string, max: number) => {
  const error = `${flag} must be a text of 1 to ${max} characters.`;
  return z.string({ error }).min(1, { error, abort: true }).max(max, { error, abort: true });
};

/** One of a few words, in upper or lower case. */
export const oneOf = <Word extends string>(flag: string, words: readonly [Word, ...Word[]]) =>
  z
    .string()
    .transform((written) => matchName(written, words) ?? written)
    .pipe(
      z.enum(words, {
        error: ({ input }) =>
          `${flag} must be one of ${words.join(", ")}${said(input)}${suggestion(String(input), words) || "."}`,
      }),
    );

const durationMsMax = 86_400_000;
const duration = (flag: string, minMs: number) =>
  z.union([z.string(), z.number()]).transform((written, context) => {
    const ms = typeof written === "number" ? written : parseDuration(written);
    if (ms !== null && Number.isInteger(ms) && ms >= minMs && ms <= durationMsMax) return ms;
    context.addIssue({
      code: "custom",
      message: `${flag} must be a duration like 500ms or 5s, from ${minMs}ms to 24h${said(written)}.`,
    });
    return z.NEVER;
  });

/**
 * Settings typed as JSON, by their names. Throws OptionsError with the flag, the setting, the value found, and the
 * values allowed.
 */
export function settingsTyped<Schema extends z.ZodType>(
  flag: string,
  example: string,
  schema: Schema,
  written: string,
): z.infer<Schema> {
  let source: unknown;
  try {
    source = typedJson(written, flag, example);
  } catch (error) {
    throw new OptionsError((error as Error).message);
  }
  if (typeof source !== "object" || source === null || Array.isArray(source)) {
    throw new OptionsError(`${flag} must be JSON like ${example}, not ${shown(source)}.`);
  }
  const shape = parseBySchema(z.object({ [flag]: schema }), { source: { [flag]: source } }, "the command");
  if ("value" in shape) return shape.value[flag] as z.infer<Schema>;
  throw new OptionsError(shape.problems.map(({ message }) => sentence(message)).join(" "));
}

const diskFaultTyped = (written: string) =>
  settingsTyped("--disk-fault", '{"kind": "slow", "ms": 20}', liveDiskFaultSchema, written);

/** Turns an exception of a flag's parser into an error of the schema. A value that is not text was parsed before. */
export const parsedBy = <Value>(parse: (written: string) => Value) =>
  z.custom<string | Value>().transform((written, context): Value => {
    if (typeof written !== "string") return written;
    try {
      return parse(written);
    } catch (error) {
      if (!(error instanceof OptionsError || error instanceof LabError)) throw error;
      context.addIssue({ code: "custom", message: error.message });
      return z.NEVER;
    }
  });

/** A built-in store, or the full path of a plug-in. */
function clockStoreTyped(written: string): string {
  const store = isCodeFile(written) ? resolve(userPath(written)) : matchName(written, clockStoreKinds);
  if (store !== undefined) return store;
  throw new OptionsError(
    `--clock-store must be one of ${clockStoreKinds.join(", ")}${said(written)}${suggestion(written, clockStoreKinds) || "."} A store of your own is a .js or .ts file.`,
  );
}

const bytes = (flag: string, parse: (written: string) => number | null, wanted: string) =>
  parsedBy((written) => {
    const found = parse(written);
    if (found === null) throw new OptionsError(`${flag} must be ${wanted}${said(written)}.`);
    return found;
  });

const noDataDir = "The node needs a data directory: --data-dir=./data/node-1.";

export const nodeOptions = z
  .object({
    nodeId: z.string({ error: "The node needs an id: --node-id=node-1." }).refine(isNodeId, {
      error: "--node-id must be 1 to 63 letters, digits, dots, dashes or underscores.",
    }),
    host: text("--host", 253)
      .refine((host) => !holdsSecret(host), {
        error: "--host must be like 0.0.0.0, without a token or password.",
        abort: true,
      })
      .default("127.0.0.1"),
    port: wholeNumber("--port", 0, 65_535),
    /** host:port at which others reach this node; host and port when absent. */
    advertise: address("--advertise", "10.0.0.5:8081").optional(),
    dataDir: z.string({ error: noDataDir }).min(1, { error: noDataDir }),
    /** How long a request may wait for other nodes, in milliseconds. */
    requestTimeout: duration("--request-timeout", 1).default(2_000),
    clockStore: parsedBy(clockStoreTyped).default("sqlite"),
    clockWrappers: z.array(oneOf("--clock-wrappers", clockWrappers)).default([]),
    loseClock: z.boolean().default(false),
    logDir: text("--log-dir", 4_096).optional(),
    /** In bytes, like `logRetention`. */
    segmentSize: bytes("--segment-size", parseSegmentSize, segmentSizeWanted).optional(),
    logRetention: bytes("--log-retention", parseLogRetention, logRetentionWanted).optional(),
    log: oneOf("--log", logKinds).default(storageDefaults.log),
    snapshots: oneOf("--snapshots", snapshotKinds).default(storageDefaults.snapshots),
    sync: oneOf("--sync", syncPolicies).default(storageDefaults.sync),
    recovery: oneOf("--recovery", recoveryModes).default(storageDefaults.recovery),
    /** Faults of the disk that apply from the start. */
    diskFaults: z.array(parsedBy(diskFaultTyped)).default([]),
    cluster: text("--cluster", 100).default("lightcone"),
    secret: text("The secret", 1_024).default(defaultSecret),
    tokensFile: text("--tokens-file", 4_096).optional(),
    tlsCert: text("--tls-cert", 4_096).optional(),
    tlsKey: text("--tls-key", 4_096).optional(),
    tlsCa: text("--tls-ca", 4_096).optional(),
    onTerminate: oneOf("--on-terminate", ["leave", "stay"]).default("leave"),
    /** In milliseconds. The default depends on `onTerminate` (./stopping). */
    shutdownDelay: duration("--shutdown-delay", 0).optional(),
    /** Only checked here: ./prepare-process has applied it. */
    logFormat: oneOf("--log-format", ["text", "json"]).default("text"),
    allowFaults: z.boolean().default(false),
    trace: z.boolean().default(true),
    controlFd: wholeNumber("--control-fd", 3, 1_000).nullable().default(null),
    httpPublic: z.boolean().default(false),
  })
  .superRefine((options, context) => {
    const refuse = (message: string) => context.addIssue({ code: "custom", message });
    const { host, advertise, secret } = options;
    const problem = problemOfStorageFlags(options);
    if (problem !== null) refuse(problem);
    const { tlsCert, tlsKey, tlsCa } = options;
    if ((tlsCert ?? tlsKey ?? tlsCa) !== undefined && (tlsCert === undefined || tlsKey === undefined))
      refuse("TLS needs the node's certificate and its key: give both --tls-cert and --tls-key.");
    if (isLoopback(host)) return;
    if (secret === defaultSecret) {
      refuse(
        `A node that listens on ${host} needs a secret of its own: put one into LIGHTCONE_SECRET or a --secret-file.`,
      );
    }
    if ((host === "0.0.0.0" || host === "::") && advertise === undefined) {
      refuse(
        `Give the address at which other nodes reach this node: --advertise=${hostname()}:${options.port}.`,
      );
    }
  });

export type NodeOptions = z.infer<typeof nodeOptions>;

/** Such a node runs alone: it accepts no peers. */
export const hasTokensWithoutSecret = ({
  tokensFile,
  secret,
}: Pick<NodeOptions, "tokensFile" | "secret">): boolean =>
  tokensFile !== undefined && secret === defaultSecret;

/** Missing options take their defaults. Throws OptionsError. */
export function parseOptions<Options>(schema: z.ZodType<Options>, given: TypedFlags): Options {
  const parsed = schema.safeParse(given);
  if (parsed.success) return parsed.data;
  throw new OptionsError([...new Set(parsed.error.issues.map(({ message }) => message))].join(" "));
}

const fileBytesMax = 2 ** 20;

/** Reads a file that an option names. Throws OptionsError. */
export const readOptionText = (path: string): string =>
  asOption(() => readText(path, { bytesMax: fileBytesMax }));

/** Like `readOptionText`, for a file with secrets. `noun` says what the file is. */
export const readOptionSecrets = (flag: string, noun: string, path: string): string =>
  asOption(() => readSecretText(flag, path, `The ${noun} ${path}`));

function asOption(read: () => string): string {
  try {
    return read();
  } catch (error) {
    if (error instanceof TextError) throw new OptionsError(error.message);
    throw error;
  }
}

/** The secret: from the file, or from the environment, or undefined. Throws OptionsError. */
export function readSecret(file: string | undefined, environment: NodeJS.ProcessEnv): string | undefined {
  if (file === undefined) return secretOf(environment["LIGHTCONE_SECRET"] ?? "");
  const secret = readOptionSecrets("--secret-file", "secret file", file).trim();
  if (secret !== "") return secret;
  throw new OptionsError(`The secret file ${file} is empty; fill it with: openssl rand -hex 32`);
}

/** Removes a line end, as a shell or an editor may add it. */
function secretOf(written: string): string | undefined {
  try {
    return typedText(written, "LIGHTCONE_SECRET").trim() || undefined;
  } catch (error) {
    throw new OptionsError((error as Error).message);
  }
}

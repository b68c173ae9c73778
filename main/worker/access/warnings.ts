/** The warnings of a starting node about what its options leave open. */
import { hasTokensWithoutSecret, type NodeOptions } from "../options.ts";
import { isLoopback } from "../peers/address.ts";

type Protection = Pick<NodeOptions, "host" | "httpPublic" | "tokensFile" | "tlsCert" | "secret">;

/** Every answer about a key is sealed with the secret, so a client can test guesses on its own machine. */
const secretCharsMin = 16;

export function accessWarnings({ host, httpPublic, tokensFile, tlsCert, secret }: Protection): string[] {
  if (tokensFile === undefined) return isLoopback(host) ? [] : [withoutTokens(host, httpPublic)];
  const warnings: string[] = [];
  if (!isLoopback(host) && tlsCert === undefined) {
    warnings.push(
      `This node listens on ${host} without TLS, so access tokens travel in plain text. Start it with --tls-cert and --tls-key.`,
    );
  }
  if (hasTokensWithoutSecret({ tokensFile, secret })) {
    warnings.push(
      "This node has access tokens but no secret, so it accepts no other nodes. For a cluster, give all nodes a --secret-file.",
    );
  } else if (secret.length < secretCharsMin) {
    warnings.push(
      `The cluster's secret is short enough to be guessed, and whoever has it can join as a node without an access token. Put the output of "openssl rand -hex 32" into a --secret-file.`,
    );
  }
  return warnings;
}

const withoutTokens = (host: string, isPublic: boolean): string =>
  isPublic
    ? `This node listens on ${host} without access tokens, so anybody who reaches it can read, write and stop it. Start it with --tokens-file.`
    : `This node listens on ${host} without access tokens, so it serves only clients on its own machine, and they may do everything. Start it with --tokens-file to serve others.`;

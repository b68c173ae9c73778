/** Node's TLS server for one set of files. It does not listen: it is given connections that the node's port has accepted. */
import type { Server } from "node:tls";
import { nodeTls, type TlsFiles } from "./files.ts";

/** Everybody is asked for a certificate, but only a peer must have a good one, and it is told why it is refused. */
export function secureServer({ options, context }: TlsFiles): Server {
  const server = nodeTls().createServer({ ...options, requestCert: true, rejectUnauthorized: false });
  // The server makes its own context without `allowPartialTrustChain`, and has no option for a finished one.
  return Object.assign(server, { _sharedCreds: context });
}

/**
 * Node's TLS server for one set of files. It does not listen: it is given connections that the node's port has accepted.
 *
 * Node's server drops the option `allowPartialTrustChain`, and has no option for a finished context. So it trusts an
 * intermediate CA without its root only through a private field. No public way is as strict: OpenSSL does not check the
 * dates of a CA that is given as a TRUSTED CERTIFICATE. Nothing else depends on the field, and its effect is checked.
 */
import type { Server } from "node:tls";
import { TextError } from "../../files/text.ts";
import { nodeTls, type TlsFiles } from "./files.ts";

/**
 * Everybody is asked for a certificate, but only a peer must have a good one, and it is told why it is refused. Throws
 * TextError.
 */
export function secureServer({ options, context, lacksRoot }: TlsFiles): Server {
  const server = nodeTls().createServer({ ...options, requestCert: true, rejectUnauthorized: false });
  // Each context has random keys of its own, so they show which one the server uses.
  const ownKeys = server.getTicketKeys();
  Object.assign(server, { _sharedCreds: context });
  if (lacksRoot && server.getTicketKeys().equals(ownKeys)) {
    throw new TextError(
      `Under Node ${process.version}, a node cannot trust an intermediate CA alone: add its root to --tls-ca.`,
    );
  }
  return server;
}

import { expect, it } from "vitest";
import { accessWarnings } from "../../../../main/worker/access/warnings.ts";

const open = { host: "0.0.0.0", httpPublic: false, secret: "s".repeat(32) };
const local = { ...open, host: "127.0.0.1" };

it.each([
  [{ ...local, secret: "lightcone" }, []],
  [{ ...local, httpPublic: true }, []],
  [{ ...local, tokensFile: "tokens" }, []],
  [{ ...open, tokensFile: "tokens", tlsCert: "tls.crt" }, []],
  [open, [/without access tokens, so it serves only clients on its own machine/]],
  [{ ...open, httpPublic: true, tlsCert: "tls.crt" }, [/without access tokens, so anybody/]],
  [{ ...open, tokensFile: "tokens" }, [/travel in plain text/]],
  [{ ...local, tokensFile: "tokens", secret: "lightcone" }, [/accepts no other nodes/]],
  [{ ...open, tokensFile: "tokens", secret: "hunter2" }, [/plain text/, /short enough to be guessed/]],
])("a node with %j warns of %s", (options, warnings) => {
  expect(accessWarnings(options)).toEqual(warnings.map((warning) => expect.stringMatching(warning)));
});

/** Vite's development server for the window. It has no port of its own, so nothing reaches it except through the host. */
import { randomBytes } from "node:crypto";
import { realpathSync } from "node:fs";
import { Server } from "node:http";
import { join } from "node:path";
import { createServer, type Plugin } from "vite";
import type { DevServer } from "./slot.ts";

const root = join(import.meta.dirname, "..", "..", "..");
const socketPath = "/hot-updates";
/** Each checkout has its own, also when they share their packages. Plugins skip paths with `node_modules`. */
const cacheDir = join(root, "out", "node_modules", ".vite");

/** Anybody on this machine can read their files, without the token. */
export const servedFolders: readonly string[] = [
  ...["renderer", "shared", "assets", "node_modules"].map((name) => realpathSync(join(root, name))),
  cacheDir,
];

/** Vite would start an editor for any page that names this address in a picture, whose request has no origin. */
const noEditor: Plugin = {
  name: "no-editor",
  configureServer({ middlewares }) {
    middlewares.use("/__open-in-editor", (_request, response) => void response.writeHead(404).end());
  },
};

export async function startDevServer(): Promise<DevServer> {
  const nonce = randomBytes(16).toString("base64");
  // It never listens. Vite takes its sockets from it.
  const sockets = new Server();
  // With "production", React cannot replace a component.
  process.env["NODE_ENV"] = "development";
  const vite = await createServer({
    configFile: join(root, "vite.config.ts"),
    configLoader: "native",
    mode: "renderer",
    appType: "mpa",
    cacheDir,
    // The lab's address must stay on the terminal.
    clearScreen: false,
    plugins: [noEditor],
    html: { cspNonce: nonce },
    optimizeDeps: { entries: ["index.html"] },
    server: {
      middlewareMode: true,
      cors: false,
      ws: { server: sockets, path: socketPath },
      // `running.json` has the token of a lab. This list replaces Vite's own.
      fs: {
        allow: [...servedFolders],
        deny: ["running.json", ".env*", ".npmrc", "*.{crt,key,pem}", "**/.git/**"],
      },
    },
  });
  return {
    nonce,
    serve: (request, response) => vite.middlewares(request, response),
    takes: ({ url = "", headers }, protocol) =>
      protocol === "websocket" &&
      url.split("?")[0] === socketPath &&
      /^vite-(hmr|ping)$/.test(headers["sec-websocket-protocol"] ?? ""),
    accept: (request, socket, head) => void sockets.emit("upgrade", request, socket, head),
    close: () => vite.close(),
  };
}

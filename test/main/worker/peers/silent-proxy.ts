/** A name on loopback whose machine can vanish: open connections then swallow everything, and are never reset. */
import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";

export class SilentProxy {
  /** The port to which new connections lead. */
  target: number;
  readonly #pairs: { readonly near: Socket; readonly far: Socket; isSilent: boolean }[] = [];
  readonly #server = createServer((near) => {
    const far = connect(this.target, "127.0.0.1");
    const pair = { near, far, isSilent: false };
    this.#pairs.push(pair);
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      from.on("data", (bytes) => pair.isSilent || to.write(bytes));
      from.on("error", () => undefined);
      from.on("close", () => pair.isSilent || to.destroy());
    }
  });

  private constructor(target: number) {
    this.target = target;
  }

  static async to(target: number): Promise<SilentProxy> {
    const proxy = new SilentProxy(target);
    await once(proxy.#server.listen(0, "127.0.0.1"), "listening");
    return proxy;
  }

  get address(): string {
    return `127.0.0.1:${(this.#server.address() as { port: number }).port}`;
  }

  /** The connections that lead nowhere, and that their dialers still hold. */
  get stale(): number {
    return this.#pairs.filter(({ near, isSilent }) => isSilent && !near.destroyed).length;
  }

  vanish(): void {
    for (const pair of this.#pairs) pair.isSilent = true;
  }

  close(): void {
    this.#server.close();
    for (const { near, far } of this.#pairs) for (const socket of [near, far]) socket.destroy();
  }
}

/** Real sockets whose clients do not read. */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { UnreadAnswers } from "../../../../main/worker/http/unread-answers.ts";

/** More than the buffers of any system take. */
const answer = Buffer.alloc(64 * 2 ** 20);

async function unread(answers: UnreadAnswers): Promise<{ socket: Socket; taken: () => void }> {
  const server = createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const client = connect((server.address() as AddressInfo).port, "127.0.0.1");
  const [socket] = (await once(server, "connection")) as [Socket];
  server.close();
  onTestFinished(() => [client, socket].forEach((each) => each.destroy()));
  socket.write(answer);
  return { socket, taken: answers.add(socket) };
}

it("closes a connection whose client reads nothing", async () => {
  const { socket } = await unread(new UnreadAnswers({ stalledMs: 20, bytesMax: Infinity, graceMs: 0 }));
  await once(socket, "close");
  expect(socket.destroyed).toBe(true);
});

it.each([
  ["closes the oldest above the limit", 0, [false, true, false, false]],
  ["spares young answers", 60_000, [false, false, false, false]],
])("%s, and does not count what was taken", async (_, graceMs, closed) => {
  const answers = new UnreadAnswers({ stalledMs: 60_000, bytesMax: 2 * answer.length, graceMs });
  const first = await unread(answers);
  first.taken();
  const all = [first, await unread(answers), await unread(answers), await unread(answers)];
  expect(all.map(({ socket }) => socket.destroyed)).toEqual(closed);
});

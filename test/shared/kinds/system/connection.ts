/** A connection whose requests and answers are written by hand. Texts have a letter for each byte. */
import { expect } from "vitest";
import { Exchanges } from "../../../../shared/kinds/system/exchange.ts";

export function connect(protocol?: "postgres" | "resp") {
  const exchanges = new Exchanges(protocol);
  const ask = (request: string, answer: string, isWatched = true) => {
    exchanges.takeRequest(Buffer.from(request, "latin1"), request.length, isWatched);
    return exchanges.takeAnswer(Buffer.from(answer, "latin1"), answer.length, isWatched);
  };
  if (protocol === "postgres")
    expect(ask(frame("", "\0\u0003\0\0\0"), frame("R", "\0\0\0\0") + frame("Z", "I"))).toBeNull();
  return ask;
}

export const frame = (type: string, body: string): string =>
  `${type}\0\0${String.fromCodePoint((4 + body.length) >> 8, (4 + body.length) & 255)}${body}`;
export const sql = (statement: string, tag: string, state: string, ask = connect("postgres")) =>
  ask(frame("Q", `${statement}\0`), frame("C", `${tag}\0`) + frame("Z", state));
export const redis = (words: string[], answer = "+OK\r\n") =>
  connect("resp")(
    `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join("")}`,
    answer,
  );
export const http = (line: string, status = 200) =>
  connect()(`${line} HTTP/1.1\r\n\r\n`, `HTTP/1.1 ${status} X`);

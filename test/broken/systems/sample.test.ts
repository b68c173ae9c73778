/** The gate's live cases: a correct and a wrong program and server, whose mistakes need no luck. */
import { cases } from "./table.ts";
import { testLive } from "./test-live.ts";

const starts = [
  "echo: echo, none",
  "echo: echo, quoted",
  "echo: server, none",
  "echo: server, node-cuts-echo",
];

testLive(starts.map((start) => cases.find(({ title }) => title.startsWith(start))!));

/** The recorded cases, live: the programs and the host still do what the recordings say. */
import { cases } from "./table.ts";
import { testLive } from "./test-live.ts";

testLive(cases.filter(({ isRecorded }) => isRecorded));

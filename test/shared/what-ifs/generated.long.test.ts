/** What-ifs of many more generated lessons. */
import { testGenerated } from "./generated.ts";

testGenerated(Array.from({ length: 175 }, (_, index) => 26 + index));

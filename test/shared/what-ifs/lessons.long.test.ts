/** Every single what-if of each lesson. */
import { testLessons } from "./test-lessons.ts";

testLessons(Infinity, 3_600_000);

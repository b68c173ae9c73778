/** Every single what-if of each lesson, and some pairs. */
import { testLessons } from "./test-lessons.ts";

testLessons(Infinity, 10, 3_600_000);

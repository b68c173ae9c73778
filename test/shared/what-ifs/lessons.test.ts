/** A sample of the what-ifs of each lesson. */
import { testLessons } from "./test-lessons.ts";

testLessons(2, 0);

/** Prepares the browser for our code. It is the first import of every page and worker. */
import "virtual:polyfills";
import { config } from "zod";

// No page may call `new Function`. Zod would try it once, which Firefox reports as an error.
config({ jitless: true });

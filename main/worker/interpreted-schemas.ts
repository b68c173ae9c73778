/**
 * Keeps zod from generating code for each schema. A node uses most of its schemas once, so that would only delay its
 * start. It must be imported before any schema is made.
 */
import { config } from "zod";

config({ jitless: true });

/** Gives each test file of the window its own copy of the window's modules, which hold its state, in a shared process. */
import { afterAll, vi } from "vitest";

vi.resetModules();
afterAll(() => void vi.useRealTimers().restoreAllMocks().unstubAllGlobals());

/** The window on a phone, at 200 %, on a usual screen and on a wall. */
import { describe } from "vitest";
import { itFitsInto } from "./fits.ts";
import { useRealWindow } from "./real-window.ts";

describe("the window", () =>
  itFitsInto(useRealWindow(), ["390x844", "640x400", "720x450", "1024x768", "1920x1080", "3840x2160"]));

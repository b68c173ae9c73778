/** The figures that a slide can show, each with its options. A picture has one of them, or two. */
import { z } from "zod";
import { diagramSchema } from "./pictures/diagram.ts";
import { linksSchema } from "./pictures/links.ts";
import { logsSchema } from "./pictures/logs.ts";
import { disksSchema } from "./pictures/disks.ts";
import { merkleSchema } from "./pictures/merkle.ts";
import { ringSchema } from "./pictures/ring.ts";
import { spreadSchema } from "./pictures/spread.ts";

export const pictureSchema = z
  .strictObject({
    diagram: diagramSchema,
    links: linksSchema,
    logs: logsSchema,
    disks: disksSchema,
    merkle: merkleSchema,
    ring: ringSchema,
    spread: spreadSchema,
  })
  .partial();
export type PictureOptions = z.infer<typeof pictureSchema>;

/** The figures that a slide can show, each with its options. A picture has one of them, or two. */
import { z } from "zod";
import { diagramSchema } from "./pictures/diagram.ts";
import { linksSchema } from "../store/schema/pictures/links.ts";
import { logsSchema } from "../store/schema/pictures/logs.ts";
import { disksSchema } from "../store/schema/pictures/disks.ts";
import { merkleSchema } from "../store/schema/pictures/merkle.ts";
import { ringSchema } from "../store/schema/pictures/ring.ts";
import { spreadSchema } from "../store/schema/pictures/spread.ts";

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

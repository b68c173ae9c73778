/** The figures that a slide can show, each with its options. A picture has one of them, or two. */
import { z } from "zod";
import { kindFormat } from "../../kinds/formats.ts";
import { diagramSchema } from "./pictures/diagram.ts";

export const pictureSchema = z.strictObject({ diagram: diagramSchema, ...kindFormat.figures }).partial();
export type PictureOptions = z.infer<typeof pictureSchema>;

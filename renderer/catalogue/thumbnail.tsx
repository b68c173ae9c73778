/**
 * The small picture of a lesson: the shapes of its answer without any words, so that it gives nothing away. Simulating
 * all lessons would take seconds, so test/assets/slides.test.ts keeps their shapes in thumbnails.json.
 */
import { useEffect, useState } from "react";
import type { Shape } from "../../shared/pictures/story/picture/shapes.ts";
import { Shapes } from "../timeline/story/shapes.tsx";
import styles from "./catalogue.module.css";

type Thumbnails = Readonly<Record<string, readonly (readonly Shape[])[]>>;

let loading: Promise<Thumbnails> | undefined;
const load = () =>
  (loading ??= import("./thumbnails.json?raw").then((file) => JSON.parse(file.default) as Thumbnails));

export function Thumbnail({ id }: { readonly id: string }) {
  const [layers, setLayers] = useState<Thumbnails[string]>([]);
  useEffect(() => void load().then((all) => setLayers(Object.hasOwn(all, id) ? all[id]! : [])), [id]);
  return (
    <svg className={styles["thumbnail"]} viewBox="0 0 1024 560" aria-hidden>
      <Shapes layers={layers} />
    </svg>
  );
}

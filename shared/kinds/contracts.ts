/** What the lab's public contract takes from the kinds of node: the descriptions that its commands and its state carry. */
export { boundsSchema } from "./algorithm/explore/bounds.ts";
export type { Variant } from "./algorithm/scenario/default.ts";
export { variantSchema } from "./algorithm/scenario/variant.ts";
export type { ActionInfo, AlgorithmInfo, Fields } from "./algorithm/types.ts";
export type { SystemInfo } from "./system/schema.ts";
export type { SystemView } from "./system/view.ts";

/** Systems as kinds of node: a shipped system by its name, and a user's by the path of its system file. */
import { isSystemFile } from "../../text/code-file.ts";

export const shippedSystems = ["etcd", "redis-sentinel", "postgres", "redis"] as const;
export type ShippedSystem = (typeof shippedSystems)[number];

export const isShippedSystem = (kind: string): kind is ShippedSystem =>
  (shippedSystems as readonly string[]).includes(kind);

export const isSystemKind = (kind: string | undefined): boolean =>
  kind !== undefined && (isShippedSystem(kind) || isSystemFile(kind));

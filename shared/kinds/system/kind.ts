/** Systems as kinds of node: a shipped system by its name, and a user's by the path of its system file. */

export const shippedSystems = ["etcd", "redis-sentinel", "postgres"] as const;
export type ShippedSystem = (typeof shippedSystems)[number];

export const isShippedSystem = (kind: string): kind is ShippedSystem =>
  (shippedSystems as readonly string[]).includes(kind);

export const isSystemFile = (kind: string): boolean => /\.ya?ml$/iu.test(kind);

export const isSystemKind = (kind: string | undefined): boolean =>
  kind !== undefined && (isShippedSystem(kind) || isSystemFile(kind));

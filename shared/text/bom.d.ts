/**
 * The part of `@exodus/bytes` that is used. Its published types would bring those of Node into shared/ and renderer/, so
 * `paths` of their tsconfig.json names this file.
 */
export function getBOMEncoding(bytes: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" | null;

/** The HTTP errors for cluster snapshots that cannot be used. */
import { SchemaError } from "../../../../../shared/node/tables/schema.ts";
import { FrameError } from "../../../../storage/snapshots/frames.ts";
import { SnapshotError } from "../../../../storage/snapshots/snapshot-store.ts";
import { HttpError } from "../../../../worker/http/http.ts";

const badSnapshot = (message: string): HttpError => new HttpError("refused", message, [], "bad_snapshot");

export function httpErrorOf(error: unknown): HttpError {
  if (error instanceof HttpError) return error;
  if (error instanceof SnapshotError && error.kind === "io")
    return new HttpError("unavailable", error.message);
  if (error instanceof SnapshotError || error instanceof SchemaError) return badSnapshot(error.message);
  if (error instanceof FrameError)
    return badSnapshot(`A part of the snapshot cannot be read (${error.message}).`);
  return new HttpError(
    "internal",
    `The node failed at this request (${String(error)}).`,
    [],
    "internal",
    false,
  );
}

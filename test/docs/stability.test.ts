import { expect, it } from "vitest";
import { clusterFormatMax } from "../../main/lab/cluster-record.ts";
import { mergedFormat } from "../../main/hunt/ledger-file.ts";
import { labProtocol } from "../../main/worker/labs/terms.ts";
import { logFormat } from "../../main/storage/log/segment-head.ts";
import { nodeFormatVersion } from "../../main/storage/node-database.ts";
import { snapshotFormatVersion } from "../../main/storage/snapshots/frames.ts";
import { sourceSchema } from "../../shared/contract/source.ts";
import { pageVersion } from "../../shared/formats/html-page/blocks.ts";
import { protocolVersion } from "../../main/worker/peers/handshake.ts";
import { recordingFormat } from "../../shared/formats/recorded-lesson/format.ts";
import { slidesFormat } from "../../shared/contract/stored-slides.ts";
import { traceVersion } from "../../shared/events/event.ts";
import { textOfFile } from "./guides/guide.ts";

const numbersIn = (cell: string): number[] => cell.split(";").map((part) => Number.parseInt(part, 10));

it("docs/stability.md has all present numbers of each format", () => {
  const rows = textOfFile("docs/stability.md").matchAll(/^\| ([^|]+) \| (\d[^|]*) \|/gm);
  expect(Object.fromEntries(rows.map(([, name, cell]) => [name, numbersIn(cell!)]))).toEqual({
    "`node.db`": [nodeFormatVersion],
    "rows of `kv`": [1, 2],
    "log segments": [logFormat],
    "snapshots, and the files in `delta-bases/`": [snapshotFormatVersion],
    "events of a [recording](sessions.md)": [traceVersion],
    "source of a recording": [sourceSchema.shape.format.value],
    "[slides](export.md#slides) of a recording": [slidesFormat],
    "[exported page](export.md#the-web-page)": [pageVersion],
    "[recording of a lesson](writing-lessons.md#a-lesson-of-real-servers)": [recordingFormat],
    "protocol between nodes": [protocolVersion],
    "protocol between a node and a lab that joins it": [labProtocol],
    "ledger of a [merged hunt](hunts.md#merge)": [mergedFormat],
    "`cluster.json` of a lab": [clusterFormatMax],
  });
});

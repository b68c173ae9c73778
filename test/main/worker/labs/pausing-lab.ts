/** A lab in a process of its own, which a test can stop or kill. It pauses the node at the given address. */
import { NodeClient } from "../../../../main/http/node-client.ts";
import { NodeConnection } from "../../../../main/lab/joined/connection.ts";

const connection = await NodeConnection.open(new NodeClient(process.argv[2]!));
connection.listen(0, {
  onMessage: ({ kind }) => void (kind === "frozen" && process.stdout.write("paused\n")),
  onClose: () => process.stdout.write("closed\n"),
});
connection.send({ kind: "freeze" });

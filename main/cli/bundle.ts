/** Entry of the build that has the whole `lightcone` command in one file (see ./main). */
import { noteSecrets } from "../files/secrets.ts";
import { ownVariables } from "../terminal/environment.ts";
import { tell, tellError } from "../terminal/print.ts";
import { lightconeProgram } from "./program.ts";
import { announceExitCode, joinSupervisor } from "./supervisor/supervised.ts";
import { testLabFlag } from "./test-lab/messages.ts";

let isOutputLost = false;

export async function runCommandLine(): Promise<void> {
  const givesVerdict = joinSupervisor();
  for (const stream of [process.stdout, process.stderr])
    stream.on("error", (error) => cannotWrite(stream, error));
  const args = process.argv.slice(2);
  await noteSecrets(args, ownVariables(process.env));
  try {
    if (args[0] === testLabFlag && process.connected) {
      const { serveTest } = await import("./test-lab/serve.ts");
      await serveTest(args[1]);
    } else {
      const program = await lightconeProgram(args);
      await program.parseAsync(process.argv, { from: "node" });
    }
  } catch (error) {
    tellError(error);
    process.exitCode = givesVerdict ? 2 : 1;
  }
  if (isOutputLost) process.exitCode = 2;
  announceExitCode(Number(process.exitCode ?? 0));
}

/** A reader may stop early (`| head`): the work goes on, and its exit code still counts. */
function cannotWrite(stream: NodeJS.WriteStream, error: NodeJS.ErrnoException): void {
  if (error.code === "EPIPE") return;
  // A complaint about standard error would fail in turn, without end. A node outlives its terminal.
  if (stream !== process.stderr && !isOutputLost) {
    isOutputLost = true;
    tell(`The output cannot be written (${error.message}): make room for it, or send it elsewhere.`);
  }
  process.exitCode = 2;
}

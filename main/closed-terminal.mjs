// Lets a process end normally after its terminal was closed. Node restores the terminal's settings at its exit, and
// older versions abort when that fails. They skip a descriptor that is closed.
import { closeSync } from "node:fs";
import { isatty } from "node:tty";

const terminals = [0, 1, 2].filter((descriptor) => isatty(descriptor));

process.on("exit", () => {
  for (const descriptor of terminals) if (!isatty(descriptor)) closeSync(descriptor);
});

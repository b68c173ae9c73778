/** `lightcone new program`. */
import { basename, extname, isAbsolute } from "node:path";
import { Command, Option } from "commander";
import { badInput } from "../../../../shared/contract/errors.ts";
import { typedPath } from "../../../cli/arguments.ts";
import { writeNew } from "../../../cli/new/files.ts";
import { refusing } from "../../../cli/refuse.ts";
import { installedPath } from "../../../files/installation.ts";
import { readText } from "../../../files/text.ts";
import { shellWord } from "../../../files/path.ts";
import { print } from "../../../terminal/print.ts";

export const newProgramCommand = (): Command =>
  new Command("program")
    .description("Write a small node that speaks Maelstrom's protocol, and passes the workload echo")
    .argument("<name>", "the name of the new file, such as node.js, node.py or node.go", typedPath)
    .addOption(
      new Option("--language <name>", "the language (default: by the ending of the name)").choices(
        Object.keys(languages),
      ),
    )
    .action(
      refusing((name: string, flags: { readonly language?: string }) => newProgram(name, flags.language)),
    );

interface Language {
  /** The first is that of the starter in assets/programs. */
  readonly endings: readonly string[];
  /** Runs the file on Windows, which ignores its first line. Absent when the file must be built. */
  readonly interpreter?: string;
}

const languages: Readonly<Record<string, Language>> = {
  javascript: { endings: [".js", ".mjs", ".cjs"], interpreter: "node" },
  python: { endings: [".py"], interpreter: "python" },
  go: { endings: [".go"] },
};

function newProgram(name: string, wanted: string | undefined): void {
  if (!/^[^.-]/.test(basename(name)) || /[/\\]$/.test(name))
    throw badInput(`"${name}" is not a name for a program: write one such as node.py.`);
  const byEnding = Object.keys(languages).find((each) => languages[each]!.endings.includes(extname(name)));
  const language = wanted ?? byEnding;
  if (language === undefined)
    throw badInput(
      `The language of ${name} is not clear: end the name with .js, .py or .go, or add --language javascript, python or go.`,
    );
  if (byEnding !== undefined && byEnding !== language)
    throw badInput(
      `${name} has the extension of a ${byEnding} file: change the extension, or change --language.`,
    );
  const { endings, interpreter } = languages[language]!;
  const file = byEnding === undefined ? name + endings[0]! : name;
  const text = readText(installedPath("assets", "programs", `node${endings[0]!}`), { bytesMax: 2 ** 16 });
  writeNew(file, text, interpreter === undefined ? 0o666 : 0o777);
  const path = isAbsolute(file) || file.startsWith(".") ? file : `./${file}`;
  const isWindows = process.platform === "win32";
  const built = path.replace(/\.go$/, isWindows ? ".exe" : "");
  const bin = interpreter !== undefined && isWindows ? `${interpreter} ${shellWord(path)}` : built;
  print(
    `Wrote ${file}. It answers echo, and its comments say what to add next. Try it:`,
    ...(interpreter === undefined ? [`  go build -o ${shellWord(built)} ${shellWord(file)}`] : []),
    `  lightcone maelstrom test -w echo --bin ${shellWord(bin)} --node-count 1 --time-limit 5`,
    `The manual is ${installedPath("docs", "maelstrom.md")}`,
  );
}

/**
 * The environment variables of `lightcone node`: every flag `--a-b` is also the variable `LIGHTCONE_A_B`.
 *
 * A typed flag wins, and an empty variable counts as not set. Commander's own variables are not used: they take any
 * value of a switch for "on", `false` included, and know no repeated flags.
 */
import { type Command, Help, type Option } from "commander";
import { suggestion } from "../../shared/text/names.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { shown } from "../../shared/text/settings/shape.ts";
import { normaliseBoolean } from "../../shared/text/spelling.ts";
import { typedText } from "../files/text.ts";
import { variablePrefix } from "../terminal/environment.ts";
import { OptionsError } from "./options.ts";

/** Variables of the product that are not flags of a node. */
const others = ["SECRET", "TOKEN", "SHARD", "TIME_ORIGIN", "NODE_TIME", "CHROMIUM"].map(
  (name) => variablePrefix + name,
);

/** Kubernetes sets such variables for each service whose name begins with "lightcone", `LIGHTCONE_PORT` among them. */
const isServiceLink = (name: string, value: string): boolean =>
  /_SERVICE_(HOST|PORT)(_|$)|_PORT_\d+_(TCP|UDP|SCTP)(_|$)/.test(name) ||
  (name.endsWith("_PORT") && /^(tcp|udp|sctp):\/\//.test(value));

const variableOf = (flag: string): string =>
  variablePrefix + flag.slice(2).replaceAll("-", "_").toUpperCase();

const short = (name: string) => name.slice(variablePrefix.length);

/** The value that the environment has for a flag such as `--port`; undefined when it has none. */
export function valueOfVariable(flag: string, environment: NodeJS.ProcessEnv): string | undefined {
  const name = variableOf(flag);
  const value = environment[name]?.trim() ?? "";
  return value === "" || isServiceLink(name, value) ? undefined : value;
}

export class Variables {
  readonly #command: Command;
  readonly #environment: NodeJS.ProcessEnv;
  readonly #options: readonly Option[];
  readonly #required: readonly Option[];
  /** The values that were taken from variables, by flag. */
  readonly #taken = new Map<string, string>();

  /** The command must have all its flags. Its help names their variables from now on. */
  constructor(command: Command, environment: NodeJS.ProcessEnv) {
    this.#command = command;
    this.#environment = environment;
    this.#options = command.options.filter(({ hidden }) => !hidden);
    // Commander would miss a required flag before the variables are read.
    this.#required = this.#options.filter(({ mandatory }) => mandatory);
    for (const option of this.#required) option.makeOptionMandatory(false);
    command.configureHelp({
      optionDescription: (option) => {
        const description = new Help().optionDescription(option);
        return this.#options.includes(option) ? `${description} [${variableOf(option.long!)}]` : description;
      },
    });
  }

  /** Gives each flag that was not typed the value of its variable. Throws OptionsError. */
  apply(): void {
    const command = this.#command;
    for (const option of this.#options) {
      const written = valueOfVariable(option.long!, this.#environment);
      if (written === undefined || command.getOptionValueSource(option.attributeName()) === "cli") continue;
      const value = parsed(option, written);
      if (value === undefined) continue;
      command.setOptionValueWithSource(option.attributeName(), value, "env");
      this.#taken.set(option.long!, written);
    }
    const missing = this.#required.find(
      (option) => command.getOptionValue(option.attributeName()) === undefined,
    );
    if (missing !== undefined) {
      throw new OptionsError(
        `The required option ${missing.flags} is missing: type it, or set ${variableOf(missing.long!)}.`,
      );
    }
  }

  /** One sentence for each variable with the product's prefix that nothing reads. Its value may be a secret. */
  get unknown(): string[] {
    const known = [...this.#options.map(({ long }) => variableOf(long!)), ...others];
    return Object.entries(this.#environment)
      .filter(([name]) => name.startsWith(variablePrefix) && !known.includes(name))
      .filter(([name, value = ""]) => value !== "" && !isServiceLink(name, value))
      .map(([name]) => {
        const nearest = suggestion(short(name), known.map(short)).replace('"', `"${variablePrefix}`);
        return `${name} is not a variable of a node, and is ignored${nearest || '. "lightcone node --help" lists the variables.'}`;
      });
  }

  /** Rewrites an error so that it names the variable where a flag was not typed. */
  named(message: string): string {
    const renamed = message.replaceAll(/(?<![\w"-])--[a-z]+(-[a-z]+)*/g, (flag) =>
      this.#taken.has(flag) ? variableOf(flag) : flag,
    );
    if (renamed !== message) return renamed;
    // An error about a file has only its path.
    const words = message.split(/[\s"]+/).map((word) => word.replace(/[.,:;]$/, ""));
    const quoted = [...this.#taken].find(([, value]) => !/^\d+$/.test(value) && words.includes(value));
    return quoted === undefined ? message : `${message} The value comes from ${variableOf(quoted[0])}.`;
  }
}

/** Undefined for a switch that is off. A flag that may be repeated has one value a line. Throws OptionsError. */
function parsed(option: Option, written: string): unknown {
  const name = variableOf(option.long!);
  if (!option.required) {
    const isOn = written === "1" || (written !== "0" && normaliseBoolean(written));
    if (typeof isOn !== "boolean")
      throw new OptionsError(`${name} must be true or false, not ${shown(written)}.`);
    if (option.optional) return String(isOn);
    return isOn ? !option.negate : undefined;
  }
  const text = readable(written, name);
  const values = Array.isArray(option.defaultValue) ? text.split(/\s*\n\s*/) : [text];
  try {
    return values.reduce<unknown>(
      (before, each) => option.parseArg?.(each, before) ?? each,
      option.defaultValue,
    );
  } catch (error) {
    throw new OptionsError(`${name} is wrong. ${messageOf(error)}`);
  }
}

function readable(written: string, name: string): string {
  try {
    return typedText(written, name);
  } catch (error) {
    throw new OptionsError(messageOf(error));
  }
}

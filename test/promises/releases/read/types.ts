/** Reads what a file exports into shapes, as the compiler sees it. Comments, order and inner names do not count. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ParameterDeclaration } from "typescript/ast";
import {
  API,
  type Checker,
  type Signature,
  SignatureKind,
  type Symbol as Name,
  SymbolFlags,
  type Type,
  TypeFlags,
} from "typescript/sync";
import { root } from "../manifest.ts";
import { anyOf, placeOf, type Shape, type SurfaceBuilder } from "../surface.ts";

/** No signature shows that programs get these: `Lab.call` looks them up by name, and a driver gets its `lab`. */
const givenTypes = ["CommandResults", "LabEvents", "DriverLab"];

/** `files` are by the name under which programs import them. */
export function readTypes(
  builder: SurfaceBuilder,
  files: Readonly<Record<string, string>>,
  folder: string,
): void {
  const compilerOptions = { types: ["node"], typeRoots: [join(root, "node_modules", "@types")] };
  writeFileSync(
    join(folder, "tsconfig.json"),
    JSON.stringify({ extends: join(root, "tsconfig.json"), compilerOptions, files: Object.values(files) }),
  );
  const api = new API({ cwd: folder });
  try {
    const { program, checker } = api.createSnapshot({ openProjects: ["tsconfig.json"] }).getProjects()[0]!;
    const reader = new TypeReader(builder, checker);
    const { surface } = builder;
    for (const [entry, file] of Object.entries(files)) {
      const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)!)!);
      for (const symbol of byName(exported)) {
        const { name, flags } = symbol;
        const isValue = (flags & SymbolFlags.Value) !== 0;
        const type = isValue ? checker.getTypeOfSymbol(symbol) : checker.getDeclaredTypeOfSymbol(symbol);
        const text = reader.read(isValue && flags & SymbolFlags.Class ? `class ${name}` : name, type);
        surface[isValue ? "given" : "types"][`${name} of ${entry}`] = text;
        if (name === "CommandParams") surface.accepted[`${name} of ${entry}?`] = text;
        if (givenTypes.includes(name)) surface.given[`${name} of ${entry}`] = text;
      }
    }
    // This is a table of commands, of which a program calls any one.
    const params = Object.entries(surface["CommandParams"] ?? {}).map(
      ([name, type]) => [`${name}?`, type] as const,
    );
    if (params.length > 0) surface["CommandParams"] = Object.fromEntries(params);
  } finally {
    api.close();
  }
}

const byName = (symbols: readonly Name[]): Name[] => symbols.toSorted((a, b) => (a.name < b.name ? -1 : 1));

const isOfPlatform = (symbol: Name | undefined): symbol is Name =>
  symbol?.declarations.some(({ path }) => /\/lib\.[\w.]+\.d\.ts$|\/@types\/node\//.test(path)) ?? false;

/** TypeScript's flag "NoTruncation". */
const whole = 1;

class TypeReader {
  readonly #builder: SurfaceBuilder;
  readonly #checker: Checker;

  constructor(builder: SurfaceBuilder, checker: Checker) {
    this.#builder = builder;
    this.#checker = checker;
  }

  read(place: string, type: Type): string {
    if (type.isErrorType()) throw new Error(`The type of ${place} does not compile.`);
    if (type.isUnionType()) {
      const alias = type.getAliasSymbol()?.name ?? place;
      const variants = type.getTypes().map((each) => this.read(alias, each));
      const isBoolean = variants.includes("true") && variants.includes("false");
      return anyOf(
        variants.map((each) => (isBoolean && /^(true|false)$/.test(each) ? "boolean" : each)).toSorted(),
      );
    }
    if (type.flags & (TypeFlags.Any | TypeFlags.Void)) return "unknown";
    if (type.isTypeParameter()) return `generic ${this.#textOf(type)}`;
    // A branded string is a string for programs.
    const primitive = type.isIntersectionType()
      ? type.getTypes().find((each) => each.isIntrinsicType())
      : undefined;
    if (primitive !== undefined) return this.read(place, primitive);
    if (!type.isObjectType() && !type.isIntersectionType()) return this.#textOf(type);
    const symbol = [type.getAliasSymbol(), type.getSymbol()].find((each) => each && !isOfPlatform(each));
    const isNamed = symbol !== undefined && /^[A-Z]/.test(symbol.name) && !place.startsWith("class ");
    return this.#builder.add(isNamed ? symbol.name : place, (name) => this.#fieldsOf(name, type), type.id);
  }

  /** A bar within a type must not look like one between alternatives. */
  #textOf(type: Type): string {
    return this.#checker.typeToString(type, undefined, whole).replaceAll(" | ", "|");
  }

  #fieldsOf(name: string, type: Type): Shape {
    const checker = this.#checker;
    const shape: Shape = {};
    const add = (field: string, of: Type, mayLack = false) => {
      const alternatives = this.read(placeOf(name, field), of).split(" | ");
      if (mayLack) shape[`${field}?`] = anyOf(alternatives.filter((each) => each !== "undefined")) || "never";
      else shape[field] = anyOf(alternatives);
    };
    const symbol = type.getSymbol();
    const items = type.isTypeReference() ? checker.getTypeArguments(type) : [];
    if (checker.isTupleType(type)) for (const [at, item] of items.entries()) add(`[${at}]`, item);
    else if (checker.isArrayType(type)) {
      add("[]", items[0]!);
      if (symbol?.name === "Array") shape["[push]"] = "true";
    } else if (isOfPlatform(symbol) && symbol.flags & (SymbolFlags.Interface | SymbolFlags.Class)) {
      shape["[class]"] = symbol.name;
      for (const [at, item] of items.entries()) add(`[${symbol.name} ${at + 1}]`, item);
    } else {
      for (const field of byName(checker.getPropertiesOfType(type)).filter(isOwn))
        add(field.name.replace(/^__(@\w+)@\d+$/, "$1"), checker.getTypeOfSymbol(field), isOptional(field));
      for (const { valueType } of checker.getIndexInfosOfType(type))
        if (!(valueType.flags & TypeFlags.Never)) add("[string]", valueType);
      const addSignatures = (kind: SignatureKind, word: string) => {
        for (const [index, signature] of checker.getSignaturesOfType(type, kind).entries()) {
          const prefix = index === 0 ? word : `${word}overload ${index + 1}`;
          for (const [at, parameter] of signature.getParameters().entries())
            add(`${prefix}(${at + 1})`, checker.getTypeOfSymbol(parameter), mayBeLeftOut(signature, at));
          add(`${prefix}()`, checker.getReturnTypeOfSignature(signature));
        }
      };
      addSignatures(SignatureKind.Call, "");
      addSignatures(SignatureKind.Construct, "new");
    }
    return shape;
  }
}

/** An error inherits fields from the platform. */
const isOwn = (field: Name): boolean => field.name !== "prototype" && !isOfPlatform(field);

const isOptional = (field: Name): boolean => (field.flags & SymbolFlags.Optional) !== 0;

function mayBeLeftOut(signature: Signature, at: number): boolean {
  const node = signature.getParameters()[at]!.valueDeclaration?.resolve() as ParameterDeclaration | undefined;
  return (node?.questionToken ?? node?.initializer ?? node?.dotDotDotToken) !== undefined;
}

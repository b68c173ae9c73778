/** Lays a scenario out as people do: its parts and steps on their own lines, and short values between brackets. */
import { Document, isCollection, isMap, isSeq, visit, YAMLSeq, type YAMLMap } from "yaml";

const lineWidth = 118;
/** Longer values, measured as JSON, get their own lines. */
const inlineMax = 110;

export function yamlOf(source: object): string {
  // Parsers of YAML 1.1 read "yes" and "off" as true and false, unless they have quotes.
  const document = new Document(source, { aliasDuplicateObjects: false, compat: "yaml-1.1" });
  visit(document, {
    Scalar(_, node) {
      // The library would write blank lines as a block, which loses their spaces.
      if (typeof node.value === "string" && node.value.trim() === "") node.type = "QUOTE_DOUBLE";
    },
    Collection(_, node, path) {
      const parents = path.filter((parent) => isCollection(parent));
      node.flow = parents.some(({ flow }) => flow) || !isOutline(node, parents);
      // The library pads both kinds of brackets or neither, and people write "{ nodes: [A, B] }".
      if (isSeq(node))
        node.toString = (...rest) =>
          YAMLSeq.prototype.toString.apply(node, rest).replace(/^\[ (.*) \]$/, "[$1]");
    },
  });
  return document.toString({ lineWidth });
}

function isOutline(node: YAMLMap | YAMLSeq, parents: readonly unknown[]): boolean {
  if (node.items.length === 0) return false;
  if (JSON.stringify(node).length > inlineMax) return true;
  if (isSeq(node)) return node.items.some((item) => isMap(item));
  const isNamedItem = isSeq(parents.at(-1)) && node.items.length === 1;
  return parents.length <= 1 || isNamedItem || (parents.length === 2 && node.has("do"));
}

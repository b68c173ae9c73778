/** The controls of a page that a pointer can reach, as its accessibility tree lists them. */
import type { Page } from "playwright-core";

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Control {
  readonly role: string;
  readonly name: string;
  /** The middle of its visible part. */
  readonly x: number;
  readonly y: number;
  /** The names of the dialogs, menus, groups and regions around it, innermost last. */
  readonly path: readonly string[];
  /** True inside a dialog or menu. */
  readonly isInLayer: boolean;
  /** A radio button, or a button that stays pressed. */
  readonly isChoice: boolean;
  /** The tag and type of its element, such as "input/number" or "select/select-one". */
  readonly element: string;
}

interface TreeNode {
  readonly role?: string;
  readonly name?: string;
  readonly text?: string;
  readonly box?: Box;
  readonly disabled?: boolean;
  readonly children?: readonly (TreeNode | string)[];
}

const roles = new Set(
  "button link tab radio checkbox switch menuitem menuitemradio menuitemcheckbox option treeitem textbox searchbox spinbutton combobox slider".split(
    " ",
  ),
);

const textOf = (node: TreeNode | string): string =>
  typeof node === "string" ? node : (node.name ?? node.text ?? (node.children ?? []).map(textOf).join(" "));

function* listed(node: TreeNode | string, path: readonly string[], isInLayer: boolean): Generator<Listed> {
  if (typeof node === "string") return;
  const { role = "", name, box, children = [] } = node;
  if (roles.has(role) && box !== undefined && node.disabled !== true) {
    const isField = /box|spin|slider/.test(role);
    yield { role, name: (isField ? (name ?? "") : textOf(node)).trim(), box, path, isInLayer };
  }
  const inner = name === undefined ? path : [...path, name];
  for (const child of children)
    yield* listed(child, inner, isInLayer || role === "dialog" || role === "menu");
}

type Listed = Pick<Control, "role" | "name" | "path" | "isInLayer"> & { readonly box: Box };

type Hit = Pick<Control, "x" | "y" | "isChoice" | "element">;

/**
 * Runs in the page. For each box, the point at which a click reaches its element; null when it is covered. Both lists
 * are JSON, which Playwright passes much faster than objects.
 */
function hitTest(boxes: string): string {
  const hits = (JSON.parse(boxes) as Box[]).map(({ x, y, width, height }): Hit | null => {
    const point = { x: x + width / 2, y: y + Math.min(height / 2, 14) };
    for (let at = document.elementFromPoint(point.x, point.y); at !== null; at = at.parentElement) {
      const own = at.getBoundingClientRect();
      const distance = Math.hypot(own.x - x, own.y - y, own.width - width, own.height - height);
      if (distance > 3) continue;
      const isChoice = at.matches("[aria-pressed], [role=radio], [type=radio]");
      return { ...point, isChoice, element: `${at.localName}/${(at as HTMLInputElement).type ?? ""}` };
    }
    return null;
  });
  return JSON.stringify(hits);
}

export async function controlsOf(page: Page): Promise<Control[]> {
  const tree = (await page.ariaSnapshotJSON({ boxes: true })) as TreeNode | TreeNode[];
  const all = [tree].flat().flatMap((node) => [...listed(node, [], false)]);
  const boxes = JSON.stringify(all.map(({ box }) => box));
  const hits = JSON.parse(await page.evaluate(hitTest, boxes)) as (Hit | null)[];
  return all.flatMap((control, index) => (hits[index] ? { ...control, ...hits[index] } : []));
}

export const isTextField = ({ element }: Control): boolean =>
  /^(textarea|input\/(text|search|number|password|url))/.test(element);

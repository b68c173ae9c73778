/** Small algorithms for the tests of the place Algorithm. */

/** Each node counts its own clicks and those of the others. The handler of ADD is in line 9. */
export const counter = (add = "n.state.count += 1;"): string => `import { algorithm } from "lightcone";

export default algorithm<{ ADD: {} }>()({
  nodes: ["A", "B"],
  state: () => ({ count: 0 }),
  label: (n) => \`count \${n.state.count}\`,
  actions: { click: (n) => n.send(n.all, "ADD", {}) },
  on: {
    ADD(n) { ${add} },
  },
  atEnd: { "all agree": (all) => all.every((n) => n.state.count === all[0].state.count) },
});
`;

/** B counts its first click twice. */
export const forgetful = counter('n.state.count += n.id === "B" && n.state.count === 0 ? 2 : 1;');
export const endless = counter("while (true) n.state.count += 1;");
/** It takes for ever inside one call, so no count of steps ends it. */
export const backtracking = counter('/^(a+)+$/.test("a".repeat(99) + "b");');

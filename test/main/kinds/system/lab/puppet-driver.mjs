// The driver of puppet.mjs. The role is the server's variable `role`.
async function run(lab, code) {
  return (await lab.http(lab.node, "main", { method: "POST", path: "/", body: code })).json;
}

export const ready = (lab) => run(lab, "return globalThis.missing ?? true");
export const role = (lab) =>
  run(lab, "globalThis.samples = (globalThis.samples ?? 0) + 1; return globalThis.role");

export async function invoke({ f, key, value }, lab) {
  if (f === "run") return lab.run(value);
  if (f === "throw") throw new Error(value);
  if (f === "do") return run(lab, value);
  const place = `globalThis[${JSON.stringify(key)}]`;
  return run(lab, f === "put" ? `${place} = ${JSON.stringify(value)}` : `return ${place}`);
}

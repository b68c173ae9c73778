/** The lab's client of the server. It talks to its own node. */
export const role = (lab) => invoke({ f: "role" }, lab);

export const ready = (lab) => invoke({ f: "ready" }, lab);

export async function invoke(operation, lab) {
  const { json } = await lab.http(lab.node, "http", { method: "POST", path: "/", body: operation });
  if (json.error === undefined) return json.result;
  throw json.isDefinite ? lab.refused(json.error) : new Error(json.error);
}

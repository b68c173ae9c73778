/** An HTTP request of a workload. With a body it is a POST. A throw means that nobody knows the outcome. */
export async function ask(lab, path, body) {
  const { status, json, text } = await lab.http(lab.node, "http", { path, body });
  if (status !== 200) throw new Error(text);
  return json;
}

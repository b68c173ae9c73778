/** The driver of plain Redis. Every client asks the first node, which is the master. Values are stored as JSON. */
import { ask, decode, ErrorReply } from "../redis-sentinel/client.mjs";

export { role } from "../redis-sentinel/driver.mjs";

export async function ready(lab) {
  // It fails while the server loads its data.
  await ask(lab, lab.node, "redis", "DBSIZE");
  const [role, , , link] = await ask(lab, lab.node, "redis", "ROLE");
  return role === "master" || link === "connected" || "it is not connected to the master";
}

export async function invoke({ f, key = "set", value }, lab) {
  const send = (...command) =>
    ask(lab, lab.nodes[0], "redis", ...command).catch((error) => {
      throw error instanceof ErrorReply ? lab.refused(error.message) : error;
    });
  if (f === "put") return void (await send("SET", key, JSON.stringify(value)));
  if (f === "get") return decode(await send("GET", key));
  if (f === "delete") return void (await send("DEL", key));
  if (f === "add") return void (await send("SADD", key, JSON.stringify(value)));
  if (f === "read") return (await send("SMEMBERS", key)).map(decode);
  throw lab.refused(`Redis has no operation "${f}".`);
}

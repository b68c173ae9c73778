/**
 * The driver of Redis with Sentinel. A client does what Redis' client libraries do: it asks a sentinel for the master
 * (here the sentinel of its own node), and checks that this server calls itself master. Values are stored as JSON.
 */
import { ask, connect, decode, ErrorReply } from "./client.mjs";

export async function ready(lab) {
  const [role, , , link] = await ask(lab, lab.node, "redis", "ROLE");
  if (role !== "master" && link !== "connected") return "it is not connected to a master";
  const others = await ask(lab, lab.node, "sentinel", "SENTINEL", "SENTINELS", "main");
  if (others.length < lab.nodes.length - 1) return "its sentinel has not found the other sentinels";
  (await findMaster(lab)).close();
  return true;
}

export async function role(lab) {
  const [role] = await ask(lab, lab.node, "redis", "ROLE");
  return role === "master" ? "master" : "replica";
}

export async function invoke({ f, key = "set", value }, lab) {
  // No write has been sent yet, so a failure here has no effect.
  const master = await findMaster(lab).catch((error) => Promise.reject(lab.refused(error.message)));
  const write = async (...command) => {
    await master.send(...command).catch((error) => {
      throw error instanceof ErrorReply ? lab.refused(error.message) : error;
    });
    // The master has the write by now. If too few replicas confirm it, the outcome is unknown.
    const { wait } = lab.settings;
    if (wait > 0 && (await master.send("WAIT", wait, 2000)) < wait) throw new Error("WAIT timed out.");
  };
  try {
    if (f === "put") return await write("SET", key, JSON.stringify(value));
    if (f === "get") return decode(await master.send("GET", key));
    if (f === "delete") return await write("DEL", key);
    if (f === "add") return await write("SADD", key, JSON.stringify(value));
    if (f === "read") return (await master.send("SMEMBERS", key)).map(decode);
    throw lab.refused(`Redis has no operation "${f}".`);
  } finally {
    master.close();
  }
}

async function findMaster(lab) {
  const [, port] = await ask(lab, lab.node, "sentinel", "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "main");
  const { node } = lab.nodeAt(Number(port));
  const server = await connect(lab, node, "redis");
  if ((await server.send("ROLE"))[0] === "master") return server;
  server.close();
  throw new Error(`The sentinel names ${node}, which is not a master.`);
}

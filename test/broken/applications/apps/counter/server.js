// A counter on ioredis. Its bug: by default, ioredis sends an unanswered INCR again.
import express from "express";
import Redis from "ioredis";
import { noting } from "../notes.js";

const sent = new WeakSet();

class NotingRedis extends Redis {
  sendCommand(command, stream) {
    const send = () => super.sendCommand(command, stream);
    if (command.name !== "incr" || this.status !== "ready") return send();
    if (sent.has(command)) return noting(`INCR ${command.args[0]}`, send).catch(() => {});
    sent.add(command);
    return send();
  }
}

const redis = new NotingRedis(process.env.REDIS_URL).on("error", (error) => console.error(error.message));

express()
  .post("/likes/:id", ({ params }, response) =>
    redis.incr(`likes:${params.id}`).then((count) => response.json(count)),
  )
  .get("/likes/:id", ({ params }, response) =>
    redis.get(`likes:${params.id}`).then((count) => response.json(Number(count))),
  )
  .listen(process.env.PORT, "127.0.0.1");

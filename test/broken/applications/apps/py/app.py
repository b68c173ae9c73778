"""A counter on Flask. Its bug: by default, redis-py 6 and later send an unanswered INCRBY again."""
import json
import os
import time

import redis
from flask import Flask, g, jsonify


class NotingConnection(redis.Connection):
    def send_command(self, *args, **kwargs):
        if args[0] == "INCRBY":
            g.sends.append(time.time() * 1000)
        super().send_command(*args, **kwargs)


def note_bug(text, since):
    step = {"node": os.environ["NAME"], "text": text, "from": since, "to": time.time() * 1000}
    with open(os.path.join(os.environ["BUG_NOTES"], "fired"), "a") as notes:
        notes.write(json.dumps(step) + "\n")


cache = redis.Redis(host="127.0.0.1", port=int(os.environ["REDIS_PORT"]), password=os.environ["REDISCLI_AUTH"])
cache.connection_pool.connection_class = NotingConnection
app = Flask(__name__)


@app.post("/likes/<post>")
def like(post):
    g.sends = []
    try:
        return jsonify(cache.incr(f"likes:{post}"))
    finally:
        if len(g.sends) > 1:
            note_bug(f"INCRBY likes:{post}", g.sends[1])


@app.get("/likes/<post>")
def likes(post):
    return jsonify(int(cache.get(f"likes:{post}") or 0))

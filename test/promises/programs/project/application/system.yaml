name: Queue
include:
  db: { system: redis, nodes: [db] }
nodes: [app]
settings:
  retry: { default: false, about: A request without an answer is sent again. }
ports:
  http: {}
processes:
  server:
    run:
      [
        "{lightcone.node}",
        "{here}/server.mjs",
        "{http.listen.port}",
        "{db.redis.advertise.port}",
        "{settings.retry}",
      ]
    env: { REDIS_PASSWORD: "{password}" }
# A lost answer ends its connection at once, so only a busy machine needs this time.
timeout: 30s
ready-within: 60s

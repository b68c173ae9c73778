name: likes
include:
  cache: { system: redis }
nodes: [app-1, app-2]
ports: { http: {} }
processes:
  server:
    run: ["{lightcone.node}", "{here}/server.js"]
    env:
      { REDIS_URL: "redis://:{password}@{cache.redis.advertise}", PORT: "{http.listen.port}", NAME: "{node}" }

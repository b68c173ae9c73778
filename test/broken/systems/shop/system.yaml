name: shop
about: Two instances of a shop in front of Redis.
include:
  cache: { system: redis, nodes: [cache] }
nodes: [app-1, app-2]
settings:
  mistake: { default: none }
ports:
  http: { between-nodes: tcp }
processes:
  server:
    run: ["{lightcone.node}", "{here}/server.mjs"]
    env:
      NAME: "{node}"
      MISTAKE: "{settings.mistake}"
      PORT: "{http.listen.port}"
      FIRST_PORT: "{first.http.advertise.port}"
      REDIS_PORT: "{cache.redis.advertise.port}"
      OTHER_DATA: "{dir}/.."
timeout: 4s

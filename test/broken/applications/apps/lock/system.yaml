name: lock
include:
  db: { system: postgres, nodes: [db] }
  cache: { system: redis }
nodes: [app-1, app-2]
ports:
  http: {}
setup:
  - once: true
    run: ["{lightcone.node}", "{here}/../schema.js"]
    env: { DATABASE_URL: "postgres://lab@{db.sql.advertise}/postgres" }
processes:
  server:
    run: ["{lightcone.node}", "{here}/server.js"]
    env:
      {
        DATABASE_URL: "postgres://lab@{db.sql.advertise}/postgres",
        REDIS_URL: "redis://:{password}@{cache.redis.advertise}",
        PORT: "{http.listen.port}",
        NAME: "{node}",
      }

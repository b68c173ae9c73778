name: wallet
include:
  db: { system: postgres, nodes: [db] }
nodes: [app-1, app-2]
settings:
  mode: { default: retry }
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
        PORT: "{http.listen.port}",
        NAME: "{node}",
        MODE: "{settings.mode}",
      }

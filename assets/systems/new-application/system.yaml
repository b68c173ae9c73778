# yaml-language-server: $schema=../../system.schema.json
name: tiny
about: Two instances of a booking service in front of PostgreSQL.
# The lab gives each command the password of the database in PGPASSWORD.
include:
  db: { system: postgres, nodes: [db] }
nodes: [app-1, app-2]
ports:
  http: {}
setup:
  - once: true
    run: ["{lightcone.node}", "{here}/schema.mjs"]
    env: { DATABASE_URL: "postgres://lab@{db.sql.advertise}/postgres" }
processes:
  server:
    run: ["{lightcone.node}", "{here}/server.mjs"]
    env: { DATABASE_URL: "postgres://lab@{db.sql.advertise}/postgres", PORT: "{http.listen.port}" }
timeout: 3s

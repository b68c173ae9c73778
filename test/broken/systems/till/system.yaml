name: till
about: An API that takes payments, and a worker that writes their receipts.
include:
  db: { system: postgres, nodes: [db] }
nodes: [api, worker]
settings:
  mistake: { default: none }
ports: { http: {} }
timeout: 10s
ready-within: 60s
setup:
  - once: true
    run: ["{lightcone.node}", "{here}/app.mjs", schema]
    env: &env { DATABASE_URL: "postgres://lab@{db.sql.advertise}/postgres", MISTAKE: "{settings.mistake}" }
processes:
  api:
    only: [api]
    run: ["{lightcone.node}", "{here}/app.mjs", api, "{http.listen.port}"]
    env: *env
  worker:
    except: [api]
    run: ["{lightcone.node}", "{here}/app.mjs", worker]
    env: *env
    restart: true

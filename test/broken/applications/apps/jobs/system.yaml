name: jobs
include:
  db: { system: postgres, nodes: [db] }
  cache: { system: redis }
nodes: [api, worker-1, worker-2]
ports: { http: {} }
setup:
  - {
      once: true,
      run: ["{lightcone.node}", "{here}/../schema.js"],
      env: { DATABASE_URL: "postgres://lab@{db.sql.advertise}/postgres" },
    }
processes:
  api:
    only: [api]
    run: ["{lightcone.node}", "{here}/api.js"]
    env:
      {
        DATABASE_URL: "postgres://lab@{db.sql.advertise}/postgres",
        REDIS_URL: "redis://:{password}@{cache.redis.advertise}",
        PORT: "{http.listen.port}",
        NAME: "{node}",
      }
  worker:
    except: [api]
    run: ["{lightcone.node}", "{here}/worker.js"]
    env:
      {
        DATABASE_URL: "postgres://lab@{db.sql.advertise}/postgres",
        REDIS_URL: "redis://:{password}@{cache.redis.advertise}",
        NAME: "{node}",
      }

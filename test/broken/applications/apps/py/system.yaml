name: flask
include:
  cache: { system: redis }
nodes: [app-1, app-2]
ports: { http: {} }
processes:
  server:
    run: [../python/bin/gunicorn, -w, 2, --threads, 4, --no-control-socket, -b, "{http.listen}", "app:app"]
    cwd: "{here}"
    env: { REDIS_PORT: "{cache.redis.advertise.port}", NAME: "{node}" }

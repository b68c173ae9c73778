name: likes
include:
  cache: { system: redis-sentinel }
nodes: [app-1, app-2]
ports: { http: {} }
lists: { sentinels: { of: cache, each: "{cache.sentinel.advertise.port}" } }
processes:
  server:
    {
      run: ["{lightcone.node}", "{here}/server.js"],
      env: { SENTINELS: "{sentinels}", PORT: "{http.listen.port}", NAME: "{node}" },
    }

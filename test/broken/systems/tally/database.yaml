name: counts
about: Counts in memory.
nodes: [db]
ports:
  http: { between-nodes: tcp, decode: http }
processes:
  server:
    run: ["{lightcone.node}", "{here}/server.mjs", "{http.listen.port}", "own-counts"]
ready-within: 90s

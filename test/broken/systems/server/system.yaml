name: primary-standby
about: A small replicated server, which is correct unless a setting names a mistake.
nodes: [A, B, C]
settings:
  mistake: { default: none, about: One of those in mistakes.mjs. }
ports:
  http: { between-nodes: tcp, decode: http }
lists:
  addresses: { each: "{node}={http.advertise}" }
processes:
  server:
    run:
      - "{lightcone.node}"
      - "{here}/mistakes.mjs"
      - "{node}"
      - "{http.listen.port}"
      - "{addresses}"
      - "{settings.mistake}"
driver: ./driver.mjs
operations: [put, get, delete, cas, add, read, increment, count, generate, echo, txn, follow]
timeout: 2s
# Many clusters start at once in the tests, and a busy machine is not to fail them.
ready-within: 90s
leaders: [primary]

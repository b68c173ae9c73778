name: tally
about: Two instances that count likes and views in a small database.
include:
  db: { system: ./database.yaml, nodes: [db] }
nodes: [app-1, app-2]
settings:
  mistake: { default: none, about: One of those in server.mjs. }
ports:
  http: {}
processes:
  server:
    run:
      [
        "{lightcone.node}",
        "{here}/server.mjs",
        "{http.listen.port}",
        "{settings.mistake}",
        "{db.http.advertise}",
      ]
timeout: 5s
ready-within: 90s

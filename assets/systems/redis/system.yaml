name: Redis
about: One server, which keeps its data over a kill. Further nodes are its replicas, and nothing promotes them.
nodes: [redis]

ports:
  redis: { between-nodes: tcp, decode: resp }

login:
  variable: REDISCLI_AUTH
  client: redis-cli -p {redis.advertise.port}

programs:
  redis-server:
    install: { debian: sudo apt install redis-server, macos: brew install redis }

files:
  - path: redis.conf
    text: |
      bind 127.0.0.1
      port {redis.listen.port}
      requirepass {password}
      masterauth {password}
      dir "{dir}"
      save ""
      appendonly yes
      appendfsync always
      repl-diskless-sync-delay 0
  - path: redis.conf
    except: [first]
    text: |
      replicaof 127.0.0.1 {first.redis.advertise.port}

processes:
  redis:
    run: [redis-server, "{dir}/redis.conf"]
    # It may refuse to start with the locale that it inherits.
    env: { LC_ALL: C }

driver: ./driver.mjs
operations: [put, get, delete, add, read]
leaders: [master]

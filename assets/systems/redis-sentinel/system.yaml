name: Redis with Sentinel
about: One master copies its writes to replicas, without waiting. When the sentinels miss it, they promote a replica.
nodes: [A, B, C]

settings:
  wait:
    default: 0
    about: The number of replicas that must confirm a write, by WAIT, before the client counts it as done.
  successor:
    default: freshest
    choices: [freshest, next]
    about: The replica that is promoted. It is the one with the most writes, or the next in the order of the nodes.
  down-after:
    default: 3000
    about: The milliseconds without an answer after which a sentinel misses the master.

# A sentinel logs in again and again while it misses a node.
ports:
  redis:
    { between-nodes: tcp, decode: resp, heartbeats: &auth ^(OK for )?AUTH$, setting: replica-announce-port }
  sentinel: { between-nodes: tcp, decode: resp, heartbeats: *auth, setting: sentinel announce-port }

lists:
  # Without this, a sentinel may need 10 s to learn of the replicas.
  replicas:
    each: sentinel known-replica main 127.0.0.1 {redis.advertise.port}
    join: "\n"
    except: [first]

login:
  variable: REDISCLI_AUTH
  client: redis-cli -p {redis.advertise.port}

programs:
  redis-server:
    install: { debian: sudo apt install redis-server, macos: brew install redis }

# Both programs rewrite their file at a failover, and so remember it after a restart.
files:
  - path: redis.conf
    text: |
      bind 127.0.0.1
      port {redis.listen.port}
      requirepass {password}
      masterauth {password}
      replica-announce-ip 127.0.0.1
      replica-announce-port {redis.advertise.port}
      dir "{dir}"
      save ""
      appendonly yes
      repl-diskless-sync-delay 0
  - path: redis.conf
    except: [first]
    text: |
      replicaof 127.0.0.1 {first.redis.advertise.port}
  - path: redis.conf
    if: { successor: next }
    text: |
      replica-priority {index}
  - path: sentinel.conf
    text: |
      bind 127.0.0.1
      port {sentinel.listen.port}
      requirepass {password}
      sentinel announce-ip 127.0.0.1
      sentinel announce-port {sentinel.advertise.port}
      dir "{dir}"
      sentinel monitor main 127.0.0.1 {first.redis.advertise.port} {majority}
      sentinel auth-pass main {password}
      sentinel down-after-milliseconds main {settings.down-after}
      sentinel failover-timeout main 3000
      {replicas}

processes:
  redis:
    run: [redis-server, "{dir}/redis.conf"]
    # It may refuse to start with the locale that it inherits.
    env: { LC_ALL: C }
    listens: [redis]
  sentinel:
    run: [redis-server, "{dir}/sentinel.conf", --sentinel]
    env: { LC_ALL: C }
    listens: [sentinel]
    after: [redis]

ready-within: 60s
driver: ./driver.mjs
operations: [put, get, delete, add, read]
timeout: 3s
leaders: [master]
log:
  show: \+odown|\+switch-master|\+convert-to-slave

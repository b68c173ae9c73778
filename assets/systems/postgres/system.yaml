name: PostgreSQL
about: A primary streams its write-ahead log to a standby. Nothing fails over by itself, so you promote the standby.
nodes: [A, B]

settings:
  commit:
    default: asynchronous
    choices: [asynchronous, synchronous]
    about: A synchronous commit waits until a standby has stored it.

ports:
  sql: { between-nodes: tcp, decode: postgres, setting: the port in --dbname }

login:
  variable: PGPASSWORD
  client: psql -h 127.0.0.1 -p {sql.advertise.port} -U lab -d postgres

# Debian, Red Hat and Homebrew keep these programs off the PATH.
programs:
  initdb: &postgresql
    folders:
      - /usr/lib/postgresql/*/bin
      - /usr/pgsql-*/bin
      - /opt/homebrew/opt/postgresql*/bin
      - /usr/local/opt/postgresql*/bin
    install: { debian: sudo apt install postgresql, macos: brew install postgresql@17 }
  pg_basebackup: *postgresql
  postgres: *postgresql

# PostgreSQL refuses to run as root.
root: false

setup:
  - only: [first]
    run:
      - initdb
      - --pgdata={dir}/data
      - --username=lab
      - --pwfile={dir}/password
      - --auth=scram-sha-256
      - --locale=C
      - --encoding=UTF8
      - --no-sync
  - only: [first]
    run: [postgres, --single, -D, "{dir}/data", postgres]
    stdin: |
      create table registers (key text primary key, value jsonb)
      create table elements (key text, value jsonb, primary key (key, value))
  # A standby begins as a copy of the primary. It then follows the address that it was copied from: the lab's.
  - except: [first]
    needs: [first]
    run:
      - pg_basebackup
      - --pgdata={dir}/data
      - --dbname=host=127.0.0.1 port={first.sql.advertise.port} user=lab sslmode=disable application_name={node}
      - --write-recovery-conf
      - --checkpoint=fast
      - --no-sync

files:
  - { path: password, text: "{password}", only: [first], before-setup: true }
  - path: postgresql.conf
    text: |
      listen_addresses = '127.0.0.1'
      port = {sql.listen.port}
      unix_socket_directories = ''
      shared_buffers = 16MB
      dynamic_shared_memory_type = mmap  # in the node's folder, so that a kill leaves no file behind
      wal_keep_size = 64MB
      wal_retrieve_retry_interval = 500ms
  # A promoted standby has no standby of its own, so it must not wait for one.
  - path: postgresql.conf
    only: [first]
    if: { commit: synchronous }
    text: |
      synchronous_standby_names = '*'

processes:
  postgres:
    run: [postgres, -D, "{dir}/data", "--config-file={dir}/postgresql.conf"]
    # It may refuse to start with the locale that it inherits.
    env: { LC_ALL: C }
    # After SIGTERM, it would wait for its clients.
    stop: SIGINT

ready-within: 60s
driver: ./driver.mjs
operations: [put, get, delete, add, read, promote]
timeout: 4s
leaders: [primary]
log:
  show: received promote request|selected new timeline ID.*|terminating wal\w+ .*due to .*timeout

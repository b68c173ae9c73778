accepted:
  command line?: <lightcone>
  commands of the lab?: <call>
  scenario files?: <scenario>
given:
  exit codes: <exit code>
  routes of a node: <node>
  metrics of a node: <metrics of a node>
  error codes of the lab: <lab error>
  error codes of a node: <node error>
  CommandResults of lightcone: <CommandResults>
  LabEvents of lightcone: <LabEvents>
types:
  CommandResults of lightcone: <CommandResults>
  LabEvents of lightcone: <LabEvents>
lightcone:
  -V?: nothing
  --version?: nothing
  command lab?: <lightcone lab>
  command node?: <lightcone node>
  command call?: <lightcone call>
  command run?: <lightcone run>
  command simulate?: <lightcone simulate>
  command hunt?: <lightcone hunt>
  command check?: <lightcone check>
  command merge-check?: <lightcone merge-check>
  command validate?: <lightcone validate>
  command inspect?: <lightcone inspect>
  command snapshot?: <lightcone snapshot>
  command restore?: <lightcone restore>
  command sessions?: <lightcone sessions>
  command events?: <lightcone events>
lightcone lab:
  --nodes?: string
  --nodes =: "5"
  --preset?: '"lab" | "lan" | "classroom"'
  --preset =: lab
  --data-dir?: string
  --data-dir =: the user's data folder
  --port?: string
  --merge?: string
  --merge =: "{}"
  --clock-store?: '"sqlite" | "file" | "memory"'
  --clock-store =: sqlite
  --log?: '"sqlite" | "file" | "memory"'
  --log =: sqlite
  --snapshots?: '"sqlite" | "file" | "memory"'
  --snapshots =: sqlite
  --sync?: '"commit" | "group" | "off"'
  --sync =: commit
  --recovery?: '"rebuild" | "strict" | "truncate" | "salvage"'
  --recovery =: rebuild
  --no-open?: nothing
  --host?: '"desktop" | "browser"'
lightcone node:
  --node-id: string
  --data-dir: string
  --port?: string
  --port =: "8081"
  --host?: string
  --host =: 127.0.0.1
  --advertise?: string
  --seed-node?: string
  --seed-node =: "[]"
  --gossip?: nothing | string
  --gossip =: "true"
  --preset?: string
  --preset =: lan
  --membership?: string
  --request-timeout?: string
  --request-timeout =: "2000"
  --n?: string
  --n =: "3"
  --r?: string
  --r =: "2"
  --w?: string
  --w =: "2"
  --replication?: string
  --cluster-file?: string
  --merge?: string
  --merge =: "[]"
  --allow-stale-reads?: nothing
  --allow-stale-reads =: "false"
  --virtual-nodes?: string
  --virtual-nodes =: "150"
  --clock-store?: string
  --clock-store =: sqlite
  --log?: string
  --log =: sqlite
  --snapshots?: string
  --snapshots =: sqlite
  --sync?: string
  --sync =: commit
  --recovery?: string
  --recovery =: rebuild
  --disk-fault?: string
  --disk-fault =: "[]"
  --cluster?: string
  --cluster =: lightcone
  --secret-file?: string
  --http-public?: nothing
  --http-public =: "false"
  --no-trace?: nothing
lightcone call:
  argument 1: '"lab.state" | "cluster.new" | "node.kill" | "node.pause" | "node.resume" | "node.stop" | "node.restart" | "node.add" | "node.remove" | "node.wipe" | "node.storage" | "node.records" | "disk.fault" | "disk.damage" | "disk.copy" | "disk.putBack" | "link.set" | "partition.make" | "partition.heal" | "undo" | "data.put" | "data.get" | "data.delete" | "merkle.compare" | "load.set" | "note" | "session.list" | "session.save" | "session.open" | "session.delete" | "session.import" | "session.export" | "events.page" | "scenario.list" | "scenario.start" | "scenario.cancel" | "hunt.start" | "hunt.cancel"'
  argument 2?: string
  argument 2 =: "{}"
  --data-dir?: string
  --data-dir =: the user's data folder
lightcone run:
  argument 1: string
  --seed?: string
  --seed =: "1"
  --out?: string
  --json?: nothing
lightcone simulate:
  argument 1: string
  --seed?: string
  --seed =: "1"
  --out?: string
  --json?: nothing
  --expect-sha256?: string
  --compare?: string
  --rare-paths?: nothing
  --no-rare-paths?: nothing
lightcone hunt:
  argument 1: string
  --seeds?: string
  --seeds =: '{"from":1,"to":10000}'
  --jobs?: string
  --time?: string
  --collect?: nothing
  --shard?: string
  --shard =: '{"index":1,"of":1}'
  --resume?: nothing
  --out?: string
  --minimise?: string
  --minimise =: "3"
  --budget?: string
  --budget =: "2000"
  --json?: nothing
lightcone check:
  argument 1: string
  --model: '"register" | "register-cas" | "kv" | "kv-append" | "counter" | "queue" | "set" | "list-append" | "session" | "causal" | "bank" | "set-full" | "unique-ids"'
  --time?: string
  --time =: "30000"
  --memory?: string
  --memory =: "536870912"
  --json?: nothing
lightcone merge-check:
  argument 1: string
lightcone validate:
  argument 1: string
  --json?: nothing
lightcone inspect:
  argument 1: string
  --module?: string
  --table?: string
  --key?: string
  --from?: string
  --to?: string
  --limit?: string
  --records?: nothing
  --json?: nothing
lightcone snapshot:
  argument 1: string
  --out?: string
  --url?: string
lightcone restore:
  argument 1: string
  argument 2: string
  --node-id?: string
  --cluster?: string
  --force?: nothing
lightcone sessions:
  --data-dir?: string
  --data-dir =: the user's data folder
  --json?: nothing
lightcone events:
  argument 1: string
  --node?: string
  --op?: '"put" | "get" | "delete" | "internal" | "membership" | "consensus" | "lab"'
  --key?: string
  --no-membership?: nothing
  --mismatches?: nothing
  --json?: nothing
  --limit?: string
  --limit =: "null"
exit code:
  of check valid.jsonl: "0"
  of check invalid.jsonl: "1"
  of check missing.jsonl: "2"
  of check valid.jsonl --no-such-flag: "2"
node GET /api/v1/health:
  status: unknown
  node_id: unknown
  last_position: unknown
  durable_position: unknown
node GET /api/v1/hints:
  node_id: unknown
  total_keys: unknown
  hints: unknown
node GET /api/v1/keys:
  node_id: unknown
  keys: unknown
  next: unknown
node GET /api/v1/merkle-tree:
  node_id: unknown
  ring: unknown
  ranges: unknown
node GET /api/v1/ring:
  node_id: unknown
  virtual_nodes: unknown
  replication_factor: unknown
  nodes: unknown
  points: unknown
node GET /api/v1/status:
  node_id: unknown
  address: unknown
  cluster: unknown
  status: unknown
  started_at: unknown
  uptime: unknown
  pid: unknown
  preset: unknown
  quorum: unknown
  clock_store: unknown
  keys: unknown
  conflicts: unknown
  vector_clock: unknown
  members: unknown
node GET /api/v1/storage:
  node: unknown
  source: unknown
  dataDir: unknown
  kinds: unknown
  log: unknown
  snapshots: unknown
  snapshotting: unknown
  clock: unknown
  setAside: unknown
  faults: unknown
  recovery: unknown
node GET /api/v1/topology:
  node_id: unknown
  epoch: unknown
  settled: unknown
  nodes: unknown
  moves: unknown
node GET /api/v1/vector-clock:
  node_id: unknown
  vector_clock: unknown
  event_log: unknown
  conflicts: unknown
node GET /gossip/members:
  cluster_members: unknown
  total_members: unknown
  alive_members: unknown
node GET /gossip/rumors:
  active_rumors: unknown
  rumors: unknown
node GET /gossip/status:
  gossip_status: unknown
  config: unknown
node:
  POST /api/v1/act: unknown
  POST /api/v1/anti-entropy: unknown
  POST /api/v1/call/{module}/{reducer}: unknown
  GET /api/v1/data/{key}: unknown
  PUT /api/v1/data/{key}: unknown
  DELETE /api/v1/data/{key}: unknown
  GET /api/v1/health: <node GET /api/v1/health>
  GET /api/v1/hints: <node GET /api/v1/hints>
  GET /api/v1/keys: <node GET /api/v1/keys>
  GET /api/v1/keys/{key}: unknown
  GET /api/v1/merkle-tree: <node GET /api/v1/merkle-tree>
  POST /api/v1/query/{module}/{query}: unknown
  GET /api/v1/ring: <node GET /api/v1/ring>
  POST /api/v1/snapshot: unknown
  GET /api/v1/status: <node GET /api/v1/status>
  GET /api/v1/storage: <node GET /api/v1/storage>
  GET /api/v1/subscribe: unknown
  GET /api/v1/tables/{module}/{table}: unknown
  GET /api/v1/topology: <node GET /api/v1/topology>
  GET /api/v1/vector-clock: <node GET /api/v1/vector-clock>
  POST /gossip/join: unknown
  POST /gossip/leave: unknown
  GET /gossip/members: <node GET /gossip/members>
  GET /gossip/rumors: <node GET /gossip/rumors>
  GET /gossip/status: <node GET /gossip/status>
  GET /metrics: unknown
  GET /ws: unknown
metrics of a node:
  lightcone_requests_total: '"counter"'
  lightcone_request_duration_seconds: '"histogram"'
  lightcone_hints_delivered_total: '"counter"'
  lightcone_hints_dropped_total: '"counter"'
  lightcone_versions_discarded_total: '"counter"'
  lightcone_requests_repeated_total: '"counter"'
  lightcone_read_repairs_total: '"counter"'
  lightcone_log_bytes: '"gauge"'
  lightcone_log_transactions: '"gauge"'
  lightcone_log_first_position: '"gauge"'
  lightcone_log_last_position: '"gauge"'
  lightcone_log_durable_position: '"gauge"'
  lightcone_snapshots: '"gauge"'
  lightcone_snapshot_age_seconds: '"gauge"'
  lightcone_clock_store_seconds: '"histogram"'
  lightcone_clock_store_errors_total: '"counter"'
  lightcone_recovery_seconds: '"gauge"'
  lightcone_hints_waiting: '"gauge"'
  lightcone_commits_total: '"counter"'
  lightcone_fsyncs_total: '"counter"'
  lightcone_clock_saves_total: '"counter"'
  lightcone_clock_save_errors_total: '"counter"'
  lightcone_peer_bytes_sent_total: '"counter"'
  lightcone_messages_total: '"counter"'
  lightcone_members: '"gauge"'
  lightcone_link_messages_total: '"counter"'
  lightcone_keys: '"gauge"'
  lightcone_conflicts: '"gauge"'
  lightcone_active_rumours: '"gauge"'
  lightcone_local_health: '"gauge"'
  lightcone_incarnation: '"gauge"'
lab error:
  bad_input: unknown
  unknown_node: unknown
  unknown_session: unknown
  wrong_state: unknown
  bad_session_file: unknown
  newer_version: unknown
  port_in_use: unknown
  node_failed: unknown
  unreachable: unknown
  timed_out: unknown
  refused: unknown
  internal: unknown
node error:
  bad_input: "400"
  bad_quorum: "400"
  bad_context: "400"
  forbidden: "403"
  not_found: "404"
  no_such_member: "404"
  method_not_allowed: "405"
  refused: "409"
  too_large: "413"
  internal: "500"
  not_implemented: "501"
  quorum_not_met: "503"
  unavailable: "503"
  leaving: "503"
  replaying: "503"
  timed_out: "504"
  needs_consensus: "501"
  not_yet: "503"
  session_too_large: "400"
  bad_value: "400"
call:
  lab.state?: <call lab.state>
  cluster.new?: <call cluster.new>
  node.kill?: <call node.kill>
  node.pause?: <call node.kill>
  node.resume?: <call node.kill>
  node.stop?: <call node.kill>
  node.restart?: <call node.restart>
  node.add?: <call lab.state>
  node.remove?: <call node.kill>
  node.wipe?: <call node.kill>
  node.storage?: <call node.kill>
  node.records?: <call node.records>
  disk.fault?: <call disk.fault>
  disk.damage?: <call disk.damage>
  disk.copy?: <call disk.copy>
  disk.putBack?: <call disk.putBack>
  link.set?: <call link.set>
  partition.make?: <call partition.make>
  partition.heal?: <call partition.heal>
  undo?: <call lab.state>
  data.put?: <call data.put>
  data.get?: <call data.get>
  data.delete?: <call data.delete>
  merkle.compare?: <call merkle.compare>
  load.set?: <call load.set>
  note?: <call note>
  session.list?: <call lab.state>
  session.save?: <call session.save>
  session.open?: <call session.open>
  session.delete?: <call session.open>
  session.import?: <call session.import>
  session.export?: <call session.export>
  events.page?: <call events.page>
  scenario.list?: <call lab.state>
  scenario.start?: <call scenario.start>
  scenario.cancel?: <call lab.state>
  hunt.start?: <call hunt.start>
  hunt.cancel?: <call lab.state>
call lab.state: {}
call cluster.new:
  nodes: integer 1..32
  preset: '"lab" | "lan" | "classroom"'
  n?: integer 1..
  r?: integer 1..
  w?: integer 1..
  replication?: <call cluster.new.replication>
  clockStore?: '"sqlite" | "file" | "memory"'
  storage?: <call cluster.new.storage>
call cluster.new.replication:
  sloppy?: boolean
  hints?: boolean
  hintLifetime?: number 0..
  hintsPerSecond?: number 0.1..1000000
  readRepair?: '"off" | "background" | "blocking"'
  antiEntropyInterval?: number 0..
  conflicts?: <call cluster.new.replication.conflicts>
  tombstones?: boolean
  tombstoneLifetime?: number 0..
call cluster.new.replication.conflicts:
  "[string]": '"siblings" | "last-write-wins" | "server-vectors" | "counter" | "set" | "map" | "max" | "text" | string /^custom:[a-z][a-z0-9-]{0,62}$/'
  "[key]": string ..1024
call cluster.new.storage:
  log?: '"sqlite" | "file" | "memory"'
  snapshots?: '"sqlite" | "file" | "memory"'
  sync?: '"commit" | "group" | "off"'
  recovery?: '"rebuild" | "strict" | "truncate" | "salvage"'
call node.kill:
  node: string
call node.restart:
  node: string
  clock?: '"keep" | "lose"'
  clockStore?: '"sqlite" | "file" | "memory"'
  storage?: <call cluster.new.storage>
call node.records:
  node: string
  file: string
  after?: <call node.records.after>
  limit: integer 1..1000
call node.records.after:
  offset: integer
  ordinal: integer
call disk.fault:
  node: string
  fault: <call disk.fault.fault{fail}> | <call disk.fault.fault{full}> | <call disk.fault.fault{slow}> | <call disk.fault.fault{heal}> | <call disk.fault.fault{power-cut}>
call disk.fault.fault{fail}:
  kind: '"fail"'
  operation: '"write" | "sync" | "rename"'
  nth: integer 1..
  lasts: '"once" | "always"'
call disk.fault.fault{full}:
  kind: '"full"'
call disk.fault.fault{slow}:
  kind: '"slow"'
  ms: number 0..60000
call disk.fault.fault{heal}:
  kind: '"heal"'
call disk.fault.fault{power-cut}:
  kind: '"power-cut"'
call disk.damage:
  node: string
  damage: <call disk.damage.damage{record}> | <call disk.damage.damage{flip-bit}> | <call disk.damage.damage{truncate}> | <call disk.damage.damage{zero}> | <call disk.damage.damage{swap}>
call disk.damage.damage{record}:
  kind: '"record"'
  file: string
  offset: integer 0..
call disk.damage.damage{flip-bit}:
  kind: '"flip-bit"'
  file: string
  offset: integer 0..
  bit: integer 0..7
call disk.damage.damage{truncate}:
  kind: '"truncate"'
  file: string
  bytes: integer 0..
call disk.damage.damage{zero}:
  kind: '"zero"'
  file: string
  offset: integer 0..
  bytes: integer 1..
call disk.damage.damage{swap}:
  kind: '"swap"'
  file: string
  offset: integer 0..
  other: integer 0..
  bytes: integer 1..
call disk.copy:
  node: string
  label?: string /^[A-Za-z0-9][\w.-]{0,59}$/
call disk.putBack:
  node: string
  label: string /^[A-Za-z0-9][\w.-]{0,59}$/
call link.set:
  from: string
  to: string
  settings: <call link.set.settings>
call link.set.settings:
  blocked?: boolean
  latency?: <call link.set.settings.latency{constant}> | <call link.set.settings.latency{uniform}> | <call link.set.settings.latency{exponential}> | null
  loss?: number 0..1
  duplicate?: number 0..1
  reorder?: number 0..1
call link.set.settings.latency{constant}:
  kind: '"constant"'
  ms: number 0..60000
call link.set.settings.latency{uniform}:
  kind: '"uniform"'
  minMs: number 0..60000
  maxMs: number 0..60000
call link.set.settings.latency{exponential}:
  kind: '"exponential"'
  meanMs: number 0..60000
call partition.make:
  kind: '"halves" | "isolate" | "majorities-ring" | "bridge" | "one-way" | "custom"'
  node?: string
  groups?: <call partition.make.groups>
call partition.make.groups:
  "[]": <call partition.make.groups[]>
call partition.make.groups[]:
  "[]": string
call partition.heal:
  all?: boolean
call data.put:
  node: string
  key: string 1..
  value: string
  n?: integer
  r?: integer
  w?: integer
  sloppy?: boolean
  consistency?: '"eventual" | "causal" | "strong"'
  session?: string ..12000 /^[\w.-]+$/
  context?: <call data.put.context>
  token?: string /^[\x21-\x7e]{1,100}$/
call data.put.context:
  "[string]": integer 1..
  "[key]": string
call data.get:
  node: string
  key: string 1..
  n?: integer
  r?: integer
  w?: integer
  sloppy?: boolean
  consistency?: '"eventual" | "causal" | "strong"'
  session?: string ..12000 /^[\w.-]+$/
call data.delete:
  node: string
  key: string 1..
  n?: integer
  r?: integer
  w?: integer
  sloppy?: boolean
  consistency?: '"eventual" | "causal" | "strong"'
  session?: string ..12000 /^[\w.-]+$/
  context?: <call data.put.context>
  token?: string /^[\x21-\x7e]{1,100}$/
call merkle.compare:
  from: string
  to: string
call load.set:
  running: boolean
  opsPerSecond?: number 0.1..1000
call note:
  text: string 1..1000
call session.save:
  name: string 1..100
call session.open:
  session: string
call session.import:
  path: string
call session.export:
  session: string
  path: string
call events.page:
  session: string
  after: integer 0..
  limit: integer 1..20000
call scenario.start:
  scenario: string 1..200
  world: '"simulated" | "real"'
  seed?: integer 0..
call hunt.start:
  scenario: string 1..200
  from: integer 0..
  to: integer 0..
  stopAtFirst?: boolean
scenario:
  name: string 1..100
  about?: string
  lesson?: integer
  predict?: string
  cluster: <scenario.cluster>
  network?: <scenario.network>
  load?: <scenario.load>
  storm?: <scenario.storm>
  calm?: string | number
  planned?: <scenario.planned>
  steps?: <scenario.steps>
  end?: string | number
  label?: <scenario.label>
  expect?: <scenario.expect>
scenario.cluster:
  nodes: integer 1..1000 | <scenario.cluster.nodes>
  preset?: '"lab" | "lan" | "classroom"'
  preset =: '"lab"'
  n?: integer 1..
  r?: integer 1..
  w?: integer 1..
  virtualNodes?: integer 1..1000
  virtualNodes =: "150"
  gossip?: boolean
  gossip =: "true"
  membership?: <scenario.cluster.membership>
  requestTimeout?: string | number
  replication?: <scenario.cluster.replication>
  clocks?: '"durable" | "memory"'
  clocks =: '"durable"'
  storage?: <scenario.cluster.storage>
scenario.cluster.nodes:
  "[]": string
  "[length]": integer 1..1000
scenario.cluster.membership:
  "[string]": number 0..
  "[key]": string
scenario.cluster.replication:
  sloppy?: boolean
  hints?: boolean
  hintLifetime?: string | number
  hintsPerSecond?: number 0.1..1000000
  readRepair?: '"off" | "background" | "blocking"'
  antiEntropyInterval?: string | number
  conflicts?: <call cluster.new.replication.conflicts>
  tombstones?: boolean
  tombstoneLifetime?: string | number
scenario.cluster.storage:
  log?: '"sqlite" | "file" | "memory"'
  snapshots?: '"sqlite" | "file" | "memory"'
  sync?: '"commit" | "group" | "off"'
  recovery?: '"rebuild" | "strict" | "truncate" | "salvage"'
  clocks?: '"sqlite" | "file"'
scenario.network:
  latency?: string | number | <scenario.network.latency{min}> | <scenario.network.latency{mean}> | null
  loss?: number 0..1
  duplicate?: number 0..1
  reorder?: number 0..1
  blocked?: boolean
scenario.network.latency{min}:
  min: string | number
  max: string | number
scenario.network.latency{mean}:
  mean: string | number
scenario.load:
  clients?: integer 1..1000
  clients =: "3"
  rate?: number 0.1..100000
  rate =: "20"
  for: string | number
  keys?: integer 1..100000
  keys =: "3"
  mix?: <scenario.load.mix>
  mix =: "{}"
  stick?: boolean
  stick =: "false"
  n?: integer 1..
  r?: integer 1..
  w?: integer 1..
  sloppy?: boolean
  consistency?: '"eventual" | "causal" | "strong"'
scenario.load.mix:
  put?: number 0..
  put =: "1"
  get?: number 0..
  get =: "1"
  delete?: number 0..
  delete =: "0"
  mint?: number 0..
  mint =: "0"
scenario.storm:
  for: string | number
  faults: <scenario.storm.faults>
  every?: string | number
scenario.storm.faults:
  "[]": '"kill" | "pause" | "partition" | "isolate" | "one-way" | "flap" | "loss" | "duplicate" | "reorder" | "delay" | "clog" | "clock" | "lose-clock" | "slow-disk" | "tear" | "join" | "leave"'
  "[length]": integer 1..
scenario.planned:
  faults?: <scenario.planned.faults>
  operations?: <scenario.planned.operations>
  until?: string | number
scenario.planned.faults:
  "[]": <scenario.planned.faults[]>
scenario.planned.faults[]:
  at: string | number
  do: <scenario.planned.faults[].do{put}> | <scenario.planned.faults[].do{get}> | <scenario.planned.faults[].do{delete}> | <scenario.planned.faults[].do{fill}> | <scenario.planned.faults[].do{compare}> | <scenario.planned.faults[].do{local}> | <scenario.planned.faults[].do{tell}> | <scenario.planned.faults[].do{broadcast}> | <scenario.planned.faults[].do{mint}> | <scenario.planned.faults[].do{kill}> | <scenario.planned.faults[].do{pause}> | <scenario.planned.faults[].do{resume}> | <scenario.planned.faults[].do{stop}> | <scenario.planned.faults[].do{restart}> | <scenario.planned.faults[].do{add}> | <scenario.planned.faults[].do{remove}> | <scenario.planned.faults[].do{wipe}> | <scenario.planned.faults[].do{old-disk}> | <scenario.planned.faults[].do{partition}> | <scenario.planned.faults[].do{isolate}> | <scenario.planned.faults[].do{cut}> | <scenario.planned.faults[].do{flap}> | <scenario.planned.faults[].do{heal}> | <scenario.planned.faults[].do{link}> | <scenario.planned.faults[].do{clog}> | <scenario.planned.faults[].do{rule}> | <scenario.planned.faults[].do{end-rule}> | <scenario.planned.faults[].do{clock}> | <scenario.planned.faults[].do{disk}> | <scenario.planned.faults[].do{snapshot}> | <scenario.planned.faults[].do{note}>
scenario.planned.faults[].do{put}:
  put: <scenario.planned.faults[].do{put}.put>
scenario.planned.faults[].do{put}.put:
  node: string
  key: string 1..1024
  client?: string
  as?: string 1..100
  context?: string
  n?: integer 1..
  r?: integer 1..
  w?: integer 1..
  sloppy?: boolean
  consistency?: '"eventual" | "causal" | "strong"'
  token?: string /^[\x21-\x7e]{1,100}$/
  value: string
scenario.planned.faults[].do{get}:
  get: <scenario.planned.faults[].do{get}.get>
scenario.planned.faults[].do{get}.get:
  node: string
  key: string 1..1024
  client?: string
  as?: string 1..100
  context?: string
  n?: integer 1..
  r?: integer 1..
  w?: integer 1..
  sloppy?: boolean
  consistency?: '"eventual" | "causal" | "strong"'
scenario.planned.faults[].do{delete}:
  delete: <scenario.planned.faults[].do{delete}.delete>
scenario.planned.faults[].do{delete}.delete:
  node: string
  key: string 1..1024
  client?: string
  as?: string 1..100
  context?: string
  n?: integer 1..
  r?: integer 1..
  w?: integer 1..
  sloppy?: boolean
  consistency?: '"eventual" | "causal" | "strong"'
  token?: string /^[\x21-\x7e]{1,100}$/
scenario.planned.faults[].do{fill}:
  fill: <scenario.planned.faults[].do{fill}.fill>
scenario.planned.faults[].do{fill}.fill:
  node: string
  keys: integer 1..100000
  prefix?: string ..1000
  prefix =: '"key-"'
  value?: string
  value =: '"value"'
scenario.planned.faults[].do{compare}:
  compare: <scenario.planned.faults[].do{compare}.compare>
scenario.planned.faults[].do{compare}.compare:
  node: string
  with: string
scenario.planned.faults[].do{local}:
  local: <scenario.planned.faults[].do{local}.local>
scenario.planned.faults[].do{local}.local:
  node: string
  text: string
scenario.planned.faults[].do{tell}:
  tell: <scenario.planned.faults[].do{tell}.tell>
scenario.planned.faults[].do{tell}.tell:
  node: string
  to: string
  text: string
scenario.planned.faults[].do{broadcast}:
  broadcast: <scenario.planned.faults[].do{broadcast}.broadcast>
scenario.planned.faults[].do{broadcast}.broadcast:
  node: string
  text: string
  order?: '"unordered" | "fifo" | "causal" | "total"'
  order =: '"unordered"'
scenario.planned.faults[].do{mint}:
  mint: <scenario.planned.faults[].do{mint}.mint>
scenario.planned.faults[].do{mint}.mint:
  node: string
  client?: string
  as?: string 1..100
scenario.planned.faults[].do{kill}:
  kill: string
scenario.planned.faults[].do{pause}:
  pause: string
scenario.planned.faults[].do{resume}:
  resume: string
scenario.planned.faults[].do{stop}:
  stop: string
scenario.planned.faults[].do{restart}:
  restart: string | <scenario.planned.faults[].do{restart}.restart{node}>
scenario.planned.faults[].do{restart}.restart{node}:
  node: string
  clock?: '"keep" | "lose"'
  clock =: '"keep"'
scenario.planned.faults[].do{add}:
  add: string
scenario.planned.faults[].do{remove}:
  remove: string
scenario.planned.faults[].do{wipe}:
  wipe: string
scenario.planned.faults[].do{old-disk}:
  old-disk: <scenario.planned.faults[].do{old-disk}.old-disk>
scenario.planned.faults[].do{old-disk}.old-disk:
  node: string
  of: string 1..100
scenario.planned.faults[].do{partition}:
  partition: <scenario.planned.faults[].do{partition}.partition>
scenario.planned.faults[].do{partition}.partition:
  groups: <scenario.planned.faults[].do{partition}.partition.groups>
scenario.planned.faults[].do{partition}.partition.groups:
  "[]": <scenario.cluster.nodes>
  "[length]": integer 2..
scenario.planned.faults[].do{isolate}:
  isolate: string
scenario.planned.faults[].do{cut}:
  cut: <call merkle.compare>
scenario.planned.faults[].do{flap}:
  flap: <scenario.planned.faults[].do{flap}.flap>
scenario.planned.faults[].do{flap}.flap:
  from: string
  to: string
  up: string | number
  down: string | number
scenario.planned.faults[].do{heal}:
  heal: '"cuts" | "all"'
scenario.planned.faults[].do{link}:
  link: <scenario.planned.faults[].do{link}.link>
scenario.planned.faults[].do{link}.link:
  from?: string
  to?: string
  latency?: string | number | <scenario.network.latency{min}> | <scenario.network.latency{mean}> | null
  loss?: number 0..1
  duplicate?: number 0..1
  reorder?: number 0..1
  blocked?: boolean
scenario.planned.faults[].do{clog}:
  clog: <call merkle.compare>
scenario.planned.faults[].do{rule}:
  rule: <scenario.planned.faults[].do{rule}.rule>
scenario.planned.faults[].do{rule}.rule:
  do: '"drop" | "delay" | "duplicate" | "hold"'
  message?: string
  from?: string
  to?: string
  key?: string 1..1024
  nth?: integer 1..
  times?: integer 1..
  by?: string | number
  name?: string 1..100
scenario.planned.faults[].do{end-rule}:
  end-rule: string 1..100
scenario.planned.faults[].do{clock}:
  clock: <scenario.planned.faults[].do{clock}.clock>
scenario.planned.faults[].do{clock}.clock:
  node: string
  offset: string | number
  drift?: number -1000000..1000000
  drift =: "0"
scenario.planned.faults[].do{disk}:
  disk: <scenario.planned.faults[].do{disk}.disk>
scenario.planned.faults[].do{disk}.disk:
  node: string
  slow?: string | number
  full?: boolean
  fail?: <scenario.planned.faults[].do{disk}.disk.fail>
  tear?: boolean
  rot?: integer 0..1000000
scenario.planned.faults[].do{disk}.disk.fail:
  operation: '"write" | "sync" | "rename"'
  nth?: integer 1..
  nth =: "1"
  lasts?: '"once" | "always"'
  lasts =: '"once"'
scenario.planned.faults[].do{snapshot}:
  snapshot: string 1..100
scenario.planned.faults[].do{note}:
  note: string 1..1000
scenario.planned.operations:
  "[]": <scenario.planned.operations[]>
scenario.planned.operations[]:
  at: string | number
  client: string
  do: <scenario.planned.faults[].do{put}> | <scenario.planned.faults[].do{get}> | <scenario.planned.faults[].do{delete}> | <scenario.planned.faults[].do{fill}> | <scenario.planned.faults[].do{compare}> | <scenario.planned.faults[].do{local}> | <scenario.planned.faults[].do{tell}> | <scenario.planned.faults[].do{broadcast}> | <scenario.planned.faults[].do{mint}> | <scenario.planned.faults[].do{kill}> | <scenario.planned.faults[].do{pause}> | <scenario.planned.faults[].do{resume}> | <scenario.planned.faults[].do{stop}> | <scenario.planned.faults[].do{restart}> | <scenario.planned.faults[].do{add}> | <scenario.planned.faults[].do{remove}> | <scenario.planned.faults[].do{wipe}> | <scenario.planned.faults[].do{old-disk}> | <scenario.planned.faults[].do{partition}> | <scenario.planned.faults[].do{isolate}> | <scenario.planned.faults[].do{cut}> | <scenario.planned.faults[].do{flap}> | <scenario.planned.faults[].do{heal}> | <scenario.planned.faults[].do{link}> | <scenario.planned.faults[].do{clog}> | <scenario.planned.faults[].do{rule}> | <scenario.planned.faults[].do{end-rule}> | <scenario.planned.faults[].do{clock}> | <scenario.planned.faults[].do{disk}> | <scenario.planned.faults[].do{snapshot}> | <scenario.planned.faults[].do{note}>
scenario.steps:
  "[]": <scenario.steps[]>
  "[length]": integer 0..10000
scenario.steps[]:
  at?: string | number
  after?: string | number
  when?: <scenario.steps[].when{event}> | <scenario.steps[].when{settled}> | <scenario.steps[].when{idle}>
  within?: string | number
  do: <scenario.planned.faults[].do{put}> | <scenario.planned.faults[].do{get}> | <scenario.planned.faults[].do{delete}> | <scenario.planned.faults[].do{fill}> | <scenario.planned.faults[].do{compare}> | <scenario.planned.faults[].do{local}> | <scenario.planned.faults[].do{tell}> | <scenario.planned.faults[].do{broadcast}> | <scenario.planned.faults[].do{mint}> | <scenario.planned.faults[].do{kill}> | <scenario.planned.faults[].do{pause}> | <scenario.planned.faults[].do{resume}> | <scenario.planned.faults[].do{stop}> | <scenario.planned.faults[].do{restart}> | <scenario.planned.faults[].do{add}> | <scenario.planned.faults[].do{remove}> | <scenario.planned.faults[].do{wipe}> | <scenario.planned.faults[].do{old-disk}> | <scenario.planned.faults[].do{partition}> | <scenario.planned.faults[].do{isolate}> | <scenario.planned.faults[].do{cut}> | <scenario.planned.faults[].do{flap}> | <scenario.planned.faults[].do{heal}> | <scenario.planned.faults[].do{link}> | <scenario.planned.faults[].do{clog}> | <scenario.planned.faults[].do{rule}> | <scenario.planned.faults[].do{end-rule}> | <scenario.planned.faults[].do{clock}> | <scenario.planned.faults[].do{disk}> | <scenario.planned.faults[].do{snapshot}> | <scenario.planned.faults[].do{note}> | <scenario.steps[].do>
  repeat?: <scenario.steps[].repeat>
  background?: boolean
scenario.steps[].when{event}:
  event: <scenario.steps[].when{event}.event>
scenario.steps[].when{event}.event:
  node?: string
  type?: '"local" | "send" | "receive" | "lost"'
  op?: '"put" | "get" | "delete" | "internal" | "membership" | "consensus" | "lab"'
  name?: string
  peer?: string
  key?: string 1..1024
  text?: string
  about?: string
  status?: '"alive" | "suspect" | "dead" | "left"'
  detail?: <scenario.steps[].when{event}.event.detail>
  nth?: integer 1..
scenario.steps[].when{event}.event.detail:
  "[string]": string | number | boolean
  "[key]": string
scenario.steps[].when{settled}:
  settled: true | <scenario.cluster.nodes>
scenario.steps[].when{idle}:
  idle: "true"
scenario.steps[].do:
  "[]": <scenario.planned.faults[].do{put}> | <scenario.planned.faults[].do{get}> | <scenario.planned.faults[].do{delete}> | <scenario.planned.faults[].do{fill}> | <scenario.planned.faults[].do{compare}> | <scenario.planned.faults[].do{local}> | <scenario.planned.faults[].do{tell}> | <scenario.planned.faults[].do{broadcast}> | <scenario.planned.faults[].do{mint}> | <scenario.planned.faults[].do{kill}> | <scenario.planned.faults[].do{pause}> | <scenario.planned.faults[].do{resume}> | <scenario.planned.faults[].do{stop}> | <scenario.planned.faults[].do{restart}> | <scenario.planned.faults[].do{add}> | <scenario.planned.faults[].do{remove}> | <scenario.planned.faults[].do{wipe}> | <scenario.planned.faults[].do{old-disk}> | <scenario.planned.faults[].do{partition}> | <scenario.planned.faults[].do{isolate}> | <scenario.planned.faults[].do{cut}> | <scenario.planned.faults[].do{flap}> | <scenario.planned.faults[].do{heal}> | <scenario.planned.faults[].do{link}> | <scenario.planned.faults[].do{clog}> | <scenario.planned.faults[].do{rule}> | <scenario.planned.faults[].do{end-rule}> | <scenario.planned.faults[].do{clock}> | <scenario.planned.faults[].do{disk}> | <scenario.planned.faults[].do{snapshot}> | <scenario.planned.faults[].do{note}>
  "[length]": integer 1..
scenario.steps[].repeat:
  times: integer 1..100000
  every?: string | number
scenario.label:
  "[string]": <scenario.steps[].when{event}.event> | <scenario.label[string]{action}>
  "[key]": string 1..100
scenario.label[string]{action}:
  action: string
  node?: string
  nth?: integer 1..
scenario.expect:
  "[]": <scenario.expect[]{event}> | <scenario.expect[]{order}> | <scenario.expect[]{before}> | <scenario.expect[]{concurrent}> | <scenario.expect[]{past}> | <scenario.expect[]{stamps}> | <scenario.expect[]{earlier-by-wall-clock}> | <scenario.expect[]{sorted-by}> | <scenario.expect[]{lamport-without-cause}> | <scenario.expect[]{delivery-violations}> | <scenario.expect[]{held}> | <scenario.expect[]{operations}> | <scenario.expect[]{unique-ids}> | <scenario.expect[]{check}> | <scenario.expect[]{no-lost-writes}> | <scenario.expect[]{fresh-reads}> | <scenario.expect[]{lost-writes}> | <scenario.expect[]{stale-reads}> | <scenario.expect[]{exchange}> | <scenario.expect[]{converged}> | <scenario.expect[]{membership}> | <scenario.expect[]{settled}> | <scenario.expect[]{same-view}> | <scenario.expect[]{state}> | <scenario.expect[]{moved}> | <scenario.expect[]{spread}>
scenario.expect[]{event}:
  event: <scenario.expect[]{event}.event>
scenario.expect[]{event}.event:
  node?: string
  type?: '"local" | "send" | "receive" | "lost"'
  op?: '"put" | "get" | "delete" | "internal" | "membership" | "consensus" | "lab"'
  name?: string
  peer?: string
  key?: string 1..1024
  text?: string
  about?: string
  status?: '"alive" | "suspect" | "dead" | "left"'
  detail?: <scenario.steps[].when{event}.event.detail>
  nth?: integer 1..
  count?: integer 0..1000000
  at-least?: integer 0..1000000
  at-most?: integer 0..1000000
scenario.expect[]{order}:
  order: <scenario.expect[]{order}.order>
scenario.expect[]{order}.order:
  "[]": string 1..100
  "[length]": integer 2..
scenario.expect[]{before}:
  before: <scenario.expect[]{order}.order>
scenario.expect[]{concurrent}:
  concurrent: <scenario.expect[]{order}.order>
scenario.expect[]{past}:
  past: <scenario.expect[]{past}.past>
scenario.expect[]{past}.past:
  of: string 1..100
  is: <scenario.expect[]{past}.past.is>
scenario.expect[]{past}.past.is:
  "[]": string 1..100
scenario.expect[]{stamps}:
  stamps: <scenario.expect[]{stamps}.stamps>
scenario.expect[]{stamps}.stamps:
  "[string]": <scenario.expect[]{stamps}.stamps[string]>
  "[key]": string 1..100
scenario.expect[]{stamps}.stamps[string]:
  "[]": integer 0..1000000
scenario.expect[]{earlier-by-wall-clock}:
  earlier-by-wall-clock: <scenario.expect[]{earlier-by-wall-clock}.earlier-by-wall-clock>
scenario.expect[]{earlier-by-wall-clock}.earlier-by-wall-clock:
  "[0]": string 1..100
  "[1]": string 1..100
  "[length]": integer 2..2
scenario.expect[]{sorted-by}:
  sorted-by: <scenario.expect[]{sorted-by}.sorted-by>
scenario.expect[]{sorted-by}.sorted-by:
  clock: '"wall" | "lamport" | "vector"'
  reversals: <scenario.expect[]{sorted-by}.sorted-by.reversals>
scenario.expect[]{sorted-by}.sorted-by.reversals:
  count?: integer 0..1000000
  at-least?: integer 0..1000000
  at-most?: integer 0..1000000
scenario.expect[]{lamport-without-cause}:
  lamport-without-cause: <scenario.expect[]{sorted-by}.sorted-by.reversals>
scenario.expect[]{delivery-violations}:
  delivery-violations: <scenario.expect[]{delivery-violations}.delivery-violations>
scenario.expect[]{delivery-violations}.delivery-violations:
  of: '"fifo" | "causal" | "total"'
  order?: '"unordered" | "fifo" | "causal" | "total"'
  count?: integer 0..1000000
  at-least?: integer 0..1000000
  at-most?: integer 0..1000000
scenario.expect[]{held}:
  held: <scenario.expect[]{held}.held>
scenario.expect[]{held}.held:
  node?: string
  count?: integer 0..1000000
  at-least?: integer 0..1000000
  at-most?: integer 0..1000000
scenario.expect[]{operations}:
  operations: <scenario.expect[]{operations}.operations>
scenario.expect[]{operations}.operations:
  f?: '"put" | "get" | "delete" | "mint"'
  key?: string 1..1024
  node?: string
  client?: string
  outcome?: '"ok" | "fail" | "unknown"'
  value?: string
  as?: string 1..100
  count?: integer 0..1000000
  at-least?: integer 0..1000000
  at-most?: integer 0..1000000
scenario.expect[]{unique-ids}:
  unique-ids: boolean
scenario.expect[]{check}:
  check: <scenario.expect[]{check}.check>
scenario.expect[]{check}.check:
  model: '"register" | "register-cas" | "kv" | "kv-append" | "counter" | "queue" | "set" | "list-append" | "session" | "causal" | "bank"'
  is?: '"valid" | "invalid"'
  is =: '"valid"'
scenario.expect[]{no-lost-writes}:
  no-lost-writes: "true"
scenario.expect[]{fresh-reads}:
  fresh-reads: "true"
scenario.expect[]{lost-writes}:
  lost-writes: <scenario.expect[]{lost-writes}.lost-writes>
scenario.expect[]{lost-writes}.lost-writes:
  key?: string 1..1024
  count?: integer 0..1000000
  at-least?: integer 0..1000000
  at-most?: integer 0..1000000
scenario.expect[]{stale-reads}:
  stale-reads: <scenario.expect[]{lost-writes}.lost-writes>
scenario.expect[]{exchange}:
  exchange: <scenario.expect[]{exchange}.exchange>
scenario.expect[]{exchange}.exchange:
  node?: string
  with?: string
  nth?: integer 1..
  nth =: "1"
  outcome?: '"equal" | "repaired" | "given up"'
  keys?: <scenario.expect[]{sorted-by}.sorted-by.reversals>
  hashes?: <scenario.expect[]{sorted-by}.sorted-by.reversals>
scenario.expect[]{converged}:
  converged: "true"
scenario.expect[]{membership}:
  membership: '"accurate" | "complete" | "both"'
scenario.expect[]{settled}:
  settled: "true"
scenario.expect[]{same-view}:
  same-view: <scenario.expect[]{same-view}.same-view>
scenario.expect[]{same-view}.same-view:
  node: string
  about: string
  statuses: <scenario.expect[]{same-view}.same-view.statuses>
  after: <scenario.expect[]{order}.order>
scenario.expect[]{same-view}.same-view.statuses:
  "[]": string
  "[length]": integer 1..
scenario.expect[]{state}:
  state: <scenario.expect[]{state}.state>
scenario.expect[]{state}.state:
  node: string
  key: string 1..1024
  values: <call partition.make.groups[]>
scenario.expect[]{moved}:
  moved: <scenario.expect[]{moved}.moved>
scenario.expect[]{moved}.moved:
  from: string 1..100
  to: string 1..100
  keys: integer 0..1000000
  ring: <scenario.expect[]{moved}.moved.ring>
  modulo: <scenario.expect[]{moved}.moved.ring>
  gained-only-by?: string
scenario.expect[]{moved}.moved.ring:
  "[0]": number 0..1
  "[1]": number 0..1
  "[length]": integer 2..2
scenario.expect[]{spread}:
  spread: <scenario.expect[]{spread}.spread>
scenario.expect[]{spread}.spread:
  about: string
  status: '"alive" | "suspect" | "dead" | "left"'
  rounds: number 1e-9..
  s-curve?: boolean
  s-curve =: "false"
  after?: string 1..100
CommandResults:
  cluster.new: <call lab.state>
  data.delete: <DataAnswer>
  data.get: <DataAnswer>
  data.put: <DataAnswer>
  disk.copy: <CommandResults.disk.copy>
  disk.damage: <call lab.state>
  disk.fault: <call lab.state>
  disk.putBack: <call lab.state>
  events.page: <CommandResults.events.page>
  hunt.cancel: <call lab.state>
  hunt.start: <call lab.state>
  lab.state: <LabState>
  link.set: <call lab.state>
  load.set: <call lab.state>
  merkle.compare: <CommandResults.merkle.compare>
  node.add: <call node.kill>
  node.kill: <call lab.state>
  node.pause: <call lab.state>
  node.records: <CommandResults.node.records>
  node.remove: <call lab.state>
  node.restart: <call lab.state>
  node.resume: <call lab.state>
  node.stop: <call lab.state>
  node.storage: <NodeStorage>
  node.wipe: <call lab.state>
  note: <call lab.state>
  partition.heal: <call lab.state>
  partition.make: <call lab.state>
  scenario.cancel: <call lab.state>
  scenario.list: <CommandResults.scenario.list>
  scenario.start: <CommandResults.scenario.start>
  session.delete: <call lab.state>
  session.export: <call session.import>
  session.import: <LabState.session>
  session.list: <CommandResults.session.list>
  session.open: <LabState.session>
  session.save: <LabState.session>
  undo: <CommandResults.undo>
DataAnswer:
  context: <DataAnswer.context>
  coordinator: string
  failed: <call partition.make.groups[]>
  key: string
  latencyMs: number
  mergeError?: string
  repeated?: "true"
  replicas: <call partition.make.groups[]>
  session?: string
  shown?: <call partition.make.groups[]>
  successful: <call partition.make.groups[]>
  values: <DataAnswer.values>
DataAnswer.context:
  "[string]": number
DataAnswer.values:
  "[]": <DataAnswer.values[]>
DataAnswer.values[]:
  dot: string
  value: string
CommandResults.disk.copy:
  label: string
CommandResults.events.page:
  events: <CommandResults.events.page.events>
  last: number
CommandResults.events.page.events:
  "[]": <RecordedEvent>
  "[push]": "true"
RecordedEvent:
  at: number
  clock: <DataAnswer.context> | null
  detail?: <Json~2>
  id: number
  key?: string
  life: number
  message?: string
  name: string
  node: string
  op: '"consensus" | "delete" | "get" | "internal" | "lab" | "membership" | "put"'
  peer?: string
  request?: string
  seq: number
  type: '"local" | "lost" | "receive" | "send"'
Json:
  "[]": <Json> | <Json~2> | boolean | null | number | string
Json~2:
  "[string]": <Json> | <Json~2> | boolean | null | number | string
LabState:
  cluster: <LabState.cluster>
  links: <LabState.links>
  load: <LabState.load>
  nodes: <LabState.nodes>
  partition: <LabState.partition> | null
  session: <LabState.session>
  studio: <StudioState>
  undo: null | string
  version: string
LabState.cluster:
  n: number
  name: string
  preset: '"classroom" | "lab" | "lan"'
  r: number
  virtualNodes: number
  w: number
LabState.links:
  "[]": <LabState.links[]>
  "[push]": "true"
LabState.links[]:
  counts: <LabState.links[].counts>
  from: string
  settings: <LabState.links[].settings>
  to: string
LabState.links[].counts:
  blocked: number
  delayed: number
  duplicated: number
  lost: number
  reordered: number
  sent: number
LabState.links[].settings:
  blocked: boolean
  duplicate: number
  latency: <LabState.links[].settings.latency> | <LabState.links[].settings.latency~2> | <LabState.links[].settings.latency~3> | null
  loss: number
  reorder: number
LabState.links[].settings.latency:
  kind: '"constant"'
  ms: number
LabState.links[].settings.latency~2:
  kind: '"uniform"'
  maxMs: number
  minMs: number
LabState.links[].settings.latency~3:
  kind: '"exponential"'
  meanMs: number
LabState.load:
  failed: number
  ok: number
  opsPerSecond: number
  running: boolean
LabState.nodes:
  "[]": <LabState.nodes[]>
  "[push]": "true"
LabState.nodes[]:
  address: string
  clockStore: '"file" | "memory" | "sqlite"'
  dataDir: string
  error: null | string
  id: string
  life: null | number
  pid: null | number
  status: '"failed" | "killed" | "paused" | "running" | "starting" | "stopped" | "stopping"'
  storage: <LabState.nodes[].storage>
LabState.nodes[].storage:
  log: '"file" | "memory" | "sqlite"'
  recovery: '"rebuild" | "salvage" | "strict" | "truncate"'
  snapshots: '"file" | "memory" | "sqlite"'
  sync: '"commit" | "group" | "off"'
LabState.partition:
  cut: <LabState.partition.cut>
  groups: <LabState.partition.groups>
  id: number
  kind: '"bridge" | "custom" | "halves" | "isolate" | "majorities-ring" | "one-way"'
LabState.partition.cut:
  "[]": string
  "[push]": "true"
LabState.partition.groups:
  "[]": <LabState.partition.cut>
  "[push]": "true"
LabState.session:
  bytes: number
  createdAt: number
  events: number
  id: string
  name: string
  path: string
  recording: boolean
StudioState:
  hunt: <HuntState> | null
  run: <ScenarioRunState> | null
HuntState:
  done: number
  error: null | string
  failures: <HuntState.failures>
  from: number
  reached: <DataAnswer.context>
  scenario: string
  seedsPerSecond: number
  status: '"cancelled" | "failed" | "over" | "running"'
  to: number
HuntState.failures:
  "[]": <HuntFailure>
HuntFailure:
  found: string
  minimised: <HuntFailure.minimised> | null
  proof: null | number
  seed: number
  session: null | string
  words: string
HuntFailure.minimised:
  faults: <HuntFailure.minimised.faults>
  nodes: <HuntFailure.minimised.faults>
  operations: <HuntFailure.minimised.faults>
  path: string
HuntFailure.minimised.faults:
  "[0]": number
  "[1]": number
ScenarioRunState:
  error: null | string
  id: string
  name: string
  predict: null | string
  progress: <ScenarioRunState.progress>
  scenario: string
  seed: number
  session: null | string
  status: '"cancelled" | "failed" | "over" | "running"'
  steps: <ScenarioRunState.steps>
  traceSha256: null | string
  verdict: <RunVerdict> | null
  world: '"real" | "simulated"'
ScenarioRunState.progress:
  of: number
  step: number
  words: string
ScenarioRunState.steps:
  "[]": <PlayedStep>
PlayedStep:
  event: null | number
  words: string
RunVerdict:
  broken: null | string
  results: <RunVerdict.results>
  verdict: '"holds" | "unknown" | "violated"'
RunVerdict.results:
  "[]": <ExpectationResult>
ExpectationResult:
  detail?: <Json> | <Json~2> | boolean | null | number | string
  found: string
  proof: <ExpectationResult.proof>
  verdict: '"holds" | "unknown" | "violated"'
  words: string
ExpectationResult.proof:
  "[]": number
CommandResults.merkle.compare:
  exchange: null | string
CommandResults.node.records:
  next: <CommandResults.node.records.next> | null
  records: <CommandResults.node.records.records>
CommandResults.node.records.next:
  offset: number
  ordinal: number
CommandResults.node.records.records:
  "[]": <CommandResults.node.records.records[]>
  "[push]": "true"
CommandResults.node.records.records[]:
  at: number
  bytes: number
  clock: <DataAnswer.context>
  file: string
  index: number
  key: string
  module: string
  offset: number
  ordinal: number
  origin: null | string
  position: number
  problem: null | string
  replicas: <LabState.partition.cut>
  row: string
  table: string
  term: number
  type: string
NodeStorage:
  clock: <NodeStorage.clock>
  copies: <NodeStorage.copies>
  dataDir: string
  faults: <LabState.partition.cut>
  kinds: <NodeStorage.kinds>
  log: <NodeStorage.log>
  node: string
  recovery: <LabState.partition.cut>
  setAside: <NodeStorage.setAside>
  snapshots: <NodeStorage.snapshots>
  snapshotting: <NodeStorage.snapshotting> | null
  source: '"files" | "live"'
NodeStorage.clock:
  file: null | string
  kind: string
  problem: null | string
  value: <DataAnswer.context> | null
NodeStorage.copies:
  "[]": <DiskCopy>
DiskCopy:
  at: number
  bytes: number
  label: string
NodeStorage.kinds:
  clocks: string
  log: '"file" | "memory" | "sqlite"'
  recovery: '"rebuild" | "salvage" | "strict" | "truncate"'
  snapshots: '"file" | "memory" | "sqlite"'
  sync: '"commit" | "group" | "off"'
NodeStorage.log:
  bytes: number
  damage: <NodeStorage.log.damage>
  durable: null | number
  first: number
  last: number
  replayFrom: number
  segments: <NodeStorage.log.segments>
NodeStorage.log.damage:
  "[]": <NodeStorage.log.damage[]>
  "[push]": "true"
NodeStorage.log.damage[]:
  after: number
  before: null | number
  file: string
  kind: '"bad-header" | "corrupt" | "gap" | "missing-segment" | "stale" | "torn-tail" | "truncated"'
  length: number
  message: string
  offset: number
NodeStorage.log.segments:
  "[]": <NodeStorage.log.segments[]>
  "[push]": "true"
NodeStorage.log.segments[]:
  bytes: number
  file: string
  first: number
  last: number
  records: number
  sealed: boolean
NodeStorage.setAside:
  "[]": <NodeStorage.setAside[]>
  "[push]": "true"
NodeStorage.setAside[]:
  at: number
  bytes: number
  file: string
NodeStorage.snapshots:
  "[]": <NodeStorage.snapshots[]>
  "[push]": "true"
NodeStorage.snapshots[]:
  at: number
  bytes: number
  name: string
  position: number
  problem: null | string
  rows: number
NodeStorage.snapshotting:
  of: number
  rows: number
CommandResults.scenario.list:
  scenarios: <CommandResults.scenario.list.scenarios>
CommandResults.scenario.list.scenarios:
  "[]": <ScenarioInfo>
  "[push]": "true"
ScenarioInfo:
  about: null | string
  error: null | string
  id: string
  lesson: null | number
  name: string
  path: string
  predict: null | string
CommandResults.scenario.start:
  run: string
CommandResults.session.list:
  sessions: <CommandResults.session.list.sessions>
CommandResults.session.list.sessions:
  "[]": <LabState.session>
  "[push]": "true"
CommandResults.undo:
  undone: null | string
LabEvents:
  events: <LabEvents.events>
  notice: <LabEvents.notice>
  state: <LabState>
LabEvents.events:
  events: <CommandResults.events.page.events>
  session: string
LabEvents.notice:
  level: '"error" | "info" | "warning"'
  text: string

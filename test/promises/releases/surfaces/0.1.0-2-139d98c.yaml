accepted:
  command line?: <lightcone>
  commands of the lab?: <call>
  scenario files?: <scenario>
  CommandParams of lightcone?: <CommandParams>
given:
  exit codes: <exit code>
  routes of a node: <node>
  metrics of a node: <metrics of a node>
  error codes of the lab: <lab error>
  error codes of a node: <node error>
  CommandResults of lightcone: <CommandResults>
  LabError of lightcone: <class LabError>
  LabEvents of lightcone: <LabEvents>
  connect of lightcone: <connect>
types:
  AnnotationResults of lightcone: <AnnotationResults>
  Annotations of lightcone: <Annotations>
  ClusterInfo of lightcone: <ClusterInfo>
  CommandName of lightcone: '"annotations.change" | "annotations.get" | "cluster.delete" | "cluster.list" | "cluster.new" | "cluster.resume" | "data.delete" | "data.get" | "data.put" | "disk.copy" | "disk.damage" | "disk.fault" | "disk.putBack" | "events.density" | "events.find" | "events.ofKey" | "events.page" | "events.piece" | "hunt.cancel" | "hunt.start" | "lab.state" | "link.set" | "links.set" | "load.set" | "merkle.compare" | "node.add" | "node.kill" | "node.pause" | "node.records" | "node.remove" | "node.restart" | "node.resume" | "node.stop" | "node.storage" | "node.wipe" | "note" | "pace.set" | "partition.heal" | "partition.make" | "raft.campaign" | "raft.isolateLeader" | "raft.killLeader" | "raft.leader" | "raft.transfer" | "raft.voters" | "scenario.cancel" | "scenario.list" | "scenario.record" | "scenario.start" | "session.delete" | "session.export" | "session.import" | "session.list" | "session.open" | "session.save" | "snapshot.cancel" | "snapshot.collect" | "snapshot.delete" | "snapshot.list" | "snapshot.progress" | "snapshot.restore" | "snapshot.take" | "snapshot.verify" | "speed.cancel" | "speed.start" | "sql.cancel" | "sql.query" | "transfer.begin" | "transfer.end" | "transfer.export" | "transfer.import" | "transfer.open" | "transfer.read" | "transfer.wait" | "transfer.write" | "undo"'
  CommandParams of lightcone: <CommandParams>
  CommandResults of lightcone: <CommandResults>
  DataAnswer of lightcone: <DataAnswer>
  Detail of lightcone: <Json~2>
  DiskCopy of lightcone: <DiskCopy>
  EventType of lightcone: '"local" | "lost" | "receive" | "send"'
  ExpectationResult of lightcone: <ExpectationResult>
  Folds of lightcone: <Folds>
  HuntFailure of lightcone: <HuntFailure>
  HuntState of lightcone: <HuntState>
  Json of lightcone: <Json> | <Json~2> | boolean | null | number | string
  Key of lightcone: string
  Lab of lightcone: <Lab>
  LabErrorCode of lightcone: '"bad_input" | "bad_session_file" | "compare_failed" | "internal" | "newer_version" | "node_failed" | "not_leader" | "port_in_use" | "refused" | "timed_out" | "unknown_node" | "unknown_session" | "unreachable" | "wrong_state"'
  LabEventName of lightcone: '"events" | "notice" | "state"'
  LabEvents of lightcone: <LabEvents>
  LabState of lightcone: <LabState>
  Lanes of lightcone: <Lanes>
  MeasuredConsistency of lightcone: '"eventual" | "strong"'
  MessageId of lightcone: string
  NodeCommand of lightcone: '"disk.damage" | "disk.fault" | "disk.putBack" | "node.kill" | "node.pause" | "node.remove" | "node.restart" | "node.resume" | "node.stop" | "node.wipe"'
  NodeId of lightcone: string
  NodeStorage of lightcone: <NodeStorage>
  Note of lightcone: <Note>
  Operation of lightcone: '"consensus" | "delete" | "get" | "internal" | "lab" | "membership" | "put"'
  Params of lightcone: Params<Name>
  Place of lightcone: <Place>
  PlayedStep of lightcone: <PlayedStep>
  RaftLeader of lightcone: <RaftLeader>
  RaftResults of lightcone: <RaftResults>
  RecordView of lightcone: <RecordView>
  RecordedEvent of lightcone: <RecordedEvent>
  RequestId of lightcone: string
  RestoreProgress of lightcone: <RestoreProgress>
  RunVerdict of lightcone: <RunVerdict>
  ScenarioInfo of lightcone: <ScenarioInfo>
  ScenarioRunState of lightcone: <ScenarioRunState>
  SessionInfo of lightcone: <LabState.session>
  SnapshotResults of lightcone: <SnapshotResults>
  SnapshotSummary of lightcone: <SnapshotSummary>
  SpeedRow of lightcone: <SpeedRow>
  SpeedState of lightcone: <SpeedState>
  SqlAnswer of lightcone: <SqlAnswer>
  SqlResults of lightcone: <SqlResults>
  SqlValue of lightcone: null | number | string
  StorageView of lightcone: <StorageView>
  StudioResults of lightcone: <StudioResults>
  StudioState of lightcone: <StudioState>
  TimeMs of lightcone: number
  TraceEvent of lightcone: <TraceEvent>
  TransferOutcome of lightcone: <TransferOutcome>
  TransferProgress of lightcone: <TransferProgress>
  TransferResults of lightcone: <TransferResults>
  VectorClock of lightcone: <CommandParams.data.delete.context>
  World of lightcone: '"real" | "simulated"'
lightcone:
  -V?: nothing
  --version?: nothing
  command lab?: <lightcone lab>
  command node?: <lightcone node>
  command call?: <lightcone call>
  command run?: <lightcone run>
  command simulate?: <lightcone simulate>
  command hunt?: <lightcone hunt>
  command speed?: <lightcone speed>
  command check?: <lightcone check>
  command merge-check?: <lightcone merge-check>
  command validate?: <lightcone validate>
  command inspect?: <lightcone inspect>
  command snapshot?: <lightcone snapshot>
  command restore?: <lightcone restore>
  command cluster-snapshot?: <lightcone cluster-snapshot>
  command sessions?: <lightcone sessions>
  command events?: <lightcone events>
  command why?: <lightcone why>
  command compare?: <lightcone compare>
  command sql?: <lightcone sql>
  command export?: <lightcone export>
  command import?: <lightcone import>
  command tidy?: <lightcone tidy>
lightcone lab:
  --nodes?: string
  --nodes =: "5"
  --preset?: '"lab" | "lan" | "classroom"'
  --preset =: lab
  --consistency?: '"eventual" | "strong"'
  --consistency =: eventual
  --data-dir?: string
  --data-dir =: the user's data folder
  --resume?: nothing | string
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
  --pace?: '"slow" | "real"'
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
  --existing-cluster?: nothing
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
  argument 1: '"lab.state" | "cluster.new" | "cluster.list" | "cluster.resume" | "cluster.delete" | "node.kill" | "node.pause" | "node.resume" | "node.stop" | "node.restart" | "node.add" | "node.remove" | "node.wipe" | "node.storage" | "node.records" | "disk.fault" | "disk.damage" | "disk.copy" | "disk.putBack" | "link.set" | "links.set" | "partition.make" | "partition.heal" | "undo" | "data.put" | "data.get" | "data.delete" | "merkle.compare" | "load.set" | "pace.set" | "note" | "session.list" | "session.save" | "session.open" | "session.delete" | "session.import" | "session.export" | "events.page" | "events.piece" | "events.ofKey" | "events.find" | "events.density" | "annotations.get" | "annotations.change" | "raft.leader" | "raft.transfer" | "raft.campaign" | "raft.voters" | "raft.killLeader" | "raft.isolateLeader" | "snapshot.take" | "snapshot.list" | "snapshot.verify" | "snapshot.collect" | "snapshot.delete" | "snapshot.restore" | "snapshot.progress" | "snapshot.cancel" | "sql.query" | "sql.cancel" | "scenario.list" | "scenario.start" | "scenario.record" | "scenario.cancel" | "hunt.start" | "hunt.cancel" | "speed.start" | "speed.cancel" | "transfer.begin" | "transfer.write" | "transfer.import" | "transfer.open" | "transfer.export" | "transfer.wait" | "transfer.read" | "transfer.end"'
  argument 2?: string | several
  --data-dir?: string
  --data-dir =: the user's data folder
lightcone run:
  argument 1: string
  --seed?: string
  --seed =: "1"
  --out?: string
  --force?: nothing
  --json?: nothing
lightcone simulate:
  argument 1: string
  --seed?: string
  --seed =: "1"
  --out?: string
  --force?: nothing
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
  --force?: nothing
  --minimise?: string
  --minimise =: "3"
  --budget?: string
  --budget =: "2000"
  --json?: nothing
lightcone speed:
  --nodes?: string
  --nodes =: "[1,3,5]"
  --seconds?: string
  --seconds =: "2"
  --json?: nothing
lightcone check:
  argument 1: string
  --model: '"register" | "register-cas" | "kv" | "kv-append" | "counter" | "queue" | "set" | "list-append" | "session" | "causal" | "bank" | "set-full" | "unique-ids"'
  --time?: string
  --time =: "30000"
  --memory?: string
  --memory =: "536870912"
  --initial?: string
  --order?: '"lines" | "time" | "index"'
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
lightcone cluster-snapshot:
  argument 1: '"take" | "list" | "verify" | "collect" | "restore" | "delete"'
  argument 2?: string
  --url?: string
  --url =: localhost:8081
  --note?: string
  --out?: string
  --json?: nothing
lightcone sessions:
  --data-dir?: string
  --data-dir =: the user's data folder
  --json?: nothing
lightcone events:
  argument 1: string
  --filter?: string
  --node?: string
  --op?: '"put" | "get" | "delete" | "internal" | "membership" | "consensus" | "lab"'
  --key?: string
  --no-membership?: nothing
  --mismatches?: nothing
  --json?: nothing
  --sentences?: nothing
  --limit?: string
  --limit =: "null"
lightcone why:
  argument 1: string
  argument 2?: string
  argument 3?: string
  --data-only?: nothing
  --verdict?: nothing
  --model?: '"register" | "register-cas" | "kv" | "kv-append" | "counter" | "queue" | "set" | "list-append" | "session" | "causal" | "bank" | "set-full" | "unique-ids"'
  --json?: nothing
lightcone compare:
  argument 1?: string
  argument 2?: string
  --pair?: '"clock-persistence" | "conflicts" | "strong-eventual" | "strong-causal" | "causal-eventual" | "seeds"'
  --kind?: '"answers" | "data" | "application" | "processes" | "membership" | "consensus" | "messages" | "lab"'
  --background?: nothing
  --limit?: string
  --limit =: "50"
  --json?: nothing
lightcone sql:
  argument 1: string
  argument 2: string
  --json?: nothing
lightcone export:
  argument 1: string
  --format?: '"html" | "session" | "jsonl" | "csv" | "shiviz" | "perfetto" | "chrome" | "otel" | "mermaid" | "plantuml" | "tikz" | "edn"'
  --output?: string
  --force?: nothing
  --node?: string
  --key?: string
  --request?: string
  --from?: string
  --to?: string
  --filter?: string
  --no-membership?: nothing
lightcone import:
  argument 1: string | several
  --pattern?: string
  --delimiter?: string
  --data-dir?: string
  --data-dir =: the user's data folder
  --output?: string
  --force?: nothing
  --json?: nothing
lightcone tidy:
  --data-dir?: string
  --data-dir =: the user's data folder
  --older-than?: string
  --older-than =: "0"
  --down-to?: string
  --recordings?: nothing
  --dry-run?: nothing
  --force?: nothing
  --json?: nothing
exit code:
  of check valid.jsonl: "0"
  of check invalid.jsonl: "1"
  of check missing.jsonl: "2"
  of check valid.jsonl --no-such-flag: "2"
node GET /api/v1/cluster-snapshots:
  snapshots: unknown
  unreachable: unknown
node GET /api/v1/cluster-snapshots/restore:
  restore: unknown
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
node GET /api/v1/raft:
  node_id: unknown
  founded: unknown
  generation: unknown
  groups: unknown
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
  GET /api/v1/cluster-snapshots: <node GET /api/v1/cluster-snapshots>
  POST /api/v1/cluster-snapshots: unknown
  DELETE /api/v1/cluster-snapshots: unknown
  GET /api/v1/cluster-snapshots/manifest: unknown
  PUT /api/v1/cluster-snapshots/manifest: unknown
  GET /api/v1/cluster-snapshots/part: unknown
  PUT /api/v1/cluster-snapshots/part: unknown
  GET /api/v1/cluster-snapshots/restore: <node GET /api/v1/cluster-snapshots/restore>
  POST /api/v1/cluster-snapshots/restore: unknown
  DELETE /api/v1/cluster-snapshots/restore: unknown
  GET /api/v1/cluster-snapshots/verify: unknown
  GET /api/v1/data/{key}: unknown
  PUT /api/v1/data/{key}: unknown
  DELETE /api/v1/data/{key}: unknown
  GET /api/v1/health: <node GET /api/v1/health>
  GET /api/v1/hints: <node GET /api/v1/hints>
  GET /api/v1/keys: <node GET /api/v1/keys>
  GET /api/v1/keys/{key}: unknown
  GET /api/v1/merkle-tree: <node GET /api/v1/merkle-tree>
  POST /api/v1/query/{module}/{query}: unknown
  GET /api/v1/raft: <node GET /api/v1/raft>
  POST /api/v1/raft/campaign: unknown
  POST /api/v1/raft/recover: unknown
  POST /api/v1/raft/take-over: unknown
  POST /api/v1/raft/transfer: unknown
  POST /api/v1/raft/voters: unknown
  GET /api/v1/ring: <node GET /api/v1/ring>
  POST /api/v1/snapshot: unknown
  GET /api/v1/status: <node GET /api/v1/status>
  GET /api/v1/storage: <node GET /api/v1/storage>
  GET /api/v1/subscribe: unknown
  GET /api/v1/tables/{module}/{table}: unknown
  GET /api/v1/topology: <node GET /api/v1/topology>
  POST /api/v1/transaction: unknown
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
  compare_failed: unknown
  not_leader: unknown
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
  unsupported_encoding: "415"
  upgrade_required: "426"
  internal: "500"
  not_implemented: "501"
  quorum_not_met: "503"
  unavailable: "503"
  leaving: "503"
  replaying: "503"
  timed_out: "504"
  not_leader: "421"
  compare_failed: "412"
  not_yet: "503"
  session_too_large: "400"
  bad_value: "400"
call:
  lab.state?: <call lab.state>
  cluster.new?: <call cluster.new>
  cluster.list?: <call lab.state>
  cluster.resume?: <call cluster.resume>
  cluster.delete?: <call cluster.resume>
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
  links.set?: <call links.set>
  partition.make?: <call partition.make>
  partition.heal?: <call partition.heal>
  undo?: <call lab.state>
  data.put?: <call data.put>
  data.get?: <call data.get>
  data.delete?: <call data.delete>
  merkle.compare?: <call links.set.links[]>
  load.set?: <call load.set>
  pace.set?: <call pace.set>
  note?: <call note>
  session.list?: <call lab.state>
  session.save?: <call session.save>
  session.open?: <call session.open>
  session.delete?: <call session.open>
  session.import?: <call session.import>
  session.export?: <call session.export>
  events.page?: <call events.page>
  events.piece?: <call events.piece>
  events.ofKey?: <call events.ofKey>
  events.find?: <call events.find>
  events.density?: <call session.open>
  annotations.get?: <call session.open>
  annotations.change?: <call annotations.change>
  raft.leader?: <call raft.leader>
  raft.transfer?: <call raft.transfer>
  raft.campaign?: <call raft.transfer>
  raft.voters?: <call raft.voters>
  raft.killLeader?: <call raft.leader>
  raft.isolateLeader?: <call raft.leader>
  snapshot.take?: <call lab.state>
  snapshot.list?: <call lab.state>
  snapshot.verify?: <call snapshot.verify>
  snapshot.collect?: <call snapshot.verify>
  snapshot.delete?: <call snapshot.verify>
  snapshot.restore?: <call snapshot.verify>
  snapshot.progress?: <call lab.state>
  snapshot.cancel?: <call lab.state>
  sql.query?: <call sql.query>
  sql.cancel?: <call sql.cancel>
  scenario.list?: <call lab.state>
  scenario.start?: <call scenario.start>
  scenario.record?: <call scenario.record>
  scenario.cancel?: <call lab.state>
  hunt.start?: <call hunt.start>
  hunt.cancel?: <call lab.state>
  speed.start?: <call speed.start>
  speed.cancel?: <call lab.state>
  transfer.begin?: <call lab.state>
  transfer.write?: <call transfer.write>
  transfer.import?: <call transfer.import>
  transfer.open?: <call transfer.open>
  transfer.export?: <call transfer.export>
  transfer.wait?: <call transfer.wait>
  transfer.read?: <call transfer.read>
  transfer.end?: <call transfer.wait>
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
  hintLifetime?: string | number
  hintsPerSecond?: number 0.1..1000000
  readRepair?: '"off" | "background" | "blocking"'
  antiEntropyInterval?: string | number
  conflicts?: <call cluster.new.replication.conflicts>
  tombstones?: boolean
  tombstoneLifetime?: string | number
  consistency?: '"eventual" | "strong" | <call cluster.new.replication.consistency>'
  raft?: <call cluster.new.replication.raft>
call cluster.new.replication.conflicts:
  "[string]": '"siblings" | "last-write-wins" | "server-vectors" | "counter" | "set" | "map" | "max" | "text" | string /^custom:[a-z][a-z0-9-]{0,62}$/'
  "[key]": string ..1024
call cluster.new.replication.consistency:
  "[string]": '"eventual" | "strong"'
  "[key]": string ..1024
call cluster.new.replication.raft:
  voters?: integer 1..9
  splits?: <call cluster.new.replication.raft.splits>
  timers?: '"fast" | "default" | "classroom"'
  electionTimeout?: string | number
  reads?: '"index" | "lease" | "local"'
  preVote?: boolean
  checkQuorum?: boolean
  batch?: integer 1..10000
  keptEntries?: integer 1..1000000
call cluster.new.replication.raft.splits:
  "[]": string 1..1024
  "[length]": integer 0..15
call cluster.new.storage:
  log?: '"sqlite" | "file" | "memory"'
  snapshots?: '"sqlite" | "file" | "memory"'
  sync?: '"commit" | "group" | "off"'
  recovery?: '"rebuild" | "strict" | "truncate" | "salvage"'
call cluster.resume:
  cluster: string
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
  nth?: integer 1..
  nth =: "1"
  lasts?: '"once" | "always"'
  lasts =: '"once"'
call disk.fault.fault{full}:
  kind: '"full"'
call disk.fault.fault{slow}:
  kind: '"slow"'
  ms: string | number
call disk.fault.fault{heal}:
  kind: '"heal"'
  only?: <call disk.fault.fault{fail}> | <call disk.fault.fault{full}> | <call disk.fault.fault{slow}>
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
call links.set:
  links: <call links.set.links>
  settings: <call link.set.settings>
call links.set.links:
  "[]": <call links.set.links[]>
  "[length]": integer 1..1000
call links.set.links[]:
  from: string
  to: string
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
  forward?: boolean
  session?: string ..12000 /^[\w.-]+$/
  context?: <call data.put.context> | string ..8000 /^[\w.-]+$/
  token?: string /^[\x21-\x7e]{1,100}$/
  if?: <call data.put.if{value}> | <call data.put.if{version}>
call data.put.context:
  "[string]": integer 1..
  "[key]": string
call data.put.if{value}:
  value: string | null
call data.put.if{version}:
  version: integer 0..
call data.get:
  node: string
  key: string 1..
  n?: integer
  r?: integer
  w?: integer
  sloppy?: boolean
  consistency?: '"eventual" | "causal" | "strong"'
  forward?: boolean
  session?: string ..12000 /^[\w.-]+$/
call data.delete:
  node: string
  key: string 1..
  n?: integer
  r?: integer
  w?: integer
  sloppy?: boolean
  consistency?: '"eventual" | "causal" | "strong"'
  forward?: boolean
  session?: string ..12000 /^[\w.-]+$/
  context?: <call data.put.context> | string ..8000 /^[\w.-]+$/
  token?: string /^[\x21-\x7e]{1,100}$/
  if?: <call data.put.if{value}> | <call data.put.if{version}>
call load.set:
  running: boolean
  opsPerSecond?: number 0.1..1000
call pace.set:
  pace: '"slow" | "real"'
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
  force?: boolean
call events.page:
  session: string
  after: integer 0..
  limit: integer 1..20000
call events.piece:
  session: string
  before?: integer 1..
  at?: number
call events.ofKey:
  session: string
  key: string
  before: integer 1..
call events.find:
  session: string
  text: string
  from: integer 0..
  backward?: boolean
  query?: boolean
call annotations.change:
  session: string
  note?: <call annotations.change.note>
  remove?: string
  lanes?: <call annotations.change.lanes>
  folds?: <call annotations.change.folds>
call annotations.change.note:
  id: string 1..64
  at: number
  event?: integer 1..
  text: string ..1000
call annotations.change.lanes:
  order: <call annotations.change.lanes.order>
  hidden: <call annotations.change.lanes.order>
  pinned: <call annotations.change.lanes.order>
  groups: <call annotations.change.lanes.groups>
  fitted: boolean
call annotations.change.lanes.order:
  "[]": string
  "[length]": integer 0..10000
call annotations.change.lanes.groups:
  "[]": <call annotations.change.lanes.groups[]>
  "[length]": integer 0..1000
call annotations.change.lanes.groups[]:
  name: string 1..40
  nodes: <call annotations.change.lanes.order>
  collapsed: boolean
call annotations.change.folds:
  idle: boolean | null
  chains: boolean
call raft.leader:
  group?: integer 0..
call raft.transfer:
  group?: integer 0..
  node: string
call raft.voters:
  group?: integer 0..
  nodes: <call raft.voters.nodes> | null
call raft.voters.nodes:
  "[]": string
  "[length]": integer 1..9
call snapshot.verify:
  id: string /^[1-9]\d{0,14}-[0-9a-f]{8}$/
call sql.query:
  session: string
  sql: string 1..100000
  id?: string 1..100
call sql.cancel:
  id: string 1..100
call scenario.start:
  scenario: string 1..200
  world: '"simulated" | "real"'
  seed?: integer 0..
call scenario.record:
  scenario: string 1..200
  seed: integer 0..
call hunt.start:
  scenario: string 1..200
  from: integer 0..
  to: integer 0..
  stopAtFirst?: boolean
call speed.start:
  nodes?: <call speed.start.nodes>
  nodes =: "[1,3,5]"
  seconds?: number 0.1..60
  seconds =: "2"
call speed.start.nodes:
  "[]": integer 1..9
  "[length]": integer 1..9
call transfer.write:
  transfer: string
  file: integer 0..
  name: string
  piece: string
call transfer.import:
  transfer: string
  pattern?: string
  delimiter?: string
call transfer.open:
  transfer: string
  session: string
call transfer.export:
  transfer: string
  session: string
  format: '"html" | "session" | "jsonl" | "csv" | "shiviz" | "perfetto" | "chrome" | "otel" | "mermaid" | "plantuml" | "tikz" | "edn"'
  part?: <call transfer.export.part>
  view?: <call transfer.export.view>
call transfer.export.part:
  node?: string
  key?: string
  request?: string
  from?: number
  to?: number
  membership?: boolean
  filter?: string
  events?: <call transfer.export.part.events>
call transfer.export.part.events:
  "[]": integer
call transfer.export.view:
  event?: integer
  node?: string
  key?: string
  at?: number
  from?: number
  to?: number
  marked?: <call transfer.export.part.events>
  search?: string
  axis?: 1 | 2 | 3
  membership?: boolean
call transfer.wait:
  transfer: string
call transfer.read:
  transfer: string
  offset: integer 0..
scenario:
  name: string 1..100
  about?: string
  lesson?: integer
  setting?: string
  predict?: string
  answer?: string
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
  replication?: <call cluster.new.replication>
  clocks?: '"durable" | "memory"'
  clocks =: '"durable"'
  storage?: <scenario.cluster.storage>
scenario.cluster.nodes:
  "[]": string
  "[length]": integer 1..1000
scenario.cluster.membership:
  probeInterval?: string | number
  probeTimeout?: string | number
  gossipInterval?: string | number
  gossipNodes?: integer 0..1000
  indirectProbes?: integer 0..1000
  suspicionMult?: number 0..1000
  suspicionMaxTimeoutMult?: number 0..1000
  retransmitMult?: number 0..1000
  awarenessMax?: integer 0..1000
  pushPullInterval?: string | number
  reconnectInterval?: string | number
  forgetLeftAfter?: string | number
  joinRetryInterval?: string | number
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
  prefixes?: <scenario.load.prefixes>
  prefixes =: '["k"]'
  mix?: <scenario.load.mix>
  mix =: "{}"
  stick?: boolean
  stick =: "false"
  contexts?: number 0..1
  contexts =: "0"
  retries?: number 0..1
  retries =: "0"
  n?: integer 1..
  r?: integer 1.. | "any"
  w?: integer 1.. | "any"
  sloppy?: boolean | "any"
  consistency?: '"eventual" | "causal" | "strong" | "any"'
scenario.load.prefixes:
  "[]": string 1..1024
  "[length]": integer 1..
scenario.load.mix:
  put?: number 0..
  put =: "1"
  get?: number 0..
  get =: "1"
  delete?: number 0..
  delete =: "0"
  mint?: number 0..
  mint =: "0"
  cas?: number 0..
  append?: number 0..
scenario.storm:
  for: string | number
  faults: <scenario.storm.faults>
  every?: string | number
  longest?: string | number
  kinds?: integer 1..
scenario.storm.faults:
  "[]": '"kill" | "pause" | "partition" | "isolate" | "one-way" | "flap" | "loss" | "duplicate" | "reorder" | "delay" | "clog" | "clock" | "lose-clock" | "slow-disk" | "tear" | "join" | "leave" | "stop" | "stop-all" | "lose-disk" | "lose-owners" | "replace" | "lose-node" | "settings" | "disk-error" | "rot" | "kill-leader" | "pause-leader" | "isolate-leader" | "transfer" | "voters" | "campaign"'
  "[length]": integer 1..
scenario.planned:
  faults?: <scenario.planned.faults>
  operations?: <scenario.planned.operations>
  until?: string | number
scenario.planned.faults:
  "[]": <scenario.planned.faults[]>
scenario.planned.faults[]:
  at: string | number
  do: <scenario.planned.faults[].do{put}> | <scenario.planned.faults[].do{get}> | <scenario.planned.faults[].do{delete}> | <scenario.planned.faults[].do{fill}> | <scenario.planned.faults[].do{get-all}> | <scenario.planned.faults[].do{compare}> | <scenario.planned.faults[].do{local}> | <scenario.planned.faults[].do{tell}> | <scenario.planned.faults[].do{broadcast}> | <scenario.planned.faults[].do{mint}> | <scenario.planned.faults[].do{transaction}> | <scenario.planned.faults[].do{append}> | <scenario.planned.faults[].do{transfer}> | <scenario.planned.faults[].do{voters}> | <scenario.planned.faults[].do{campaign}> | <scenario.planned.faults[].do{recover}> | <scenario.planned.faults[].do{cluster-snapshot}> | <scenario.planned.faults[].do{kill-leader}> | <scenario.planned.faults[].do{pause-leader}> | <scenario.planned.faults[].do{isolate-leader}> | <scenario.planned.faults[].do{kill}> | <scenario.planned.faults[].do{pause}> | <scenario.planned.faults[].do{resume}> | <scenario.planned.faults[].do{stop}> | <scenario.planned.faults[].do{restart}> | <scenario.planned.faults[].do{add}> | <scenario.planned.faults[].do{remove}> | <scenario.planned.faults[].do{wipe}> | <scenario.planned.faults[].do{old-disk}> | <scenario.planned.faults[].do{partition}> | <scenario.planned.faults[].do{isolate}> | <scenario.planned.faults[].do{cut}> | <scenario.planned.faults[].do{flap}> | <scenario.planned.faults[].do{heal}> | <scenario.planned.faults[].do{link}> | <scenario.planned.faults[].do{clog}> | <scenario.planned.faults[].do{rule}> | <scenario.planned.faults[].do{end-rule}> | <scenario.planned.faults[].do{clock}> | <scenario.planned.faults[].do{disk}> | <scenario.planned.faults[].do{settings}> | <scenario.planned.faults[].do{snapshot}> | <scenario.planned.faults[].do{note}>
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
  if?: <call data.put.if{value}> | <call data.put.if{version}> | <scenario.planned.faults[].do{put}.put.if{read}>
  token?: string /^[\x21-\x7e]{1,100}$/
  value: string
scenario.planned.faults[].do{put}.put.if{read}:
  read: string 1..100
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
  if?: <call data.put.if{value}> | <call data.put.if{version}> | <scenario.planned.faults[].do{put}.put.if{read}>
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
scenario.planned.faults[].do{get-all}:
  get-all: <scenario.planned.faults[].do{get-all}.get-all>
scenario.planned.faults[].do{get-all}.get-all:
  node: string
  keys: integer 1..100000
  prefix?: string ..1000
  prefix =: '"key-"'
  client?: string
  n?: integer 1..
  r?: integer 1..
  w?: integer 1..
  sloppy?: boolean
  consistency?: '"eventual" | "causal" | "strong"'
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
scenario.planned.faults[].do{transaction}:
  transaction: <scenario.planned.faults[].do{transaction}.transaction>
scenario.planned.faults[].do{transaction}.transaction:
  node: string
  client?: string
  as?: string 1..100
  compare?: <scenario.planned.faults[].do{transaction}.transaction.compare>
  success?: <scenario.planned.faults[].do{transaction}.transaction.success>
  failure?: <scenario.planned.faults[].do{transaction}.transaction.success>
  token?: string /^[\x21-\x7e]{1,100}$/
scenario.planned.faults[].do{transaction}.transaction.compare:
  "[]": <scenario.planned.faults[].do{transaction}.transaction.compare[]{key}> | <scenario.planned.faults[].do{transaction}.transaction.compare[]{key}~2>
  "[length]": integer 0..128
scenario.planned.faults[].do{transaction}.transaction.compare[]{key}:
  key: string 1..1024
  value: string | null
scenario.planned.faults[].do{transaction}.transaction.compare[]{key}~2:
  key: string 1..1024
  version: integer 0..
scenario.planned.faults[].do{transaction}.transaction.success:
  "[]": <scenario.planned.faults[].do{transaction}.transaction.success[]{get}> | <scenario.planned.faults[].do{transaction}.transaction.success[]{put}> | <scenario.planned.faults[].do{transaction}.transaction.success[]{delete}>
  "[length]": integer 0..128
scenario.planned.faults[].do{transaction}.transaction.success[]{get}:
  get: string 1..1024
scenario.planned.faults[].do{transaction}.transaction.success[]{put}:
  put: string 1..1024
  value: string
scenario.planned.faults[].do{transaction}.transaction.success[]{delete}:
  delete: string 1..1024
scenario.planned.faults[].do{append}:
  append: <scenario.planned.faults[].do{append}.append>
scenario.planned.faults[].do{append}.append:
  node: string
  client?: string
  as?: string 1..100
  keys: <scenario.planned.faults[].do{append}.append.keys>
  value: string /^\S+$/
scenario.planned.faults[].do{append}.append.keys:
  "[]": string 1..1024
  "[length]": integer 1..64
scenario.planned.faults[].do{transfer}:
  transfer: <scenario.planned.faults[].do{transfer}.transfer>
scenario.planned.faults[].do{transfer}.transfer:
  node?: string
  client?: string
  as?: string 1..100
  to: string
  group?: integer 0..15
scenario.planned.faults[].do{voters}:
  voters: <scenario.planned.faults[].do{voters}.voters>
scenario.planned.faults[].do{voters}.voters:
  node: string
  client?: string
  as?: string 1..100
  nodes: <call raft.voters.nodes> | null
  group?: integer 0..15
scenario.planned.faults[].do{campaign}:
  campaign: <scenario.planned.faults[].do{campaign}.campaign>
scenario.planned.faults[].do{campaign}.campaign:
  node: string
  client?: string
  as?: string 1..100
  group?: integer 0..15
scenario.planned.faults[].do{recover}:
  recover: <scenario.planned.faults[].do{mint}.mint>
scenario.planned.faults[].do{cluster-snapshot}:
  cluster-snapshot: <scenario.planned.faults[].do{mint}.mint>
scenario.planned.faults[].do{kill-leader}:
  kill-leader: <scenario.planned.faults[].do{kill-leader}.kill-leader>
scenario.planned.faults[].do{kill-leader}.kill-leader:
  group?: integer 0..15
  for?: string | number
scenario.planned.faults[].do{pause-leader}:
  pause-leader: <scenario.planned.faults[].do{kill-leader}.kill-leader>
scenario.planned.faults[].do{isolate-leader}:
  isolate-leader: <scenario.planned.faults[].do{kill-leader}.kill-leader>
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
  partial?: boolean
scenario.planned.faults[].do{partition}.partition.groups:
  "[]": <scenario.cluster.nodes>
  "[length]": integer 2..
scenario.planned.faults[].do{isolate}:
  isolate: string
scenario.planned.faults[].do{cut}:
  cut: <call links.set.links[]>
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
  clog: <call links.set.links[]>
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
scenario.planned.faults[].do{settings}:
  settings: <scenario.planned.faults[].do{settings}.settings>
scenario.planned.faults[].do{settings}.settings:
  node?: string
  n?: integer 1..
  r?: integer 1..
  w?: integer 1..
  virtualNodes?: integer 1..1000
scenario.planned.faults[].do{snapshot}:
  snapshot: string 1..100
scenario.planned.faults[].do{note}:
  note: string 1..1000
scenario.planned.operations:
  "[]": <scenario.planned.operations[]>
scenario.planned.operations[]:
  at: string | number
  client: string
  do: <scenario.planned.faults[].do{put}> | <scenario.planned.faults[].do{get}> | <scenario.planned.faults[].do{delete}> | <scenario.planned.faults[].do{fill}> | <scenario.planned.faults[].do{get-all}> | <scenario.planned.faults[].do{compare}> | <scenario.planned.faults[].do{local}> | <scenario.planned.faults[].do{tell}> | <scenario.planned.faults[].do{broadcast}> | <scenario.planned.faults[].do{mint}> | <scenario.planned.faults[].do{transaction}> | <scenario.planned.faults[].do{append}> | <scenario.planned.faults[].do{transfer}> | <scenario.planned.faults[].do{voters}> | <scenario.planned.faults[].do{campaign}> | <scenario.planned.faults[].do{recover}> | <scenario.planned.faults[].do{cluster-snapshot}> | <scenario.planned.faults[].do{kill-leader}> | <scenario.planned.faults[].do{pause-leader}> | <scenario.planned.faults[].do{isolate-leader}> | <scenario.planned.faults[].do{kill}> | <scenario.planned.faults[].do{pause}> | <scenario.planned.faults[].do{resume}> | <scenario.planned.faults[].do{stop}> | <scenario.planned.faults[].do{restart}> | <scenario.planned.faults[].do{add}> | <scenario.planned.faults[].do{remove}> | <scenario.planned.faults[].do{wipe}> | <scenario.planned.faults[].do{old-disk}> | <scenario.planned.faults[].do{partition}> | <scenario.planned.faults[].do{isolate}> | <scenario.planned.faults[].do{cut}> | <scenario.planned.faults[].do{flap}> | <scenario.planned.faults[].do{heal}> | <scenario.planned.faults[].do{link}> | <scenario.planned.faults[].do{clog}> | <scenario.planned.faults[].do{rule}> | <scenario.planned.faults[].do{end-rule}> | <scenario.planned.faults[].do{clock}> | <scenario.planned.faults[].do{disk}> | <scenario.planned.faults[].do{settings}> | <scenario.planned.faults[].do{snapshot}> | <scenario.planned.faults[].do{note}>
scenario.steps:
  "[]": <scenario.steps[]>
  "[length]": integer 0..10000
scenario.steps[]:
  at?: string | number
  after?: string | number
  when?: <scenario.steps[].when{event}> | <scenario.steps[].when{settled}> | <scenario.steps[].when{idle}> | <scenario.steps[].when{calm}> | <scenario.steps[].when{leader}> | <scenario.steps[].when{caught-up}>
  within?: string | number
  do: <scenario.planned.faults[].do{put}> | <scenario.planned.faults[].do{get}> | <scenario.planned.faults[].do{delete}> | <scenario.planned.faults[].do{fill}> | <scenario.planned.faults[].do{get-all}> | <scenario.planned.faults[].do{compare}> | <scenario.planned.faults[].do{local}> | <scenario.planned.faults[].do{tell}> | <scenario.planned.faults[].do{broadcast}> | <scenario.planned.faults[].do{mint}> | <scenario.planned.faults[].do{transaction}> | <scenario.planned.faults[].do{append}> | <scenario.planned.faults[].do{transfer}> | <scenario.planned.faults[].do{voters}> | <scenario.planned.faults[].do{campaign}> | <scenario.planned.faults[].do{recover}> | <scenario.planned.faults[].do{cluster-snapshot}> | <scenario.planned.faults[].do{kill-leader}> | <scenario.planned.faults[].do{pause-leader}> | <scenario.planned.faults[].do{isolate-leader}> | <scenario.planned.faults[].do{kill}> | <scenario.planned.faults[].do{pause}> | <scenario.planned.faults[].do{resume}> | <scenario.planned.faults[].do{stop}> | <scenario.planned.faults[].do{restart}> | <scenario.planned.faults[].do{add}> | <scenario.planned.faults[].do{remove}> | <scenario.planned.faults[].do{wipe}> | <scenario.planned.faults[].do{old-disk}> | <scenario.planned.faults[].do{partition}> | <scenario.planned.faults[].do{isolate}> | <scenario.planned.faults[].do{cut}> | <scenario.planned.faults[].do{flap}> | <scenario.planned.faults[].do{heal}> | <scenario.planned.faults[].do{link}> | <scenario.planned.faults[].do{clog}> | <scenario.planned.faults[].do{rule}> | <scenario.planned.faults[].do{end-rule}> | <scenario.planned.faults[].do{clock}> | <scenario.planned.faults[].do{disk}> | <scenario.planned.faults[].do{settings}> | <scenario.planned.faults[].do{snapshot}> | <scenario.planned.faults[].do{note}> | <scenario.steps[].do>
  repeat?: <scenario.steps[].repeat>
  background?: boolean
  show?: '"key" | "links" | "members" | "merkle" | "raft" | "ring" | "storage" | <scenario.steps[].show{panel}>'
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
scenario.steps[].when{calm}:
  calm: "true"
scenario.steps[].when{leader}:
  leader: true | string | <scenario.cluster.nodes>
  group?: integer 0..15
scenario.steps[].when{caught-up}:
  caught-up: "true"
scenario.steps[].do:
  "[]": <scenario.planned.faults[].do{put}> | <scenario.planned.faults[].do{get}> | <scenario.planned.faults[].do{delete}> | <scenario.planned.faults[].do{fill}> | <scenario.planned.faults[].do{get-all}> | <scenario.planned.faults[].do{compare}> | <scenario.planned.faults[].do{local}> | <scenario.planned.faults[].do{tell}> | <scenario.planned.faults[].do{broadcast}> | <scenario.planned.faults[].do{mint}> | <scenario.planned.faults[].do{transaction}> | <scenario.planned.faults[].do{append}> | <scenario.planned.faults[].do{transfer}> | <scenario.planned.faults[].do{voters}> | <scenario.planned.faults[].do{campaign}> | <scenario.planned.faults[].do{recover}> | <scenario.planned.faults[].do{cluster-snapshot}> | <scenario.planned.faults[].do{kill-leader}> | <scenario.planned.faults[].do{pause-leader}> | <scenario.planned.faults[].do{isolate-leader}> | <scenario.planned.faults[].do{kill}> | <scenario.planned.faults[].do{pause}> | <scenario.planned.faults[].do{resume}> | <scenario.planned.faults[].do{stop}> | <scenario.planned.faults[].do{restart}> | <scenario.planned.faults[].do{add}> | <scenario.planned.faults[].do{remove}> | <scenario.planned.faults[].do{wipe}> | <scenario.planned.faults[].do{old-disk}> | <scenario.planned.faults[].do{partition}> | <scenario.planned.faults[].do{isolate}> | <scenario.planned.faults[].do{cut}> | <scenario.planned.faults[].do{flap}> | <scenario.planned.faults[].do{heal}> | <scenario.planned.faults[].do{link}> | <scenario.planned.faults[].do{clog}> | <scenario.planned.faults[].do{rule}> | <scenario.planned.faults[].do{end-rule}> | <scenario.planned.faults[].do{clock}> | <scenario.planned.faults[].do{disk}> | <scenario.planned.faults[].do{settings}> | <scenario.planned.faults[].do{snapshot}> | <scenario.planned.faults[].do{note}>
  "[length]": integer 1..
scenario.steps[].repeat:
  times: integer 1..100000
  every?: string | number
scenario.steps[].show{panel}:
  panel: '"key" | "links" | "members" | "merkle" | "raft" | "ring" | "storage"'
  about?: string | null
scenario.label:
  "[string]": <scenario.steps[].when{event}.event> | <scenario.label[string]{action}>
  "[key]": string 1..100
scenario.label[string]{action}:
  action: string
  node?: string
  nth?: integer 1..
scenario.expect:
  "[]": <scenario.expect[]{event}> | <scenario.expect[]{order}> | <scenario.expect[]{before}> | <scenario.expect[]{concurrent}> | <scenario.expect[]{past}> | <scenario.expect[]{stamps}> | <scenario.expect[]{earlier-by-wall-clock}> | <scenario.expect[]{sorted-by}> | <scenario.expect[]{lamport-without-cause}> | <scenario.expect[]{delivery-violations}> | <scenario.expect[]{held}> | <scenario.expect[]{operations}> | <scenario.expect[]{unique-ids}> | <scenario.expect[]{check}> | <scenario.expect[]{raft-invariants}> | <scenario.expect[]{leader}> | <scenario.expect[]{new-terms}> | <scenario.expect[]{next-write}> | <scenario.steps[].when{caught-up}> | <scenario.expect[]{consistent-cuts}> | <scenario.expect[]{no-lost-writes}> | <scenario.expect[]{latest-values}> | <scenario.expect[]{explained-reads}> | <scenario.expect[]{causal-sessions}> | <scenario.expect[]{fresh-reads}> | <scenario.expect[]{lost-writes}> | <scenario.expect[]{stale-reads}> | <scenario.expect[]{exchange}> | <scenario.expect[]{converged}> | <scenario.expect[]{membership}> | <scenario.expect[]{settled}> | <scenario.expect[]{same-view}> | <scenario.expect[]{state}> | <scenario.expect[]{moved}> | <scenario.expect[]{spread}>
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
  f?: '"put" | "get" | "delete" | "mint" | "transaction" | "transfer" | "voters" | "campaign" | "recover" | "cluster-snapshot"'
  key?: string 1..1024
  node?: string
  client?: string
  outcome?: '"ok" | "fail" | "unknown"'
  error?: string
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
  only?: '"strong"'
scenario.expect[]{raft-invariants}:
  raft-invariants: '"hold" | "broken"'
scenario.expect[]{leader}:
  leader: <scenario.expect[]{leader}.leader>
scenario.expect[]{leader}.leader:
  is: string | <scenario.cluster.nodes>
  group?: integer 0..15
scenario.expect[]{new-terms}:
  new-terms: <scenario.expect[]{new-terms}.new-terms>
scenario.expect[]{new-terms}.new-terms:
  after: string 1..100
  group?: integer 0..15
  count?: integer 0..1000000
  at-least?: integer 0..1000000
  at-most?: integer 0..1000000
scenario.expect[]{next-write}:
  next-write: <scenario.expect[]{next-write}.next-write>
scenario.expect[]{next-write}.next-write:
  after: string 1..100
  within: string | number
scenario.expect[]{consistent-cuts}:
  consistent-cuts: "true"
scenario.expect[]{no-lost-writes}:
  no-lost-writes: "true"
scenario.expect[]{latest-values}:
  latest-values: "true"
scenario.expect[]{explained-reads}:
  explained-reads: true | "unless-lost"
scenario.expect[]{causal-sessions}:
  causal-sessions: "true"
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
AnnotationResults:
  annotations.change: <Annotations>
  annotations.get: <Annotations>
Annotations:
  folds: <Folds>
  lanes: <Lanes>
  notes: <Annotations.notes>
Folds:
  chains: boolean
  idle: boolean | null
Lanes:
  fitted: boolean
  groups: <Lanes.groups>
  hidden: <Lanes.groups[].nodes>
  order: <Lanes.groups[].nodes>
  pinned: <Lanes.groups[].nodes>
Lanes.groups:
  "[]": <Lanes.groups[]>
  "[push]": "true"
Lanes.groups[]:
  collapsed: boolean
  name: string
  nodes: <Lanes.groups[].nodes>
Lanes.groups[].nodes:
  "[]": string
  "[push]": "true"
Annotations.notes:
  "[]": <Note>
Note:
  at: number
  event?: number
  id: string
  text: string
ClusterInfo:
  begunAt: number
  bytes: number
  isRunning: boolean
  name: string
  nodes: <call partition.make.groups[]>
  problem: null | string
  sessions: <call partition.make.groups[]>
  startedAt: number
CommandParams:
  annotations.change?: <CommandParams.annotations.change>
  annotations.get?: <call session.open>
  cluster.delete?: <call cluster.resume>
  cluster.list?: <call lab.state>
  cluster.new?: <CommandParams.cluster.new>
  cluster.resume?: <call cluster.resume>
  data.delete?: <CommandParams.data.delete>
  data.get?: <CommandParams.data.get>
  data.put?: <CommandParams.data.put>
  disk.copy?: <CommandParams.disk.copy>
  disk.damage?: <CommandParams.disk.damage>
  disk.fault?: <CommandParams.disk.fault>
  disk.putBack?: <CommandParams.disk.putBack>
  events.density?: <call session.open>
  events.find?: <CommandParams.events.find>
  events.ofKey?: <CommandParams.events.ofKey>
  events.page?: <CommandParams.events.page>
  events.piece?: <CommandParams.events.piece>
  hunt.cancel?: <call lab.state>
  hunt.start?: <CommandParams.hunt.start>
  lab.state?: <call lab.state>
  link.set?: <CommandParams.link.set>
  links.set?: <CommandParams.links.set>
  load.set?: <CommandParams.load.set>
  merkle.compare?: <call links.set.links[]>
  node.add?: <call lab.state>
  node.kill?: <call node.kill>
  node.pause?: <call node.kill>
  node.records?: <CommandParams.node.records>
  node.remove?: <call node.kill>
  node.restart?: <CommandParams.node.restart>
  node.resume?: <call node.kill>
  node.stop?: <call node.kill>
  node.storage?: <call node.kill>
  node.wipe?: <call node.kill>
  note?: <CommandParams.note>
  pace.set?: <CommandParams.pace.set>
  partition.heal?: <call partition.heal>
  partition.make?: <CommandParams.partition.make>
  raft.campaign?: <CommandParams.raft.campaign>
  raft.isolateLeader?: <CommandParams.raft.isolateLeader>
  raft.killLeader?: <CommandParams.raft.isolateLeader>
  raft.leader?: <CommandParams.raft.isolateLeader>
  raft.transfer?: <CommandParams.raft.campaign>
  raft.voters?: <CommandParams.raft.voters>
  scenario.cancel?: <call lab.state>
  scenario.list?: <call lab.state>
  scenario.record?: <CommandParams.scenario.record>
  scenario.start?: <CommandParams.scenario.start>
  session.delete?: <call session.open>
  session.export?: <CommandParams.session.export>
  session.import?: <call session.import>
  session.list?: <call lab.state>
  session.open?: <call session.open>
  session.save?: <CommandParams.session.save>
  snapshot.cancel?: <call lab.state>
  snapshot.collect?: <CommandParams.snapshot.collect>
  snapshot.delete?: <CommandParams.snapshot.collect>
  snapshot.list?: <call lab.state>
  snapshot.progress?: <call lab.state>
  snapshot.restore?: <CommandParams.snapshot.collect>
  snapshot.take?: <call lab.state>
  snapshot.verify?: <CommandParams.snapshot.collect>
  speed.cancel?: <call lab.state>
  speed.start?: <CommandParams.speed.start>
  sql.cancel?: <CommandParams.snapshot.collect>
  sql.query?: <CommandParams.sql.query>
  transfer.begin?: <call lab.state>
  transfer.end?: <call transfer.wait>
  transfer.export?: <CommandParams.transfer.export>
  transfer.import?: <CommandParams.transfer.import>
  transfer.open?: <CommandParams.transfer.open>
  transfer.read?: <CommandParams.transfer.read>
  transfer.wait?: <call transfer.wait>
  transfer.write?: <CommandParams.transfer.write>
  undo?: <call lab.state>
CommandParams.annotations.change:
  folds?: <Folds>
  lanes?: <Lanes>
  note?: <Note>
  remove?: string
  session: string
CommandParams.cluster.new:
  clockStore?: '"file" | "memory" | "sqlite"'
  n?: number
  nodes: number
  preset: '"classroom" | "lab" | "lan"'
  r?: number
  replication?: <CommandParams.cluster.new.replication>
  storage?: <CommandParams.cluster.new.storage>
  w?: number
CommandParams.cluster.new.replication:
  antiEntropyInterval?: number | string
  conflicts?: <CommandParams.cluster.new.replication.conflicts>
  consistency?: '"eventual" | "strong" | <CommandParams.cluster.new.replication.consistency>'
  hintLifetime?: number | string
  hints?: boolean
  hintsPerSecond?: number
  raft?: <CommandParams.cluster.new.replication.raft>
  readRepair?: '"background" | "blocking" | "off"'
  sloppy?: boolean
  tombstoneLifetime?: number | string
  tombstones?: boolean
CommandParams.cluster.new.replication.conflicts:
  "[string]": '"counter" | "last-write-wins" | "map" | "max" | "server-vectors" | "set" | "siblings" | "text" | `custom:${string}`'
CommandParams.cluster.new.replication.consistency:
  "[string]": '"eventual" | "strong"'
CommandParams.cluster.new.replication.raft:
  batch?: number
  checkQuorum?: boolean
  electionTimeout?: number | string
  keptEntries?: number
  preVote?: boolean
  reads?: '"index" | "lease" | "local"'
  splits?: <Lanes.groups[].nodes>
  timers?: '"classroom" | "default" | "fast"'
  voters?: number
CommandParams.cluster.new.storage:
  log?: '"file" | "memory" | "sqlite"'
  recovery?: '"rebuild" | "salvage" | "strict" | "truncate"'
  snapshots?: '"file" | "memory" | "sqlite"'
  sync?: '"commit" | "group" | "off"'
CommandParams.data.delete:
  consistency?: '"causal" | "eventual" | "strong"'
  context?: <CommandParams.data.delete.context> | string
  forward?: boolean
  if?: <CommandParams.data.delete.if> | <CommandParams.data.delete.if~2>
  key: string
  n?: number
  node: string
  r?: number
  session?: string
  sloppy?: boolean
  token?: string
  w?: number
CommandParams.data.delete.context:
  "[string]": number
CommandParams.data.delete.if:
  value: null | string
CommandParams.data.delete.if~2:
  version: number
CommandParams.data.get:
  consistency?: '"causal" | "eventual" | "strong"'
  forward?: boolean
  key: string
  n?: number
  node: string
  r?: number
  session?: string
  sloppy?: boolean
  w?: number
CommandParams.data.put:
  consistency?: '"causal" | "eventual" | "strong"'
  context?: <CommandParams.data.delete.context> | string
  forward?: boolean
  if?: <CommandParams.data.delete.if> | <CommandParams.data.delete.if~2>
  key: string
  n?: number
  node: string
  r?: number
  session?: string
  sloppy?: boolean
  token?: string
  value: string
  w?: number
CommandParams.disk.copy:
  label?: string
  node: string
CommandParams.disk.damage:
  damage: <CommandParams.disk.damage.damage> | <CommandParams.disk.damage.damage~2> | <CommandParams.disk.damage.damage~3> | <CommandParams.disk.damage.damage~4> | <CommandParams.disk.damage.damage~5>
  node: string
CommandParams.disk.damage.damage:
  file: string
  kind: '"record"'
  offset: number
CommandParams.disk.damage.damage~2:
  bit: number
  file: string
  kind: '"flip-bit"'
  offset: number
CommandParams.disk.damage.damage~3:
  bytes: number
  file: string
  kind: '"truncate"'
CommandParams.disk.damage.damage~4:
  bytes: number
  file: string
  kind: '"zero"'
  offset: number
CommandParams.disk.damage.damage~5:
  bytes: number
  file: string
  kind: '"swap"'
  offset: number
  other: number
CommandParams.disk.fault:
  fault: <CommandParams.disk.fault.fault> | <CommandParams.disk.fault.fault~2> | <CommandParams.disk.fault.fault~3> | <call disk.fault.fault{full}> | <call disk.fault.fault{power-cut}>
  node: string
CommandParams.disk.fault.fault:
  kind: '"fail"'
  lasts?: '"always" | "once"'
  nth?: number
  operation: '"rename" | "sync" | "write"'
CommandParams.disk.fault.fault~2:
  kind: '"slow"'
  ms: number | string
CommandParams.disk.fault.fault~3:
  kind: '"heal"'
  only?: <CommandParams.disk.fault.fault> | <CommandParams.disk.fault.fault~2> | <call disk.fault.fault{full}>
CommandParams.disk.putBack:
  label: string
  node: string
CommandParams.events.find:
  backward?: boolean
  from: number
  query?: boolean
  session: string
  text: string
CommandParams.events.ofKey:
  before: number
  key: string
  session: string
CommandParams.events.page:
  after: number
  limit: number
  session: string
CommandParams.events.piece:
  at?: number
  before?: number
  session: string
CommandParams.hunt.start:
  from: number
  scenario: string
  stopAtFirst?: boolean
  to: number
CommandParams.link.set:
  from: string
  settings: <CommandParams.link.set.settings>
  to: string
CommandParams.link.set.settings:
  blocked?: boolean
  duplicate?: number
  latency?: <CommandParams.link.set.settings.latency> | <CommandParams.link.set.settings.latency~2> | <CommandParams.link.set.settings.latency~3> | null
  loss?: number
  reorder?: number
CommandParams.link.set.settings.latency:
  kind: '"constant"'
  ms: number
CommandParams.link.set.settings.latency~2:
  kind: '"uniform"'
  maxMs: number
  minMs: number
CommandParams.link.set.settings.latency~3:
  kind: '"exponential"'
  meanMs: number
CommandParams.links.set:
  links: <CommandParams.links.set.links>
  settings: <CommandParams.link.set.settings>
CommandParams.links.set.links:
  "[]": <call links.set.links[]>
  "[push]": "true"
CommandParams.load.set:
  opsPerSecond?: number
  running: boolean
CommandParams.node.records:
  after?: <CommandParams.node.records.after>
  file: string
  limit: number
  node: string
CommandParams.node.records.after:
  offset: number
  ordinal: number
CommandParams.node.restart:
  clock?: '"keep" | "lose"'
  clockStore?: '"file" | "memory" | "sqlite"'
  node: string
  storage?: <CommandParams.cluster.new.storage>
CommandParams.note:
  text: string
CommandParams.pace.set:
  pace: '"real" | "slow"'
CommandParams.partition.make:
  groups?: <CommandParams.partition.make.groups>
  kind: '"bridge" | "custom" | "halves" | "isolate" | "majorities-ring" | "one-way"'
  node?: string
CommandParams.partition.make.groups:
  "[]": <Lanes.groups[].nodes>
  "[push]": "true"
CommandParams.raft.campaign:
  group?: number
  node: string
CommandParams.raft.isolateLeader:
  group?: number
CommandParams.raft.voters:
  group?: number
  nodes: <Lanes.groups[].nodes> | null
CommandParams.scenario.record:
  scenario: string
  seed: number
CommandParams.scenario.start:
  scenario: string
  seed?: number
  world: '"real" | "simulated"'
CommandParams.session.export:
  force?: boolean
  path: string
  session: string
CommandParams.session.save:
  name: string
CommandParams.snapshot.collect:
  id: string
CommandParams.speed.start:
  nodes?: <CommandParams.speed.start.nodes>
  seconds?: number
CommandParams.speed.start.nodes:
  "[]": number
  "[push]": "true"
CommandParams.sql.query:
  id?: string
  session: string
  sql: string
CommandParams.transfer.export:
  format: '"chrome" | "csv" | "edn" | "html" | "jsonl" | "mermaid" | "otel" | "perfetto" | "plantuml" | "session" | "shiviz" | "tikz"'
  part?: <CommandParams.transfer.export.part>
  session: string
  transfer: string
  view?: <CommandParams.transfer.export.view>
CommandParams.transfer.export.part:
  events?: <CommandParams.speed.start.nodes>
  filter?: string
  from?: number
  key?: string
  membership?: boolean
  node?: string
  request?: string
  to?: number
CommandParams.transfer.export.view:
  at?: number
  axis?: 1 | 2 | 3
  event?: number
  from?: number
  key?: string
  marked?: <CommandParams.speed.start.nodes>
  membership?: boolean
  node?: string
  search?: string
  to?: number
CommandParams.transfer.import:
  delimiter?: string
  pattern?: string
  transfer: string
CommandParams.transfer.open:
  session: string
  transfer: string
CommandParams.transfer.read:
  offset: number
  transfer: string
CommandParams.transfer.write:
  file: number
  name: string
  piece: string
  transfer: string
CommandResults:
  annotations.change: <Annotations>
  annotations.get: <Annotations>
  cluster.delete: <call lab.state>
  cluster.list: <CommandResults.cluster.list>
  cluster.new: <call lab.state>
  cluster.resume: <call lab.state>
  data.delete: <DataAnswer>
  data.get: <DataAnswer>
  data.put: <DataAnswer>
  disk.copy: <CommandResults.disk.copy>
  disk.damage: <call lab.state>
  disk.fault: <call lab.state>
  disk.putBack: <call lab.state>
  events.density: <CommandResults.events.density>
  events.find: <CommandResults.events.find>
  events.ofKey: <CommandResults.events.ofKey>
  events.page: <CommandResults.events.page>
  events.piece: <CommandResults.events.piece>
  hunt.cancel: <call lab.state>
  hunt.start: <call lab.state>
  lab.state: <LabState>
  link.set: <call lab.state>
  links.set: <call lab.state>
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
  pace.set: <call lab.state>
  partition.heal: <call lab.state>
  partition.make: <call lab.state>
  raft.campaign: <call lab.state>
  raft.isolateLeader: <RaftLeader>
  raft.killLeader: <RaftLeader>
  raft.leader: <CommandResults.raft.leader>
  raft.transfer: <call lab.state>
  raft.voters: <call lab.state>
  scenario.cancel: <call lab.state>
  scenario.list: <CommandResults.scenario.list>
  scenario.record: <call session.open>
  scenario.start: <CommandResults.scenario.start>
  session.delete: <call lab.state>
  session.export: <call session.import>
  session.import: <LabState.session>
  session.list: <CommandResults.session.list>
  session.open: <LabState.session>
  session.save: <LabState.session>
  snapshot.cancel: <CommandResults.snapshot.cancel>
  snapshot.collect: <CommandResults.snapshot.collect>
  snapshot.delete: <CommandResults.snapshot.delete>
  snapshot.list: <CommandResults.snapshot.list>
  snapshot.progress: <CommandResults.snapshot.cancel>
  snapshot.restore: <RestoreProgress>
  snapshot.take: <SnapshotSummary>
  snapshot.verify: <SnapshotSummary>
  speed.cancel: <call lab.state>
  speed.start: <call lab.state>
  sql.cancel: <call lab.state>
  sql.query: <SqlAnswer>
  transfer.begin: <call transfer.wait>
  transfer.end: <call lab.state>
  transfer.export: <call lab.state>
  transfer.import: <call lab.state>
  transfer.open: <call lab.state>
  transfer.read: <CommandResults.transfer.read>
  transfer.wait: <CommandResults.transfer.wait>
  transfer.write: <call lab.state>
  undo: <CommandResults.undo>
CommandResults.cluster.list:
  clusters: <CommandResults.cluster.list.clusters>
CommandResults.cluster.list.clusters:
  "[]": <ClusterInfo>
  "[push]": "true"
DataAnswer:
  context: <CommandParams.data.delete.context>
  coordinator: string
  failed: <call partition.make.groups[]>
  key: string
  latencyMs: number
  mergeError?: string
  raft?: <DataAnswer.raft>
  repeated?: "true"
  replicas: <call partition.make.groups[]>
  sealed?: string
  session?: string
  shown?: <call partition.make.groups[]>
  successful: <call partition.make.groups[]>
  values: <DataAnswer.values>
DataAnswer.raft:
  group: number
  index: number
  term: number
  version: number
DataAnswer.values:
  "[]": <DataAnswer.values[]>
DataAnswer.values[]:
  dot: string
  value: string
CommandResults.disk.copy:
  label: string
CommandResults.events.density:
  density: unknown
CommandResults.events.find:
  found: <CommandResults.events.find.found> | null
CommandResults.events.find.found:
  at: number
  id: number
CommandResults.events.ofKey:
  events: <CommandResults.events.ofKey.events>
CommandResults.events.ofKey.events:
  "[]": <RecordedEvent>
  "[push]": "true"
RecordedEvent:
  at: number
  clock: <CommandParams.data.delete.context> | null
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
CommandResults.events.page:
  events: <CommandResults.events.ofKey.events>
  last: number
CommandResults.events.piece:
  events: <CommandResults.events.ofKey.events>
  last: number
  start: unknown
LabState:
  cluster: <LabState.cluster>
  links: <LabState.links>
  load: <LabState.load>
  nodes: <LabState.nodes>
  pace: '"real" | "slow"'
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
  latency: <CommandParams.link.set.settings.latency> | <CommandParams.link.set.settings.latency~2> | <CommandParams.link.set.settings.latency~3> | null
  loss: number
  reorder: number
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
  cut: <Lanes.groups[].nodes>
  groups: <CommandParams.partition.make.groups>
  id: number
  kind: '"bridge" | "custom" | "halves" | "isolate" | "majorities-ring" | "one-way"'
LabState.session:
  bytes: number
  createdAt: number
  events: number
  id: string
  isUnreadable?: boolean
  name: string
  note?: string
  path: string
  recording: boolean
StudioState:
  hunt: <HuntState> | null
  run: <ScenarioRunState> | null
  speed?: <SpeedState>
HuntState:
  done: number
  error: null | string
  failures: <HuntState.failures>
  from: number
  reached: <CommandParams.data.delete.context>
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
  answer: null | string
  error: null | string
  id: string
  name: string
  predict: null | string
  progress: <ScenarioRunState.progress>
  scenario: string
  seed: number
  session: null | string
  setting: null | string
  status: '"cancelled" | "failed" | "over" | "running"'
  steps: <ScenarioRunState.steps>
  traceSha256: null | string
  verdict: <RunVerdict> | null
  watchable: null | string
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
SpeedState:
  nodes: <ExpectationResult.proof>
  rows: <SpeedState.rows>
  status: '"cancelled" | "done" | "failed" | "running"'
  words: string
SpeedState.rows:
  "[]": <SpeedRow>
SpeedRow:
  consistency: '"eventual" | "strong"'
  failed: number
  medianMs: number
  nodes: number
  p99Ms: number
  writesPerSecond: number
CommandResults.merkle.compare:
  exchange: null | string
CommandResults.node.records:
  next: <CommandParams.node.records.after> | null
  records: <CommandResults.node.records.records>
CommandResults.node.records.records:
  "[]": <RecordView>
  "[push]": "true"
RecordView:
  at: number
  bytes: number
  clock: <CommandParams.data.delete.context>
  file: string
  index: number
  key: string
  module: string
  offset: number
  ordinal: number
  origin: null | string
  position: number
  problem: null | string
  replicas: <Lanes.groups[].nodes>
  row: string
  table: string
  term: number
  type: string
NodeStorage:
  clock: <NodeStorage.clock>
  copies: <NodeStorage.copies>
  dataDir: string
  faults: <Lanes.groups[].nodes>
  kinds: <NodeStorage.kinds>
  log: <NodeStorage.log>
  node: string
  recovery: <Lanes.groups[].nodes>
  setAside: <NodeStorage.setAside>
  snapshots: <NodeStorage.snapshots>
  snapshotting: <NodeStorage.snapshotting> | null
  source: '"files" | "live"'
NodeStorage.clock:
  file: null | string
  kind: string
  problem: null | string
  value: <CommandParams.data.delete.context> | null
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
RaftLeader:
  node: string
  term: number
CommandResults.raft.leader:
  leader: <RaftLeader> | null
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
  setting: null | string
CommandResults.scenario.start:
  run: string
CommandResults.session.list:
  sessions: <CommandResults.session.list.sessions>
CommandResults.session.list.sessions:
  "[]": <LabState.session>
  "[push]": "true"
CommandResults.snapshot.cancel:
  restore: <RestoreProgress> | null
RestoreProgress:
  id: string
  message: string
  phase: '"comparing" | "done" | "failed" | "verifying" | "writing"'
  total: number
  undo: null | string
  written: number
CommandResults.snapshot.collect:
  folder: string
CommandResults.snapshot.delete:
  unreachable: <call partition.make.groups[]>
CommandResults.snapshot.list:
  snapshots: <CommandResults.snapshot.list.snapshots>
  unreachable: <call partition.make.groups[]>
CommandResults.snapshot.list.snapshots:
  "[]": <SnapshotSummary>
SnapshotSummary:
  absent: <call partition.make.groups[]>
  at: null | number
  bytes: number
  folder?: string
  id: string
  nodes: <call partition.make.groups[]>
  note: string
  problem: null | string
SqlAnswer:
  columns: <call partition.make.groups[]>
  hasMore: boolean
  rows: <SqlAnswer.rows>
SqlAnswer.rows:
  "[]": <SqlAnswer.rows[]>
SqlAnswer.rows[]:
  "[]": null | number | string
CommandResults.transfer.read:
  piece: string
CommandResults.transfer.wait:
  outcome: <TransferOutcome> | null
  progress: <TransferProgress>
TransferOutcome:
  bytes: number
  notes: <call partition.make.groups[]>
  sessions: <TransferOutcome.sessions>
TransferOutcome.sessions:
  "[]": <LabState.session>
TransferProgress:
  share: null | number
  words: string
CommandResults.undo:
  now: null | string
  undone: null | string
Lab:
  call: <Lab.call>
  close: <Lab.close>
  on: <Lab.on>
  onConnected: <Lab.onConnected>
Lab.call:
  (1): generic Name
  (2)?: Params<Name>
  (): <Lab.call()>
Lab.call():
  "[class]": Promise
  "[Promise 1]": CommandResults[Name]
Lab.close:
  (): unknown
Lab.on:
  (1): generic Name
  (2): <Lab.on(2)>
  (): <Lab.close>
Lab.on(2):
  (1): LabEvents[Name]
  (): unknown
Lab.onConnected:
  (1): <Lab.onConnected(1)>
  (): <Lab.close>
Lab.onConnected(1):
  (1): boolean
  (): unknown
class LabError:
  new(1): '"bad_input" | "bad_session_file" | "compare_failed" | "internal" | "newer_version" | "node_failed" | "not_leader" | "port_in_use" | "refused" | "timed_out" | "unknown_node" | "unknown_session" | "unreachable" | "wrong_state"'
  new(2): string
  new(3)?: boolean
  new(): <class LabError.new()>
class LabError.new():
  code: '"bad_input" | "bad_session_file" | "compare_failed" | "internal" | "newer_version" | "node_failed" | "not_leader" | "port_in_use" | "refused" | "timed_out" | "unknown_node" | "unknown_session" | "unreachable" | "wrong_state"'
  definite: boolean
LabEvents:
  events: <LabEvents.events>
  notice: <LabEvents.notice>
  state: <LabState>
LabEvents.events:
  events: <CommandResults.events.ofKey.events>
  session: string
LabEvents.notice:
  level: '"error" | "info" | "warning"'
  text: string
Place:
  address?: string
  dataDir?: string
RaftResults:
  raft.campaign: <call lab.state>
  raft.isolateLeader: <RaftLeader>
  raft.killLeader: <RaftLeader>
  raft.leader: <CommandResults.raft.leader>
  raft.transfer: <call lab.state>
  raft.voters: <call lab.state>
SnapshotResults:
  snapshot.cancel: <CommandResults.snapshot.cancel>
  snapshot.collect: <CommandResults.snapshot.collect>
  snapshot.delete: <CommandResults.snapshot.delete>
  snapshot.list: <CommandResults.snapshot.list>
  snapshot.progress: <CommandResults.snapshot.cancel>
  snapshot.restore: <RestoreProgress>
  snapshot.take: <SnapshotSummary>
  snapshot.verify: <SnapshotSummary>
SqlResults:
  sql.cancel: <call lab.state>
  sql.query: <SqlAnswer>
StorageView:
  clock: <NodeStorage.clock>
  dataDir: string
  faults: <Lanes.groups[].nodes>
  kinds: <NodeStorage.kinds>
  log: <NodeStorage.log>
  node: string
  recovery: <Lanes.groups[].nodes>
  setAside: <NodeStorage.setAside>
  snapshots: <NodeStorage.snapshots>
  snapshotting: <NodeStorage.snapshotting> | null
  source: '"files" | "live"'
StudioResults:
  hunt.cancel: <call lab.state>
  hunt.start: <call lab.state>
  scenario.cancel: <call lab.state>
  scenario.list: <CommandResults.scenario.list>
  scenario.record: <call session.open>
  scenario.start: <CommandResults.scenario.start>
  speed.cancel: <call lab.state>
  speed.start: <call lab.state>
TraceEvent:
  at: number
  clock: <CommandParams.data.delete.context> | null
  detail?: <Json~2>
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
TransferResults:
  transfer.begin: <call transfer.wait>
  transfer.end: <call lab.state>
  transfer.export: <call lab.state>
  transfer.import: <call lab.state>
  transfer.open: <call lab.state>
  transfer.read: <CommandResults.transfer.read>
  transfer.wait: <CommandResults.transfer.wait>
  transfer.write: <call lab.state>
connect:
  (1)?: <Place>
  (): <connect()>
connect():
  "[class]": Promise
  "[Promise 1]": <Lab>

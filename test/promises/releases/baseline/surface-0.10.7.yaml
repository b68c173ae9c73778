accepted:
  command line?: <lightcone>
  commands of the lab?: <call>
  scenario files?: <scenario>
  system files?: <system>
  CommandParams of lightcone?: <CommandParams>
given:
  exit codes: <exit code>
  routes of a node: <node>
  metrics of a node: <metrics of a node>
  routes of a register: <register>
  metrics of a register: <metrics of a register>
  error codes of the lab: <lab error>
  error codes of a node: <node error>
  CommandResults of lightcone: <CommandResults>
  DriverLab of lightcone: <DriverLab>
  LabError of lightcone: <class LabError>
  LabEvents of lightcone: <LabEvents>
  algorithm of lightcone: <algorithm>
  connect of lightcone: <connect>
  operation of lightcone: <operation>
  workload of lightcone: <workload>
  HistoryError of lightcone/check: <class HistoryError>
  checkHistory of lightcone/check: <checkHistory>
  historyOf of lightcone/check: <historyOf>
  parseHistory of lightcone/check: <parseHistory>
  VectorClockStoreError of lightcone/clocks: <class VectorClockStoreError>
  batched of lightcone/clocks: <batched>
  compare of lightcone/clocks: <compare>
  fileStore of lightcone/clocks: <fileStore>
  logged of lightcone/clocks: <logged>
  measured of lightcone/clocks: <measured>
  memoryStore of lightcone/clocks: <memoryStore>
  merge of lightcone/clocks: <merge>
  retrying of lightcone/clocks: <retrying>
  sqliteStore of lightcone/clocks: <fileStore>
  tick of lightcone/clocks: <tick>
  LogError of lightcone/log: <class LogError>
  ReducerError of lightcone/log: <class ReducerError>
  SchemaError of lightcone/log: <class SchemaError>
  openLog of lightcone/log: <openLog>
  openRuntime of lightcone/log: <openRuntime>
  query of lightcone/log: <query>
  readLog of lightcone/log: <readLog>
  reducer of lightcone/log: <reducer>
  replay of lightcone/log: <replay>
  validate of lightcone/log: <validate>
  VerdictError of lightcone/test: <class VerdictError>
  startSystem of lightcone/test: <startSystem>
  verifyScenario of lightcone/test: <verifyScenario>
types:
  Access of lightcone: '"both" | "read" | "write"'
  Action of lightcone: <Action>
  ActionInfo of lightcone: <ActionInfo>
  ActionInput of lightcone: <ActionInput>
  AddedDeck of lightcone: <AddedDeck>
  AddedSlide of lightcone: <AddedSlide>
  Algorithm of lightcone: <Algorithm>
  AlgorithmInfo of lightcone: <AlgorithmInfo>
  AlgorithmNode of lightcone: <AlgorithmNode~2>
  AlgorithmResults of lightcone: <AlgorithmResults>
  AlgorithmRun of lightcone: <AlgorithmRun>
  AnnotationResults of lightcone: <AnnotationResults>
  Annotations of lightcone: <Annotations>
  Anomaly of lightcone: <Anomaly>
  AnomalyFact of lightcone: <AnomalyFact>
  AnomalyKind of lightcone: '"aborted" | "conflict" | "cycle" | "doubled" | "intermediate" | "internal" | "lost" | "miscounted" | "reordered" | "skipped" | "stale" | "unexpected" | "unordered"'
  Asked of lightcone: Asked<Of>
  Assumptions of lightcone: <Assumptions>
  Blame of lightcone: <Blame>
  ChangeKind of lightcone: '"capacity" | "capacity-off" | "client" | "fault" | "fault-end" | "leader" | "load" | "load-stop" | "membership" | "speed" | "zone-latency"'
  CheckFinding of lightcone: <CheckFinding>
  CheckObstacle of lightcone: <CheckObstacle>
  CheckProgress of lightcone: <CheckProgress>
  CheckResult of lightcone: <CheckResult>
  CheckResults of lightcone: <CheckResults>
  Choice of lightcone: <Choice>
  ClientOutcome of lightcone: <ClientOutcome>
  ClusterInfo of lightcone: <ClusterInfo>
  CommandName of lightcone: '"algorithm.cancel" | "algorithm.describe" | "algorithm.explore" | "algorithm.hunt" | "algorithm.keep" | "algorithm.minimise" | "algorithm.read" | "algorithm.simulate" | "algorithm.step" | "algorithm.steps" | "algorithm.watch" | "annotations.change" | "annotations.get" | "answers.lose" | "capacity.set" | "check.cancel" | "check.run" | "clients.locate" | "cluster.cancelJoin" | "cluster.delete" | "cluster.join" | "cluster.list" | "cluster.new" | "cluster.resume" | "data.delete" | "data.get" | "data.put" | "disk.copy" | "disk.damage" | "disk.fault" | "disk.putBack" | "events.density" | "events.find" | "events.ofKey" | "events.outline" | "events.page" | "events.piece" | "events.requests" | "experiment.cancel" | "experiment.plan" | "experiment.record" | "experiment.result" | "experiment.run" | "experiment.scenario" | "experiment.start" | "faults.end" | "hand.answer" | "hand.cancel" | "hand.continue" | "hand.deliver" | "hand.deliverAll" | "hand.drop" | "hand.duplicate" | "hand.passTime" | "hand.set" | "hand.steps" | "hunt.cancel" | "hunt.list" | "hunt.open" | "hunt.start" | "kind.list" | "lab.state" | "link.reset" | "link.set" | "links.set" | "load.set" | "merkle.compare" | "merkle.differ" | "node.add" | "node.call" | "node.clock" | "node.findRecord" | "node.kill" | "node.pause" | "node.records" | "node.remove" | "node.replay" | "node.restart" | "node.resume" | "node.stop" | "node.storage" | "node.wipe" | "note" | "pace.set" | "partition.heal" | "partition.make" | "raft.campaign" | "raft.isolateLeader" | "raft.killLeader" | "raft.leader" | "raft.transfer" | "raft.voters" | "rule.end" | "scenario.cancel" | "scenario.list" | "scenario.open" | "scenario.record" | "scenario.start" | "session.delete" | "session.export" | "session.import" | "session.list" | "session.open" | "session.save" | "session.source" | "snapshot.cancel" | "snapshot.collect" | "snapshot.delete" | "snapshot.list" | "snapshot.progress" | "snapshot.restore" | "snapshot.take" | "snapshot.verify" | "speed.cancel" | "speed.start" | "sql.cancel" | "sql.query" | "system.describe" | "transfer.begin" | "transfer.check" | "transfer.end" | "transfer.export" | "transfer.import" | "transfer.open" | "transfer.read" | "transfer.wait" | "transfer.write" | "undo" | "zone.isolate" | "zone.kill" | "zone.latency" | "zone.pause" | "zone.restart" | "zone.resume"'
  CommandParams of lightcone: <CommandParams>
  CommandResults of lightcone: <CommandResults>
  Condition of lightcone: <HistoryOperation.if> | <HistoryOperation.if~2>
  Continuing of lightcone: <Continuing>
  CounterExample of lightcone: <CounterExample>
  CycleCase of lightcone: <CycleCase>
  DataAnswer of lightcone: <DataAnswer>
  DataChange of lightcone: <DataChange>
  Definition of lightcone: <Definition>
  Dependency of lightcone: <Dependency>
  Detail of lightcone: <Json~2>
  DiskCopy of lightcone: <DiskCopy>
  Draw of lightcone: <Draw>
  DriverLab of lightcone: <DriverLab>
  ErrorCount of lightcone: <ErrorCount>
  EventRef of lightcone: <EventRef>
  EventType of lightcone: '"local" | "lost" | "receive" | "send"'
  Evidence of lightcone: <Evidence>
  ExpectationResult of lightcone: <ExpectationResult>
  Experiment of lightcone: <Experiment>
  ExperimentColumn of lightcone: <ExperimentColumn>
  ExperimentOffer of lightcone: <ExperimentOffer>
  ExperimentPlan of lightcone: <ExperimentPlan>
  ExperimentResults of lightcone: <ExperimentResults>
  ExperimentState of lightcone: <ExperimentState>
  ExplainingNode of lightcone: <ExplainingNode>
  FailureCourse of lightcone: <FailureCourse>
  FaultFigures of lightcone: <FaultFigures>
  FaultPeriod of lightcone: <FaultPeriod>
  Feature of lightcone: '"algorithm" | "broadcast" | "dots" | "driver" | "keys" | "membership" | "program" | "raft" | "ring" | "storage" | "system"'
  Fields of lightcone: <Json~2>
  Figures of lightcone: <Figures>
  FinalRead of lightcone: <FinalRead> | generic F
  Folds of lightcone: <Folds>
  FoundRecord of lightcone: <FoundRecord>
  HandChoices of lightcone: <HandChoices>
  HandResults of lightcone: <HandResults>
  HandRun of lightcone: <HandRun>
  HandState of lightcone: <HandState>
  HandStep of lightcone: <Json~2>
  Handlers of lightcone: <Handlers~2>
  HistoryOperation of lightcone: <HistoryOperation>
  HttpReply of lightcone: <HttpReply>
  HttpRequest of lightcone: <HttpRequest>
  HuntChecks of lightcone: <HuntChecks>
  HuntFailure of lightcone: <HuntFailure>
  HuntState of lightcone: <HuntState>
  IncludedSystem of lightcone: <IncludedSystem>
  IntervalFigures of lightcone: <IntervalFigures>
  Invariant of lightcone: <Invariant>
  JobAnswer of lightcone: <JobAnswer> | JobResults[Name]
  JobName of lightcone: '"algorithm.describe" | "algorithm.explore" | "algorithm.hunt" | "algorithm.minimise" | "algorithm.simulate" | "algorithm.step" | "algorithm.steps"'
  JobResults of lightcone: <JobResults>
  Json of lightcone: <Json> | <Json~2> | boolean | null | number | string
  KeptHunt of lightcone: <KeptHunt>
  Key of lightcone: string
  KindInfo of lightcone: <KindInfo>
  Lab of lightcone: <Lab>
  LabErrorCode of lightcone: '"bad_input" | "bad_session_file" | "compare_failed" | "internal" | "needs_agreement" | "newer_version" | "node_failed" | "not_leader" | "port_in_use" | "refused" | "timed_out" | "unknown_node" | "unknown_session" | "unreachable" | "unsupported_format" | "wrong_state"'
  LabErrorReason of lightcone: '"history_file" | "unsupported_format"'
  LabEventName of lightcone: '"events" | "notice" | "state"'
  LabEvents of lightcone: <LabEvents>
  LabState of lightcone: <LabState>
  Lanes of lightcone: <Lanes>
  LateCount of lightcone: <LateCount>
  Links of lightcone: '"fifo" | "lossy" | "unordered"'
  LoadedSystem of lightcone: <LoadedSystem>
  LogIndexing of lightcone: <LogIndexing>
  LogLine of lightcone: <LogLine>
  MeasuredConsistency of lightcone: '"eventual" | "strong"'
  MeasuredRun of lightcone: <MeasuredRun>
  MessageChoices of lightcone: <MessageChoices>
  MessageContent of lightcone: <MessageContent>
  MessageId of lightcone: string
  MinimisedRun of lightcone: <MinimisedRun>
  Misbehaviour of lightcone: <ProgramState.misbehaviours[]>
  Mistake of lightcone: <Mistake>
  NamedRequest of lightcone: <NamedRequest>
  NamedStep of lightcone: <NamedStep>
  NodeChoices of lightcone: <NodeChoices>
  NodeCommand of lightcone: '"disk.damage" | "disk.fault" | "disk.putBack" | "node.clock" | "node.kill" | "node.pause" | "node.remove" | "node.restart" | "node.resume" | "node.stop" | "node.wipe" | "zone.isolate" | "zone.kill" | "zone.latency" | "zone.pause" | "zone.restart" | "zone.resume"'
  NodeId of lightcone: string
  NodeState of lightcone: <NodeState~2>
  NodeStorage of lightcone: <NodeStorage>
  Note of lightcone: <Note>
  Objection of lightcone: <Objection>
  ObservedNode of lightcone: <ObservedNode~2>
  OpenedHunt of lightcone: <OpenedHunt>
  Operation of lightcone: '"consensus" | "delete" | "get" | "internal" | "lab" | "membership" | "put"'
  OperationOf of lightcone: <OperationOf>
  Operations of lightcone: <Operations>
  Order of lightcone: <Order>
  Outcome of lightcone: '"fail" | "ok" | "unknown"'
  P99Requests of lightcone: <P99Requests>
  Params of lightcone: Params<Name>
  PartInfo of lightcone: <PartInfo>
  PassedTime of lightcone: <PassedTime>
  Percentiles of lightcone: <Percentiles>
  Phase of lightcone: <Phase>
  PhaseFigures of lightcone: <PhaseFigures>
  PhasePart of lightcone: <PhasePart>
  PhaseTally of lightcone: <PhaseTally>
  Phases of lightcone: <Phases>
  Place of lightcone: <Place>
  PlayedStep of lightcone: <PlayedStep>
  PortAddresses of lightcone: <PortAddresses>
  Printed of lightcone: <Printed>
  ProcessPlace of lightcone: <ProcessPlace>
  ProcessState of lightcone: '"down" | "paused" | "removed" | "running" | "starting" | "unreachable"'
  ProgramState of lightcone: <ProgramState>
  Properties of lightcone: <Properties>
  PropertyFinding of lightcone: <PropertyFinding>
  PropertyState of lightcone: <PropertyState>
  RaftLeader of lightcone: <RaftLeader>
  RaftResults of lightcone: <RaftResults>
  RealRunState of lightcone: <RealRunState>
  RecordMeaning of lightcone: <DataChange> | <RecordView.meaning>
  RecordView of lightcone: <RecordView>
  Recorded of lightcone: <Recorded> | <Recorded~2>
  RecordedEvent of lightcone: <RecordedEvent>
  RecordedOf of lightcone: RecordedOf<All>
  Recovery of lightcone: <Recovery>
  RepeatedRequest of lightcone: <RepeatedRequest>
  ReplayedLog of lightcone: <ReplayedLog>
  ReplayedRow of lightcone: <ReplayedRow>
  RequestCount of lightcone: <RequestCount>
  RequestId of lightcone: string
  RestoreProgress of lightcone: <RestoreProgress>
  RowName of lightcone: <call node.replay.rows[]>
  Rules of lightcone: <Rules>
  RunFigures of lightcone: <RunFigures>
  RunVerdict of lightcone: <RunVerdict>
  ScenarioInfo of lightcone: <ScenarioInfo>
  ScenarioRunState of lightcone: <ScenarioRunState>
  SeedFigures of lightcone: <SeedFigures>
  SequentialModel of lightcone: <SequentialModel>
  SessionInfo of lightcone: <SessionInfo>
  Setting of lightcone: <Setting>
  SettingKind of lightcone: '"capacity" | "client" | "leader" | "load" | "membership" | "speed" | "zone-latency"'
  Settings of lightcone: <Settings>
  Shortfall of lightcone: <class LabError.new(5)> | <class LabError.new(5)~2>
  SnapshotResults of lightcone: <SnapshotResults>
  SnapshotSummary of lightcone: <SnapshotSummary>
  Source of lightcone: <Source>
  SpeedRow of lightcone: <SpeedRow>
  SpeedState of lightcone: <SpeedState>
  SqlAnswer of lightcone: <SqlAnswer>
  SqlResults of lightcone: <SqlResults>
  SqlValue of lightcone: null | number | string
  StepByHand of lightcone: <StepByHand>
  StillWaiting of lightcone: <StillWaiting>
  StorageView of lightcone: <StorageView>
  StoredValue of lightcone: <StoredValue>
  StudioResults of lightcone: <StudioResults>
  StudioState of lightcone: <StudioState>
  System of lightcone: <System>
  SystemDescription of lightcone: <SystemDescription>
  SystemInfo of lightcone: <SystemInfo>
  SystemState of lightcone: <SystemState>
  SystemView of lightcone: <SystemView>
  Tally of lightcone: <Tally>
  TimeMs of lightcone: number
  TimeSpan of lightcone: <call annotations.change.deck.put[].span>
  TraceEvent of lightcone: <TraceEvent>
  TransferOutcome of lightcone: <TransferOutcome>
  TransferProgress of lightcone: <TransferProgress>
  TransferResults of lightcone: <TransferResults>
  UncheckedKeys of lightcone: <UncheckedKeys>
  Unseen of lightcone: <Unseen>
  Untyped of lightcone: unknown
  Value of lightcone: <Dependency.value> | <Numeral> | <Value> | boolean | null | number | string
  Variant of lightcone: <Variant>
  VectorClock of lightcone: <AddedSlide.events>
  Verdict of lightcone: <Verdict>
  Violation of lightcone: <Violation>
  WaitingMessage of lightcone: <WaitingMessage>
  WatchedFile of lightcone: <WatchedFile>
  Witness of lightcone: '"client" | "node" | "old" | "part"'
  WorkloadDefinition of lightcone: <WorkloadDefinition>
  WorkloadDraw of lightcone: <WorkloadDraw>
  World of lightcone: '"real" | "recorded" | "simulated"'
  Anomaly of lightcone/check: <Anomaly~2>
  CheckOptions of lightcone/check: <CheckOptions>
  ConsistencyModel of lightcone/check: '"monotonic-atomic-view" | "read-atomic" | "read-committed" | "read-uncommitted" | "repeatable-read" | "serializable" | "snapshot-isolation" | "strict-serializable" | "strong-serializable" | "strong-session-serializable" | "strong-session-snapshot-isolation" | "strong-snapshot-isolation"'
  Evidence of lightcone/check: <Evidence>
  History of lightcone/check: <History>
  HistoryEntry of lightcone/check: <HistoryEntry>
  ModelName of lightcone/check: '"bank" | "broadcast" | "causal" | "counter" | "echo" | "g-counter" | "g-set" | "kafka" | "kv" | "kv-append" | "lin-kv" | "list-append" | "mutex" | "pn-counter" | "queue" | "register" | "register-cas" | "session" | "set" | "set-full" | "txn-list-append" | "txn-rw-register" | "unique-ids"'
  Operation of lightcone/check: <Operation>
  Value of lightcone/check: <Dependency~2.value> | <Numeral> | <Value~2> | boolean | null | number | string
  Verdict of lightcone/check: <Verdict~2>
  ClockStorePlace of lightcone/clocks: <ClockStorePlace>
  MakeClockStore of lightcone/clocks: <MakeClockStore>
  MeasuredStore of lightcone/clocks: <MeasuredStore>
  VectorClock of lightcone/clocks: <AddedSlide.events>
  VectorClockStore of lightcone/clocks: <VectorClockStore>
  CallContext of lightcone/log: <CallContext>
  Committed of lightcone/log: <Committed>
  Log of lightcone/log: <Log>
  LogOptions of lightcone/log: <LogOptions>
  Migration of lightcone/log: <Migration>
  Module of lightcone/log: <Module>
  Mutation of lightcone/log: <Mutation>
  Report of lightcone/log: <Report>
  Row of lightcone/log: <Mutation.row> | <Row> | boolean | null | number | string
  Runtime of lightcone/log: <Runtime>
  TableReader of lightcone/log: <TableReader>
  TableWriter of lightcone/log: <TableWriter>
  Answer of lightcone/test: <Answer> | <Answer~2>
  Outcome of lightcone/test: <Outcome>
  RunOptions of lightcone/test: <RunOptions>
  ScenarioOptions of lightcone/test: <ScenarioOptions>
  System of lightcone/test: <System~2>
  SystemOptions of lightcone/test: <SystemOptions>
lightcone:
  -V?: nothing
  --version?: nothing
  command lab?: <lightcone lab>
  command call?: <lightcone call>
  command new?: <lightcone new>
  command simulate?: <lightcone simulate>
  command run?: <lightcone run>
  command hunt?: <lightcone hunt>
  command keep?: <lightcone keep>
  command check?: <lightcone check>
  command explore?: <lightcone explore>
  command maelstrom?: <lightcone maelstrom>
  command why?: <lightcone why>
  command events?: <lightcone events>
  command compare?: <lightcone compare>
  command sql?: <lightcone sql>
  command export?: <lightcone export>
  command import?: <lightcone import>
  command sessions?: <lightcone sessions>
  command tidy?: <lightcone tidy>
  command node?: <lightcone node>
  command cluster?: <lightcone cluster>
  command cluster-snapshot?: <lightcone cluster-snapshot>
  command speed?: <lightcone speed>
  command validate?: <lightcone validate>
  command inspect?: <lightcone inspect>
  command snapshot?: <lightcone snapshot>
  command restore?: <lightcone restore>
  command check-store?: <lightcone check-store>
  command merge-check?: <lightcone new system>
lightcone lab:
  argument 1?: string | several
  --token-file?: string
  --tls-ca?: string
  --clock-store?: string
  --clock-store =: sqlite
  --clock-wrappers?: string
  --log?: '"sqlite" | "file" | "memory"'
  --log =: sqlite
  --log-dir?: string
  --segment-size?: string
  --segment-size after parsing?: nothing
  --segment-size after parsing =: 8MiB
  --log-retention?: string
  --log-retention after parsing?: nothing
  --log-retention after parsing =: needed
  --snapshots?: '"sqlite" | "file" | "memory"'
  --snapshots =: sqlite
  --sync?: '"commit" | "group" | "off"'
  --sync =: commit
  --recovery?: '"rebuild" | "strict" | "truncate" | "salvage"'
  --recovery =: rebuild
  --bin?: string
  -w?: '"echo" | "unique-ids" | "broadcast" | "g-set" | "g-counter" | "pn-counter" | "lin-kv" | "txn-list-append" | "txn-rw-register" | "kafka"'
  -w =: lin-kv
  --workload?: '"echo" | "unique-ids" | "broadcast" | "g-set" | "g-counter" | "pn-counter" | "lin-kv" | "txn-list-append" | "txn-rw-register" | "kafka"'
  --workload =: lin-kv
  --topology?: '"grid" | "line" | "total" | "tree" | "tree2" | "tree3" | "tree4"'
  --topology =: grid
  --latency?: string
  --latency =: "0"
  --latency-dist?: '"constant" | "uniform" | "exponential"'
  --latency-dist =: constant
  --node-count?: string
  --rate?: string
  --rate after parsing?: nothing
  --rate after parsing =: "1"
  --system?: string
  --clients-at?: string
  --clients-at after parsing?: nothing
  --clients-at after parsing =: none reach them
  --nodes?: string
  --nodes after parsing?: nothing
  --nodes after parsing =: 5, or those of the algorithm or system
  --kind?: '"store" | "register" | "two-phase-commit" | "paxos" | "chandy-lamport" | "ricart-agrawala" | "bully-election" | "primary-backup" | "reliable-broadcast" | "two-generals" | "byzantine-generals"'
  --kind =: store
  --settings?: string
  --preset?: '"lab" | "lan" | "classroom"'
  --preset =: lab
  --consistency?: '"eventual" | "strong"'
  --consistency =: eventual
  --zones?: string
  --zone-latency?: string
  --zone-latency after parsing?: nothing
  --zone-latency after parsing =: "0"
  --data-dir?: string
  --data-dir =: the user's data folder
  --resume?: nothing | string
  --allow-code?: nothing
  --join?: string
  --port?: string
  --port after parsing?: nothing
  --port after parsing =: 4747, or a free one
  --listen?: '"127.0.0.1" | "0.0.0.0"'
  --listen after parsing?: nothing
  --listen after parsing =: 127.0.0.1
  --merge?: string
  --merge =: "{}"
  --module?: string
  --module =: "[]"
  --pace?: '"slow" | "real"'
  --pace after parsing?: nothing
  --pace after parsing =: slow; real with "--no-open"
  --load?: string
  --load after parsing?: nothing
  --load after parsing =: 0; 4 with "--no-open"
  --no-open?: nothing
  --host?: '"desktop" | "browser"'
  --host after parsing?: nothing
  --host after parsing =: desktop where possible
lightcone call:
  argument 1: '"lab.state" | "kind.list" | "system.describe" | "cluster.new" | "cluster.join" | "cluster.cancelJoin" | "cluster.list" | "cluster.resume" | "cluster.delete" | "node.kill" | "node.pause" | "node.resume" | "node.stop" | "node.restart" | "node.call" | "clients.locate" | "node.add" | "node.remove" | "node.wipe" | "node.clock" | "node.storage" | "node.records" | "node.replay" | "node.findRecord" | "disk.fault" | "disk.damage" | "disk.copy" | "disk.putBack" | "link.set" | "links.set" | "link.reset" | "answers.lose" | "partition.make" | "partition.heal" | "faults.end" | "zone.kill" | "zone.pause" | "zone.resume" | "zone.restart" | "zone.isolate" | "zone.latency" | "rule.end" | "undo" | "data.put" | "data.get" | "data.delete" | "merkle.compare" | "merkle.differ" | "load.set" | "capacity.set" | "pace.set" | "note" | "session.list" | "session.save" | "session.open" | "session.source" | "session.delete" | "session.import" | "session.export" | "events.page" | "events.piece" | "events.ofKey" | "events.find" | "events.density" | "events.requests" | "events.outline" | "algorithm.describe" | "algorithm.simulate" | "algorithm.hunt" | "algorithm.minimise" | "algorithm.explore" | "algorithm.step" | "algorithm.steps" | "algorithm.cancel" | "algorithm.keep" | "algorithm.watch" | "algorithm.read" | "annotations.get" | "annotations.change" | "check.run" | "check.cancel" | "hand.set" | "hand.deliver" | "hand.drop" | "hand.duplicate" | "hand.deliverAll" | "hand.passTime" | "hand.cancel" | "hand.steps" | "hand.continue" | "hand.answer" | "raft.leader" | "raft.transfer" | "raft.campaign" | "raft.voters" | "raft.killLeader" | "raft.isolateLeader" | "snapshot.take" | "snapshot.list" | "snapshot.verify" | "snapshot.collect" | "snapshot.delete" | "snapshot.restore" | "snapshot.progress" | "snapshot.cancel" | "sql.query" | "sql.cancel" | "scenario.list" | "scenario.open" | "scenario.start" | "scenario.record" | "scenario.cancel" | "hunt.start" | "hunt.cancel" | "hunt.list" | "hunt.open" | "speed.start" | "speed.cancel" | "experiment.plan" | "experiment.start" | "experiment.result" | "experiment.run" | "experiment.cancel" | "experiment.record" | "experiment.scenario" | "transfer.begin" | "transfer.write" | "transfer.import" | "transfer.check" | "transfer.open" | "transfer.export" | "transfer.wait" | "transfer.read" | "transfer.end"'
  argument 2?: string | several
  --data-dir?: string
  --data-dir =: the user's data folder
lightcone new:
  command algorithm?: <lightcone new algorithm>
  command program?: <lightcone new program>
  command system?: <lightcone new system>
  command workload?: <lightcone new system>
  command application?: <lightcone new system>
lightcone new algorithm:
  argument 1: string
  --from?: '"two-phase-commit" | "paxos" | "chandy-lamport" | "ricart-agrawala" | "bully-election" | "primary-backup" | "reliable-broadcast" | "two-generals" | "byzantine-generals"'
lightcone new program:
  argument 1: string
  --language?: '"javascript" | "python" | "go"'
  --language after parsing?: nothing
  --language after parsing =: by the ending of the name
lightcone new system:
  argument 1: string
lightcone simulate:
  argument 1: string
  --seed?: string
  --seed =: "1"
  --out?: string
  --out after parsing?: nothing
  --out after parsing =: run-<scenario>-<seed>
  --force?: nothing
  --settings?: string
  --allow-code?: nothing
  --json?: nothing
  --junit?: string
  --expect-sha256?: string
  --compare?: string
  --rare-paths?: nothing
  --rare-paths after parsing?: nothing
  --rare-paths after parsing =: unless it is a lesson
  --no-rare-paths?: nothing
  --write-scenario?: string
lightcone run:
  argument 1: string
  --seed?: string
  --seed =: "1"
  --out?: string
  --out after parsing?: nothing
  --out after parsing =: run-<scenario>-<seed>
  --force?: nothing
  --settings?: string
  --allow-code?: nothing
  --json?: nothing
  --junit?: string
lightcone hunt:
  argument 1: string
  --seeds?: string
  --seeds =: '{"from":1,"to":10000}'
  --seeds after parsing?: nothing
  --seeds after parsing =: "on real processes without --time: 1..10"
  --jobs?: string
  --jobs after parsing?: nothing
  --jobs after parsing =: one per core that the container or Slurm allows, which is also the most; on real processes, one for every 2 cores, up to 4
  --time?: string
  --collect?: nothing
  --shard?: string
  --shard =: '{"index":1,"of":1}'
  --resume?: nothing
  --resume-or-begin?: nothing
  --out?: string
  --out after parsing?: nothing
  --out after parsing =: hunt-<scenario>
  --force?: nothing
  --minimise?: string
  --minimise =: "3"
  --budget?: string
  --budget =: "2000"
  --budget after parsing?: nothing
  --budget after parsing =: "on real processes: 20"
  --settings?: string
  --allow-code?: nothing
  --json?: nothing
  --junit?: string
  command merge?: <lightcone hunt merge>
lightcone hunt merge:
  argument 1?: string | several
  --out?: string
  --out after parsing?: nothing
  --out after parsing =: merged, beside the shards
  --json?: nothing
  --junit?: string
lightcone keep:
  argument 1: string
  argument 2: string
  --algorithm?: string
  --json?: nothing
lightcone check:
  argument 1: string
  --model: string
  --consistency-models?: string
  --consistency-models after parsing?: nothing
  --consistency-models after parsing =: strict-serializable
  --maelstrom-rules?: nothing
  --require-evidence?: nothing
  --time?: string
  --time =: "30000"
  --memory?: string
  --memory =: "536870912"
  --initial?: string
  --total?: string
  --order?: '"lines" | "time" | "index"'
  --report?: string
  --json?: nothing
lightcone explore:
  argument 1: string
  --actions?: string
  --actions after parsing?: nothing
  --actions after parsing =: it grows from 2
  --timeouts?: string
  --timeouts after parsing?: nothing
  --timeouts after parsing =: it grows from 0
  --crashes?: string
  --crashes after parsing?: nothing
  --crashes after parsing =: it grows from 0
  --waiting?: string
  --waiting after parsing?: nothing
  --waiting after parsing =: it grows from 4
  --depth?: string
  --depth after parsing?: nothing
  --depth after parsing =: it grows from 100
  --time?: string
  --time after parsing?: nothing
  --time after parsing =: 10m
  --memory?: string
  --memory after parsing?: nothing
  --memory after parsing =: 50% of what is free
  --jobs?: string
  --jobs after parsing?: nothing
  --jobs after parsing =: "and at most: all that the container or Slurm allows, and one for every 512M of --memory"
  --out?: string
  --out after parsing?: nothing
  --out after parsing =: explore-<algorithm>
  --settings?: string
  --json?: nothing
  --junit?: string
lightcone maelstrom:
  command test?: <lightcone maelstrom test>
  command serve?: <lightcone maelstrom serve>
  command analyze?: <lightcone maelstrom serve>
  command demo?: <lightcone maelstrom serve>
  command doc?: <lightcone maelstrom serve>
  command test-all?: <lightcone maelstrom serve>
lightcone maelstrom test:
  argument 1?: string | several
  --bin?: string
  -w?: '"echo" | "unique-ids" | "broadcast" | "g-set" | "g-counter" | "pn-counter" | "lin-kv" | "txn-list-append" | "txn-rw-register" | "kafka"'
  -w =: lin-kv
  --workload?: '"echo" | "unique-ids" | "broadcast" | "g-set" | "g-counter" | "pn-counter" | "lin-kv" | "txn-list-append" | "txn-rw-register" | "kafka"'
  --workload =: lin-kv
  --node-count?: string
  --nodes?: string
  --nodes after parsing?: nothing
  --nodes after parsing =: n1,n2,n3,n4,n5
  -n?: string
  --node?: string
  --nodes-file?: string
  --topology?: '"grid" | "line" | "total" | "tree" | "tree2" | "tree3" | "tree4"'
  --topology =: grid
  --latency?: string
  --latency =: "0"
  --latency-dist?: '"constant" | "uniform" | "exponential"'
  --latency-dist =: constant
  --time-limit?: string
  --time-limit =: "60"
  --min-operations?: string
  --rate?: string
  --rate =: "5"
  --concurrency?: string
  --concurrency after parsing?: nothing
  --concurrency after parsing =: 1n; 2n for lin-kv
  --key-count?: string
  --key-count after parsing?: nothing
  --key-count after parsing =: "10"
  --max-txn-length?: string
  --max-txn-length =: "4"
  --max-writes-per-key?: string
  --max-writes-per-key =: "16"
  --nemesis?: string
  --nemesis-interval?: string
  --nemesis-interval =: "10"
  --final-wait?: string
  --final-wait =: "10"
  --seed?: string
  --seed after parsing?: nothing
  --seed after parsing =: a random one
  --test-count?: string
  --test-count =: "1"
  --availability?: string
  --consistency-models?: string
  --consistency-models after parsing?: nothing
  --consistency-models after parsing =: strict-serializable
  --maelstrom-rules?: nothing
  --max-msgs-per-op?: string
  --max-stable-median?: string
  --max-stable-latency?: string
  --log-stderr?: nothing
  --log-net-send?: nothing
  --log-net-recv?: nothing
  --out?: string
  --out after parsing?: nothing
  --out after parsing =: run-<workload>-<seed>
  --force?: nothing
  --json?: nothing
  --junit?: string
  --print-scenario?: nothing
lightcone maelstrom serve: {}
lightcone why:
  argument 1: string
  argument 2?: string
  argument 3?: string
  --data-only?: nothing
  --verdict?: nothing
  --model?: '"register" | "register-cas" | "kv" | "kv-append" | "counter" | "queue" | "set" | "list-append" | "mutex" | "session" | "causal" | "bank" | "set-full" | "g-counter" | "pn-counter" | "unique-ids" | "echo" | "broadcast" | "g-set" | "lin-kv" | "txn-list-append" | "txn-rw-register" | "kafka"'
  --json?: nothing
lightcone events:
  argument 1: string
  --filter?: string
  --node?: string
  --op?: '"put" | "get" | "delete" | "internal" | "membership" | "consensus" | "lab"'
  --key?: string
  --request?: string
  --no-membership?: nothing
  --mismatches?: nothing
  --json?: nothing
  --sentences?: nothing
  --limit?: string
  --limit =: "null"
lightcone compare:
  argument 1?: string
  argument 2?: string
  --pair?: '"clock-persistence" | "conflicts" | "strong-eventual" | "strong-causal" | "causal-eventual" | "seeds"'
  --kind?: '"answers" | "data" | "application" | "processes" | "membership" | "consensus" | "messages" | "lab"'
  --background?: nothing
  --limit?: string
  --limit =: "50"
  --with?: string
  --seeds?: string
  --seeds after parsing?: nothing
  --seeds after parsing =: "5"
  -o?: string
  --output?: string
  --save?: string
  --force?: nothing
  --json?: nothing
lightcone sql:
  argument 1: string
  argument 2: string
  --json?: nothing
lightcone export:
  argument 1: string
  --format?: '"html" | "session" | "jsonl" | "csv" | "shiviz" | "perfetto" | "chrome" | "otel" | "mermaid" | "plantuml" | "tikz" | "edn" | "knossos" | "scenario" | "pdf" | "svg" | "png"'
  --format after parsing?: nothing
  --format after parsing =: by the ending of --output
  --output?: string
  --force?: nothing
  --seed?: string
  --seed after parsing?: nothing
  --seed after parsing =: "1"
  --allow-code?: nothing
  --outline?: nothing
  --unfold?: nothing
  --episodes?: string
  --slides?: nothing
  --slide?: string
  --wide?: nothing
  --diagram?: nothing
  --width?: string
  --width after parsing?: nothing
  --width after parsing =: 16cm, and 12cm for tikz
  --exam?: nothing
  --solution?: nothing
  --select?: string
  --node?: string
  --key?: string
  --request?: string
  --from?: string
  --to?: string
  --filter?: string
  --no-membership?: nothing
  --load?: nothing
lightcone import:
  argument 1: string | several
  --pattern?: string
  --delimiter?: string
  --data-dir?: string
  --data-dir =: the user's data folder
  --output?: string
  --force?: nothing
  --json?: nothing
lightcone sessions:
  --data-dir?: string
  --data-dir =: the user's data folder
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
lightcone node:
  --node-id?: string
  --data-dir?: string
  --kind?: string
  --kind =: store
  --port?: string
  --port =: "8081"
  --host?: string
  --host =: 127.0.0.1
  --advertise?: string
  --advertise after parsing?: nothing
  --advertise after parsing =: host and port
  --request-timeout?: string
  --request-timeout =: "2000"
  --clock-store?: string
  --clock-store =: sqlite
  --clock-wrappers?: string
  --clock-wrappers =: "[]"
  --log?: string
  --log =: sqlite
  --log-dir?: string
  --log-dir after parsing?: nothing
  --log-dir after parsing =: where it is, at first in the data directory
  --segment-size?: string
  --segment-size after parsing?: nothing
  --segment-size after parsing =: 8MiB
  --log-retention?: string
  --log-retention after parsing?: nothing
  --log-retention after parsing =: needed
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
  --tokens-file?: string
  --tls-cert?: string
  --tls-key?: string
  --tls-ca?: string
  --tls-ca after parsing?: nothing
  --tls-ca after parsing =: the public CAs
  --http-public?: nothing
  --http-public =: "false"
  --on-terminate?: string
  --on-terminate =: leave
  --shutdown-delay?: string
  --shutdown-delay after parsing?: nothing
  --shutdown-delay after parsing =: 5s with stay, else 0s
  --log-format?: string
  --log-format =: text
  --allow-faults?: nothing
  --allow-faults =: "false"
  --no-trace?: nothing
  --seed-node?: string
  --seed-node =: "[]"
  --existing-cluster?: nothing
  --zone?: string
  --gossip?: nothing | string
  --gossip =: "true"
  --preset?: string
  --preset =: lan
  --membership?: string
  --n?: string
  --n =: "3"
  --r?: string
  --r =: "2"
  --w?: string
  --w =: "2"
  --replication?: string
  --auto-cleanup?: nothing
  --cluster-file?: string
  --merge?: string
  --merge =: "[]"
  --module?: string
  --module =: "[]"
  --allow-stale-reads?: nothing
  --allow-stale-reads =: "false"
  --virtual-nodes?: string
  --virtual-nodes =: "150"
  --peer?: string
  --peer =: "[]"
  --settings?: string
lightcone cluster:
  argument 1: '"status" | "decommission" | "rejoin" | "evict" | "cleanup"'
  argument 2?: string
  --url?: string
  --url after parsing?: nothing
  --url after parsing =: localhost:8081, or the node of the LIGHTCONE_ variables
  --wait?: string
  --wait after parsing?: nothing
  --wait after parsing =: 0s for status, else no limit
  --force?: nothing
  --json?: nothing
  --token-file?: string
  --tls-ca?: string
lightcone cluster-snapshot:
  argument 1: '"take" | "list" | "verify" | "collect" | "restore" | "delete"'
  argument 2?: string
  --url?: string
  --url =: localhost:8081
  --note?: string
  --out?: string
  --json?: nothing
  --token-file?: string
  --tls-ca?: string
lightcone speed:
  --nodes?: string
  --nodes =: "[1,3,5]"
  --seconds?: string
  --seconds =: "2"
  --json?: nothing
lightcone validate:
  argument 1: string
  --json?: nothing
lightcone inspect:
  argument 1: string
  --set-aside?: nothing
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
  --module?: string
  --url?: string
  --token-file?: string
  --tls-ca?: string
lightcone restore:
  argument 1: string
  argument 2: string
  --node-id?: string
  --node-id after parsing?: nothing
  --node-id after parsing =: the node of the snapshot
  --cluster?: string
  --cluster after parsing?: nothing
  --cluster after parsing =: that of the snapshot
  --force?: nothing
lightcone check-store:
  argument 1: string
  --timeout?: string
  --timeout =: "10000"
  --json?: nothing
exit code:
  of check valid.jsonl: "0"
  of check invalid.jsonl: "1"
  of check missing.jsonl: "2"
  of check valid.jsonl --no-such-flag: "2"
node GET /api/v1/cleanup:
  node_id: unknown
  status: unknown
  keys_awaiting_cleanup: unknown
  extra_copies: unknown
  keys_cleaned_up: unknown
  unconfirmed: unknown
node GET /api/v1/cluster-snapshots:
  snapshots: unknown
  unreachable: unknown
node GET /api/v1/cluster-snapshots/restore:
  restore: unknown
node GET /api/v1/decommission:
  node_id: unknown
  status: unknown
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
  keys_awaiting_cleanup: unknown
  memory: unknown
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
  lastStart: unknown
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
node GET /api/v1/view:
  node_id: unknown
  view: unknown
  next: unknown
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
node GET /livez:
  status: unknown
node GET /readyz:
  status: unknown
  waits_for: unknown
node:
  POST /api/v1/act: unknown
  POST /api/v1/anti-entropy: unknown
  POST /api/v1/call/{module}/{reducer}: unknown
  GET /api/v1/cleanup: <node GET /api/v1/cleanup>
  POST /api/v1/cleanup: unknown
  DELETE /api/v1/cleanup: unknown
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
  GET /api/v1/decommission: <node GET /api/v1/decommission>
  POST /api/v1/decommission: unknown
  DELETE /api/v1/decommission: unknown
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
  GET /api/v1/view: <node GET /api/v1/view>
  POST /gossip/join: unknown
  POST /gossip/leave: unknown
  GET /gossip/members: <node GET /gossip/members>
  GET /gossip/rumors: <node GET /gossip/rumors>
  GET /gossip/status: <node GET /gossip/status>
  GET /lab: unknown
  GET /livez: <node GET /livez>
  GET /metrics: unknown
  GET /readyz: <node GET /readyz>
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
  lightcone_recovery_seconds: '"gauge"'
  lightcone_data_bytes: '"gauge"'
  lightcone_data_part_bytes: '"gauge"'
  lightcone_data_limit_bytes: '"gauge"'
  lightcone_heap_used_bytes: '"gauge"'
  lightcone_heap_limit_bytes: '"gauge"'
  lightcone_resident_memory_bytes: '"gauge"'
  lightcone_upload_bytes: '"gauge"'
  lightcone_upload_limit_bytes: '"gauge"'
  lightcone_in_flight_bytes: '"gauge"'
  lightcone_in_flight_limit_bytes: '"gauge"'
  lightcone_in_flight_refused_total: '"counter"'
  lightcone_connections: '"gauge"'
  lightcone_connections_limit: '"gauge"'
  lightcone_connections_refused_total: '"counter"'
  lightcone_hints_waiting: '"gauge"'
  lightcone_commits_total: '"counter"'
  lightcone_fsyncs_total: '"counter"'
  lightcone_clock_saves_total: '"counter"'
  lightcone_clock_save_errors_total: '"counter"'
  lightcone_peer_bytes_sent_total: '"counter"'
  lightcone_messages_total: '"counter"'
  lightcone_members: '"gauge"'
  lightcone_link_messages_total: '"counter"'
  lightcone_keys_handed_over_total: '"counter"'
  lightcone_keys_cleaned_up_total: '"counter"'
  lightcone_keys_awaiting_cleanup: '"gauge"'
  lightcone_keys: '"gauge"'
  lightcone_conflicts: '"gauge"'
  lightcone_active_rumours: '"gauge"'
  lightcone_local_health: '"gauge"'
  lightcone_incarnation: '"gauge"'
  lightcone_ready: '"gauge"'
  lightcone_flush_duration_seconds: '"histogram"'
  lightcone_clock_store_seconds: '"histogram"'
  lightcone_clock_store_errors_total: '"counter"'
  lightcone_clock_store_retries_total: '"counter"'
  lightcone_access_refused_total: '"counter"'
  lightcone_labs_joined: '"gauge"'
  lightcone_lab_faults: '"gauge"'
  lightcone_event_loop_delay_seconds: '"histogram"'
  process_resident_memory_bytes: '"gauge"'
  process_cpu_seconds_total: '"counter"'
  process_start_time_seconds: '"gauge"'
  nodejs_heap_size_used_bytes: '"gauge"'
  nodejs_heap_size_total_bytes: '"gauge"'
  nodejs_external_memory_bytes: '"gauge"'
register GET /api/v1/view:
  node_id: unknown
  kind: unknown
  phase: unknown
  vector_clock: unknown
  view: unknown
register:
  GET /api/v1/data/{key}: unknown
  PUT /api/v1/data/{key}: unknown
  DELETE /api/v1/data/{key}: unknown
  GET /api/v1/health: <node GET /api/v1/health>
  POST /api/v1/request: unknown
  POST /api/v1/snapshot: unknown
  GET /api/v1/storage: <node GET /api/v1/storage>
  GET /api/v1/view: <register GET /api/v1/view>
  GET /lab: unknown
  GET /livez: <node GET /livez>
  GET /metrics: unknown
  GET /readyz: <node GET /readyz>
  GET /ws: unknown
metrics of a register:
  lightcone_ready: '"gauge"'
  lightcone_flush_duration_seconds: '"histogram"'
  lightcone_clock_store_seconds: '"histogram"'
  lightcone_clock_store_errors_total: '"counter"'
  lightcone_clock_store_retries_total: '"counter"'
  lightcone_access_refused_total: '"counter"'
  lightcone_labs_joined: '"gauge"'
  lightcone_lab_faults: '"gauge"'
  lightcone_event_loop_delay_seconds: '"histogram"'
  process_resident_memory_bytes: '"gauge"'
  process_cpu_seconds_total: '"counter"'
  process_start_time_seconds: '"gauge"'
  nodejs_heap_size_used_bytes: '"gauge"'
  nodejs_heap_size_total_bytes: '"gauge"'
  nodejs_external_memory_bytes: '"gauge"'
lab error:
  bad_input: unknown
  unknown_node: unknown
  unknown_session: unknown
  wrong_state: unknown
  bad_session_file: unknown
  newer_version: unknown
  unsupported_format: unknown
  port_in_use: unknown
  node_failed: unknown
  unreachable: unknown
  timed_out: unknown
  refused: unknown
  compare_failed: unknown
  not_leader: unknown
  needs_agreement: unknown
  internal: unknown
node error:
  bad_input: "400"
  bad_quorum: "400"
  bad_context: "400"
  tls_required: "400"
  unauthorized: "401"
  forbidden: "403"
  missing_right: "403"
  not_found: "404"
  no_such_member: "404"
  method_not_allowed: "405"
  request_timeout: "408"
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
  busy: "503"
  out_of_memory: "507"
call:
  lab.state?: <lightcone maelstrom serve>
  kind.list?: <lightcone maelstrom serve>
  system.describe?: <call system.describe>
  cluster.new?: <call cluster.new>
  cluster.join?: <call cluster.join>
  cluster.cancelJoin?: <lightcone maelstrom serve>
  cluster.list?: <lightcone maelstrom serve>
  cluster.resume?: <call cluster.resume>
  cluster.delete?: <call cluster.delete>
  node.kill?: <call node.kill>
  node.pause?: <call node.kill>
  node.resume?: <call node.kill>
  node.stop?: <call node.kill>
  node.restart?: <call node.restart>
  node.call?: <call node.call>
  clients.locate?: <call clients.locate>
  node.add?: <call node.add>
  node.remove?: <call node.kill>
  node.wipe?: <call node.kill>
  node.clock?: <call node.clock>
  node.storage?: <call node.storage>
  node.records?: <call node.records>
  node.replay?: <call node.replay>
  node.findRecord?: <call node.findRecord>
  disk.fault?: <call disk.fault>
  disk.damage?: <call disk.damage>
  disk.copy?: <call disk.copy>
  disk.putBack?: <call disk.putBack>
  link.set?: <call link.set>
  links.set?: <call links.set>
  link.reset?: <call link.reset>
  answers.lose?: <call answers.lose>
  partition.make?: <call partition.make>
  partition.heal?: <call partition.heal>
  faults.end?: <lightcone maelstrom serve>
  zone.kill?: <call zone.kill>
  zone.pause?: <call zone.kill>
  zone.resume?: <call zone.kill>
  zone.restart?: <call zone.kill>
  zone.isolate?: <call zone.kill>
  zone.latency?: <call zone.latency>
  rule.end?: <call rule.end>
  undo?: <lightcone maelstrom serve>
  data.put?: <call data.put>
  data.get?: <call data.get>
  data.delete?: <call data.delete>
  merkle.compare?: <call links.set.links[]>
  merkle.differ?: <call merkle.differ>
  load.set?: <call load.set>
  capacity.set?: <call capacity.set>
  pace.set?: <call pace.set>
  note?: <call note>
  session.list?: <lightcone maelstrom serve>
  session.save?: <call session.save>
  session.open?: <call session.open>
  session.source?: <call session.source>
  session.delete?: <call session.source>
  session.import?: <call session.import>
  session.export?: <call session.export>
  events.page?: <call events.page>
  events.piece?: <call events.piece>
  events.ofKey?: <call events.ofKey>
  events.find?: <call events.find>
  events.density?: <call session.source>
  events.requests?: <call session.source>
  events.outline?: <call events.outline>
  algorithm.describe?: <call algorithm.describe>
  algorithm.simulate?: <call algorithm.simulate>
  algorithm.hunt?: <call algorithm.hunt>
  algorithm.minimise?: <call algorithm.minimise>
  algorithm.explore?: <call algorithm.explore>
  algorithm.step?: <call algorithm.step>
  algorithm.steps?: <call algorithm.steps>
  algorithm.cancel?: <lightcone maelstrom serve>
  algorithm.keep?: <call algorithm.keep>
  algorithm.watch?: <call algorithm.watch>
  algorithm.read?: <lightcone maelstrom serve>
  annotations.get?: <call session.source>
  annotations.change?: <call annotations.change>
  check.run?: <call check.run>
  check.cancel?: <lightcone maelstrom serve>
  hand.set?: <call hand.set>
  hand.deliver?: <call hand.deliver>
  hand.drop?: <call hand.deliver>
  hand.duplicate?: <call hand.deliver>
  hand.deliverAll?: <lightcone maelstrom serve>
  hand.passTime?: <call hand.passTime>
  hand.cancel?: <lightcone maelstrom serve>
  hand.steps?: <call hand.steps>
  hand.continue?: <call hand.continue>
  hand.answer?: <call hand.answer>
  raft.leader?: <call raft.leader>
  raft.transfer?: <call raft.transfer>
  raft.campaign?: <call raft.transfer>
  raft.voters?: <call raft.voters>
  raft.killLeader?: <call raft.leader>
  raft.isolateLeader?: <call raft.leader>
  snapshot.take?: <lightcone maelstrom serve>
  snapshot.list?: <lightcone maelstrom serve>
  snapshot.verify?: <call snapshot.verify>
  snapshot.collect?: <call snapshot.verify>
  snapshot.delete?: <call snapshot.verify>
  snapshot.restore?: <call snapshot.verify>
  snapshot.progress?: <lightcone maelstrom serve>
  snapshot.cancel?: <lightcone maelstrom serve>
  sql.query?: <call sql.query>
  sql.cancel?: <call sql.cancel>
  scenario.list?: <lightcone maelstrom serve>
  scenario.open?: <call scenario.open>
  scenario.start?: <call scenario.start>
  scenario.record?: <call scenario.record>
  scenario.cancel?: <lightcone maelstrom serve>
  hunt.start?: <call hunt.start>
  hunt.cancel?: <lightcone maelstrom serve>
  hunt.list?: <lightcone maelstrom serve>
  hunt.open?: <call algorithm.watch>
  speed.start?: <call speed.start>
  speed.cancel?: <lightcone maelstrom serve>
  experiment.plan?: <call experiment.plan>
  experiment.start?: <call experiment.start>
  experiment.result?: <lightcone maelstrom serve>
  experiment.run?: <call experiment.run>
  experiment.cancel?: <lightcone maelstrom serve>
  experiment.record?: <call experiment.run>
  experiment.scenario?: <call experiment.run>
  transfer.begin?: <lightcone maelstrom serve>
  transfer.write?: <call transfer.write>
  transfer.import?: <call transfer.import>
  transfer.check?: <call transfer.check>
  transfer.open?: <call transfer.open>
  transfer.export?: <call transfer.export>
  transfer.wait?: <call transfer.wait>
  transfer.read?: <call transfer.read>
  transfer.end?: <call transfer.wait>
call system.describe:
  kind: string 1..10000
  settings?: <call system.describe.settings>
call system.describe.settings:
  "[string]": unknown
  "[key]": string
call cluster.new:
  nodes?: integer 1..32 | <call cluster.new.nodes>
  kind?: string
  source?: <call cluster.new.source>
  allowCode?: <call cluster.new.allowCode>
  settings?: <call system.describe.settings>
  load?: 0 | number 0.1..1000
  loadTo?: '"running" | "all"'
  clientsAt?: string
  preset?: '"lab" | "lan" | "classroom"'
  n?: integer 1..
  r?: integer 1..
  w?: integer 1..
  replication?: <call system.describe.settings>
  zones?: <call cluster.new.zones> | <call cluster.new.zones~2>
  zoneAware?: boolean
  zoneLatencyMs?: number 0..1000
  clockStore?: '"sqlite" | "file" | "memory" | string ..4096 /\.[cm]?[jt]s$/'
  storage?: <call cluster.new.storage>
call cluster.new.nodes:
  "[]": string
  "[length]": integer 1..32
call cluster.new.source:
  file: string ..255 /^[^/\\]+\.m?[jt]s$/
  text: string ..1000000
call cluster.new.allowCode:
  "[]": string ..10000
  "[length]": integer 0..1000
call cluster.new.zones:
  "[]": string /^[A-Za-z0-9._-]{1,63}$/
  "[length]": integer 1..100
call cluster.new.zones~2:
  "[string]": <call cluster.new.zones~2[string]>
  "[key]": string /^[A-Za-z0-9._-]{1,63}$/
call cluster.new.zones~2[string]:
  "[]": string
  "[length]": integer 1..1000
call cluster.new.storage:
  log?: '"sqlite" | "file" | "memory"'
  snapshots?: '"sqlite" | "file" | "memory"'
  sync?: '"commit" | "group" | "off"'
  recovery?: '"rebuild" | "strict" | "truncate" | "salvage"'
  logDir?: string 1..4096
  segmentSize?: string
  logRetention?: string
  clockWrappers?: <call cluster.new.storage.clockWrappers>
call cluster.new.storage.clockWrappers:
  "[]": '"retries" | "metrics" | "logging" | "batching"'
call cluster.join:
  addresses: <call cluster.join.addresses>
  token?: string 1..4096
  ca?: string 1..1000000
call cluster.join.addresses:
  "[]": string 1..300
  "[length]": integer 1..64
call cluster.resume:
  cluster: string
  allowCode?: <call cluster.new.allowCode>
call cluster.delete:
  cluster: string
call node.kill:
  node: string
call node.restart:
  node: string
  clock?: '"keep" | "lose"'
  clockStore?: '"sqlite" | "file" | "memory" | string ..4096 /\.[cm]?[jt]s$/'
  storage?: <call cluster.new.storage>
call node.call:
  node: string
  request: <call node.call.request>
call node.call.request:
  kind: string 1..
  "[string]": unknown
call clients.locate:
  node: string | null
call node.add:
  zone?: string /^[A-Za-z0-9._-]{1,63}$/
call node.clock:
  node: string
  offset: number -86400000..86400000
  drift?: number -1000000..1000000
call node.storage:
  node: string
  early?: boolean
call node.records:
  node: string
  file: string
  after?: <call node.records.after>
  limit: integer 1..1000
call node.records.after:
  offset: integer
  ordinal: integer
call node.replay:
  node: string
  position?: integer 0..
  rows?: <call node.replay.rows>
  changes?: <call node.replay.changes>
  othersAfter?: <call node.replay.rows[]>
call node.replay.rows:
  "[]": <call node.replay.rows[]>
  "[length]": integer 0..1000
call node.replay.rows[]:
  key: string
  scope: string
call node.replay.changes:
  "[]": <call node.replay.changes[]>
  "[length]": integer 0..1000
call node.replay.changes[]:
  key: string
  scope: string
  position: integer
  ordinal: integer
call node.findRecord:
  node: string
  key: string
  scope?: string
  step?: <call node.findRecord.step>
  until?: <call node.findRecord.until>
  limit?: integer 1..1000
call node.findRecord.step:
  at: number
  from: integer
  to: integer
  version?: string
call node.findRecord.until:
  at: number
  counter: integer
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
  bandwidth?: number 1..10000000000 | null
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
call link.reset:
  from?: string
  to?: string
call answers.lose:
  from?: string
  to?: string
  callers?: '"clients" | "nodes"'
  after?: string 1..100
  writes?: <call answers.lose.writes>
  share?: number 0..1
  times?: integer 1..
  as?: '"reset" | "timeout"'
call answers.lose.writes:
  "[]": string /^\s*[A-Za-z]/
  "[length]": integer 1..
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
call zone.kill:
  zone: string /^[A-Za-z0-9._-]{1,63}$/
call zone.latency:
  ms: number 0..1000
call rule.end:
  name: string
call data.put:
  node: string
  key: string 1..
  value: string
  client?: string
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
  client?: string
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
  client?: string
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
call merkle.differ:
  from: string
  to: string
  keys?: integer 50..1000
call load.set:
  running: boolean
  opsPerSecond?: number 0.1..1000
  to?: '"running" | "all"'
  client?: <call load.set.client> | null
call load.set.client:
  timeout?: number
  timeout =: "10000"
  retries?: integer 0..10
  retries =: "0"
  backoff?: number
  backoff =: "0"
  retryOn?: '"other-node" | "same-node"'
  retryOn =: '"other-node"'
  budget?: integer 14..1000000
  deadline?: number
  idempotent?: boolean
  keys?: '"uniform" | "zipfian"'
  keys =: '"uniform"'
call capacity.set:
  capacity: <call capacity.set.capacity{rate}> | null
call capacity.set.capacity{rate}:
  rate: number 0.1..10000
  queue?: integer 0..2000
  queue =: "2000"
call pace.set:
  pace: '"slow" | "real"'
call note:
  text: string 1..1000
call session.save:
  name: string 1..100
call session.open:
  session: string
  checkLater?: boolean
call session.source:
  session: string
call session.import:
  path: string
  reuse?: boolean
  checkLater?: boolean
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
call events.outline:
  session: string
  since?: integer 0..
call algorithm.describe:
  code: string 1..100 | <call cluster.new.source>
  variant?: <call algorithm.describe.variant>
call algorithm.describe.variant:
  links?: '"fifo" | "unordered" | "lossy"'
  disk?: boolean
  options?: <call algorithm.describe.variant.options[string][]>
  nodes?: integer 1..1000 | <call algorithm.describe.variant.nodes>
  maxDelay?: number 1.. | null
  crashes?: integer 0..1000000
  restarts?: boolean
  traitors?: integer 0..1000000
call algorithm.describe.variant.options[string]:
  "[]": string | number | boolean | null | <call algorithm.describe.variant.options[string]> | <call algorithm.describe.variant.options[string][]>
call algorithm.describe.variant.options[string][]:
  "[string]": string | number | boolean | null | <call algorithm.describe.variant.options[string]> | <call algorithm.describe.variant.options[string][]>
  "[key]": string
call algorithm.describe.variant.nodes:
  "[]": string
  "[length]": integer 1..
call algorithm.simulate:
  code: string 1..100 | <call cluster.new.source>
  variant?: <call algorithm.simulate.variant>
  seed: integer 0..
  scenario?: string ..4000000
call algorithm.simulate.variant:
  links?: '"fifo" | "unordered" | "lossy"'
  disk?: boolean
  options?: <call algorithm.simulate.variant.options[string][]>
  nodes?: integer 1..1000 | <call algorithm.describe.variant.nodes>
  maxDelay?: number 1.. | null
  crashes?: integer 0..1000000
  restarts?: boolean
  traitors?: integer 0..1000000
call algorithm.simulate.variant.options[string]:
  "[]": string | number | boolean | null | <call algorithm.simulate.variant.options[string]> | <call algorithm.simulate.variant.options[string][]>
call algorithm.simulate.variant.options[string][]:
  "[string]": string | number | boolean | null | <call algorithm.simulate.variant.options[string]> | <call algorithm.simulate.variant.options[string][]>
  "[key]": string
call algorithm.hunt:
  code: string 1..100 | <call cluster.new.source>
  variant?: <call algorithm.hunt.variant>
  from: integer 0..
  to: integer 0..
call algorithm.hunt.variant:
  links?: '"fifo" | "unordered" | "lossy"'
  disk?: boolean
  options?: <call algorithm.hunt.variant.options[string][]>
  nodes?: integer 1..1000 | <call algorithm.describe.variant.nodes>
  maxDelay?: number 1.. | null
  crashes?: integer 0..1000000
  restarts?: boolean
  traitors?: integer 0..1000000
call algorithm.hunt.variant.options[string]:
  "[]": string | number | boolean | null | <call algorithm.hunt.variant.options[string]> | <call algorithm.hunt.variant.options[string][]>
call algorithm.hunt.variant.options[string][]:
  "[string]": string | number | boolean | null | <call algorithm.hunt.variant.options[string]> | <call algorithm.hunt.variant.options[string][]>
  "[key]": string
call algorithm.minimise:
  code: string 1..100 | <call cluster.new.source>
  variant?: <call algorithm.minimise.variant>
  seed: integer 0..
call algorithm.minimise.variant:
  links?: '"fifo" | "unordered" | "lossy"'
  disk?: boolean
  options?: <call algorithm.minimise.variant.options[string][]>
  nodes?: integer 1..1000 | <call algorithm.describe.variant.nodes>
  maxDelay?: number 1.. | null
  crashes?: integer 0..1000000
  restarts?: boolean
  traitors?: integer 0..1000000
call algorithm.minimise.variant.options[string]:
  "[]": string | number | boolean | null | <call algorithm.minimise.variant.options[string]> | <call algorithm.minimise.variant.options[string][]>
call algorithm.minimise.variant.options[string][]:
  "[string]": string | number | boolean | null | <call algorithm.minimise.variant.options[string]> | <call algorithm.minimise.variant.options[string][]>
  "[key]": string
call algorithm.explore:
  code: string 1..100 | <call cluster.new.source>
  variant?: <call algorithm.explore.variant>
  bounds: <call algorithm.explore.bounds>
call algorithm.explore.variant:
  links?: '"fifo" | "unordered" | "lossy"'
  disk?: boolean
  options?: <call algorithm.explore.variant.options[string][]>
  nodes?: integer 1..1000 | <call algorithm.describe.variant.nodes>
  maxDelay?: number 1.. | null
  crashes?: integer 0..1000000
  restarts?: boolean
  traitors?: integer 0..1000000
call algorithm.explore.variant.options[string]:
  "[]": string | number | boolean | null | <call algorithm.explore.variant.options[string]> | <call algorithm.explore.variant.options[string][]>
call algorithm.explore.variant.options[string][]:
  "[string]": string | number | boolean | null | <call algorithm.explore.variant.options[string]> | <call algorithm.explore.variant.options[string][]>
  "[key]": string
call algorithm.explore.bounds:
  actions?: integer 0..
  timeouts?: integer 0..
  crashes?: integer 0..
  waiting?: integer 1..
  depth?: integer 0..
call algorithm.step:
  code: string 1..100 | <call cluster.new.source>
  variant?: <call algorithm.step.variant>
  holdsAll: boolean
  exact?: <call algorithm.step.exact>
  steps: <call algorithm.step.steps>
call algorithm.step.variant:
  links?: '"fifo" | "unordered" | "lossy"'
  disk?: boolean
  options?: <call algorithm.step.variant.options[string][]>
  nodes?: integer 1..1000 | <call algorithm.describe.variant.nodes>
  maxDelay?: number 1.. | null
  crashes?: integer 0..1000000
  restarts?: boolean
  traitors?: integer 0..1000000
call algorithm.step.variant.options[string]:
  "[]": string | number | boolean | null | <call algorithm.step.variant.options[string]> | <call algorithm.step.variant.options[string][]>
call algorithm.step.variant.options[string][]:
  "[string]": string | number | boolean | null | <call algorithm.step.variant.options[string]> | <call algorithm.step.variant.options[string][]>
  "[key]": string
call algorithm.step.exact:
  seed: integer 0..
call algorithm.step.steps:
  "[]": <call algorithm.step.steps[][string][]>
  "[length]": integer 0..2000
call algorithm.step.steps[][string]:
  "[]": string | number | boolean | null | <call algorithm.step.steps[][string]> | <call algorithm.step.steps[][string][]>
call algorithm.step.steps[][string][]:
  "[string]": string | number | boolean | null | <call algorithm.step.steps[][string]> | <call algorithm.step.steps[][string][]>
  "[key]": string
call algorithm.steps:
  code: string 1..100 | <call cluster.new.source>
  variant?: <call algorithm.steps.variant>
  file: string ..255
  scenario: string ..1000000
call algorithm.steps.variant:
  links?: '"fifo" | "unordered" | "lossy"'
  disk?: boolean
  options?: <call algorithm.steps.variant.options[string][]>
  nodes?: integer 1..1000 | <call algorithm.describe.variant.nodes>
  maxDelay?: number 1.. | null
  crashes?: integer 0..1000000
  restarts?: boolean
  traitors?: integer 0..1000000
call algorithm.steps.variant.options[string]:
  "[]": string | number | boolean | null | <call algorithm.steps.variant.options[string]> | <call algorithm.steps.variant.options[string][]>
call algorithm.steps.variant.options[string][]:
  "[string]": string | number | boolean | null | <call algorithm.steps.variant.options[string]> | <call algorithm.steps.variant.options[string][]>
  "[key]": string
call algorithm.keep:
  code: string 1..100 | <call cluster.new.source>
  variant?: <call algorithm.keep.variant>
  seed: integer 0..
  scenario?: string ..4000000
call algorithm.keep.variant:
  links?: '"fifo" | "unordered" | "lossy"'
  disk?: boolean
  options?: <call algorithm.keep.variant.options[string][]>
  nodes?: integer 1..1000 | <call algorithm.describe.variant.nodes>
  maxDelay?: number 1.. | null
  crashes?: integer 0..1000000
  restarts?: boolean
  traitors?: integer 0..1000000
call algorithm.keep.variant.options[string]:
  "[]": string | number | boolean | null | <call algorithm.keep.variant.options[string]> | <call algorithm.keep.variant.options[string][]>
call algorithm.keep.variant.options[string][]:
  "[string]": string | number | boolean | null | <call algorithm.keep.variant.options[string]> | <call algorithm.keep.variant.options[string][]>
  "[key]": string
call algorithm.watch:
  path: string 1..10000
call annotations.change:
  session: string
  note?: <call annotations.change.note>
  remove?: string
  lanes?: <call annotations.change.lanes>
  folds?: <call annotations.change.folds>
  deck?: <call annotations.change.deck>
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
call annotations.change.deck:
  title?: string ..100
  remove?: <call annotations.change.deck.remove>
  put?: <call annotations.change.deck.put>
  order?: <call annotations.change.deck.remove>
call annotations.change.deck.remove:
  "[]": string 1..64
  "[length]": integer 0..200
call annotations.change.deck.put:
  "[]": <call annotations.change.deck.put[]>
  "[length]": integer 0..200
call annotations.change.deck.put[]:
  id: string 1..64
  caption: string ..200
  isQuestion?: boolean
  view: string 1..40
  at: number
  span?: <call annotations.change.deck.put[].span>
  row?: string ..200
  subject?: <call annotations.change.deck.put[].subject>
  keys?: <call annotations.change.deck.put[].keys>
  node?: string
  seenBy?: string
  events?: <call annotations.change.deck.put[].events>
  marked?: <call annotations.change.deck.put[].marked>
  clocks?: '"versions" | "events" | "off"'
  eventClock?: '"diagram" | "node"'
  clocksFrom?: number
  details?: <call system.describe.settings>
call annotations.change.deck.put[].span:
  from: number
  to: number
call annotations.change.deck.put[].subject:
  key: string
  isStrong: boolean
  request?: string
call annotations.change.deck.put[].keys:
  "[]": <call annotations.change.deck.put[].keys[]>
  "[length]": integer 0..32
call annotations.change.deck.put[].keys[]:
  key: string
  isStrong: boolean
call annotations.change.deck.put[].events:
  "[string]": integer 1..
  "[key]": string ..40
call annotations.change.deck.put[].marked:
  "[]": integer 1..
  "[length]": integer 0..500
call check.run:
  leaveByHand?: boolean
call hand.set:
  on: boolean
call hand.deliver:
  id: integer
call hand.passTime:
  ms?: integer 1..3600000
call hand.steps:
  from?: <call hand.steps.from{session}> | <call hand.steps.from{scenario}>
call hand.steps.from{session}:
  session: string 1..200
call hand.steps.from{scenario}:
  scenario: string 1..200
call hand.continue:
  from?: <call hand.steps.from{session}> | <call hand.steps.from{scenario}>
  step?: integer 0..
  allowCode?: <call cluster.new.allowCode>
call hand.answer:
  request: integer 1..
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
call scenario.open:
  name: string 1..1000
  content: string /^$|^(?:[0-9a-zA-Z+/]{4})*(?:(?:[0-9a-zA-Z+/]{2}==)|(?:[0-9a-zA-Z+/]{3}=))?$/
  path?: string 1..10000
  code?: <call scenario.open.code>
call scenario.open.code:
  "[]": <call scenario.open.code[]>
  "[length]": integer 0..100
call scenario.open.code[]:
  name: string 1..200
  content: string /^$|^(?:[0-9a-zA-Z+/]{4})*(?:(?:[0-9a-zA-Z+/]{2}==)|(?:[0-9a-zA-Z+/]{3}=))?$/
call scenario.start:
  scenario: string 1..200
  world?: '"simulated" | "real" | "recorded"'
  seed?: integer 0..
  allowCode?: <call cluster.new.allowCode>
call scenario.record:
  scenario: string 1..200
  seed: integer 0..
  allowCode?: <call cluster.new.allowCode>
call hunt.start:
  scenario: string 1..200
  from: integer 0..
  to: integer 0..
  stopAtFirst?: boolean
  allowCode?: <call cluster.new.allowCode>
call speed.start:
  nodes?: <call speed.start.nodes>
  nodes =: "[1,3,5]"
  seconds?: number 0.1..60
  seconds =: "2"
call speed.start.nodes:
  "[]": integer 1..9
  "[length]": integer 1..9
call experiment.plan:
  from: <call hand.steps.from{session}> | <call hand.steps.from{scenario}>
call experiment.start:
  from: <call hand.steps.from{session}> | <call hand.steps.from{scenario}>
  settings: <call experiment.start.settings>
call experiment.start.settings:
  "[]": string ..1000
  "[length]": integer 0..100
call experiment.run:
  column: integer 0..
call transfer.write:
  transfer: string
  file: integer 0..
  name: string
  piece: string
call transfer.import:
  transfer: string
  pattern?: string
  delimiter?: string
  reuse?: boolean
call transfer.check:
  transfer: string
  model?: string
  consistency?: string
  initial?: string
call transfer.open:
  transfer: string
  session: string
call transfer.export:
  transfer: string
  session: string
  format: '"html" | "session" | "jsonl" | "csv" | "shiviz" | "perfetto" | "chrome" | "otel" | "mermaid" | "plantuml" | "tikz" | "edn" | "knossos" | "scenario" | "pdf" | "svg" | "png"'
  widthCm?: number 7..40
  part?: <call transfer.export.part>
  episodes?: <call transfer.export.episodes>
  addedSlides?: <call transfer.export.addedSlides>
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
  load?: boolean
call transfer.export.part.events:
  "[]": integer
call transfer.export.episodes:
  ids?: <call algorithm.describe.variant.nodes>
  slides?: '"4:3" | "16:9"'
  mergeDrops?: boolean
call transfer.export.addedSlides:
  slide?: integer 1..
  wide?: boolean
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
  detail?: '"story" | "messages" | "everything"'
  clocks?: '"versions" | "events" | "off"'
  eventClock?: '"diagram" | "node"'
  row?: string
  step?: integer 0..
  keys?: '"recent" | "all" | <call transfer.export.view.keys>'
  opened?: <call transfer.export.view.opened>
  episodes?: <call transfer.export.view.episodes>
  why?: <call transfer.export.view.why>
call transfer.export.view.keys:
  "[]": <call transfer.export.view.keys[]>
call transfer.export.view.keys[]:
  key: string
  isStrong?: boolean
call transfer.export.view.opened:
  view: string
  isEnlarged: boolean
call transfer.export.view.episodes:
  "[]": <call transfer.export.view.episodes[]>
call transfer.export.view.episodes[]:
  title: string
  notes: <call partition.make.groups[]>
  row: string
  events: <call transfer.export.part.events>
  subject: <call transfer.export.view.episodes[].subject>
call transfer.export.view.episodes[].subject:
  key: string | null
  isStrong: boolean
  request: string | null
  span: <call annotations.change.deck.put[].span> | null
call transfer.export.view.why:
  question: string
  answer: string
  sentences: <call transfer.export.view.why.sentences>
  request?: integer
call transfer.export.view.why.sentences:
  "[]": <call transfer.export.view.why.sentences[]>
call transfer.export.view.why.sentences[]:
  words: string
  events: <call transfer.export.part.events>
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
  aliases?: <scenario.aliases>
  summary?: string ..100
  choices?: <scenario.choices>
  right?: string
  picture?: <scenario.picture>
  proof?: <scenario.proof>
  why?: <scenario.why>
  changes?: <scenario.changes>
  rarePaths?: boolean
  seed?: integer 0..
  seedOffset?: integer 0..1000000
  cluster: <scenario.cluster>
  network?: <scenario.network>
  byHand?: boolean | "all"
  exact?: <call algorithm.step.exact>
  search?: <scenario.search>
  assumes?: <scenario.assumes>
  load?: <scenario.load>
  storm?: <scenario.storm>
  calm?: string | number
  planned?: <scenario.planned>
  steps?: <scenario.steps>
  whatIf?: <scenario.whatIf>
  unstaged?: <scenario.unstaged>
  end?: string | number
  label?: <scenario.changes[].label>
  expect?: <scenario.expect>
scenario.aliases:
  "[]": string 1..100
  "[length]": integer 0..10
scenario.choices:
  "[]": string 1..80
  "[length]": integer 2..4
scenario.picture:
  diagram?: <scenario.picture.diagram>
  links?: <scenario.picture.links>
  logs?: <scenario.picture.logs>
  disks?: <scenario.picture.disks>
  merkle?: <scenario.picture.merkle>
  ring?: <scenario.picture.ring>
  spread?: <scenario.picture.spread>
scenario.picture.diagram:
  keys?: <scenario.picture.diagram.keys>
  lanes?: <call cluster.new.zones~2[string]>
  from?: string 1..100
  hide?: <scenario.picture.diagram.hide>
  also?: <scenario.picture.diagram.hide>
  only?: <scenario.picture.diagram.only>
  words?: <scenario.picture.diagram.words>
  say?: <scenario.picture.diagram.say>
  clients?: boolean
  roles?: boolean
  colours?: <scenario.picture.diagram.colours>
  states?: <scenario.picture.diagram.states>
  clocks?: '"none" | "lamport" | "vector"'
  table?: <scenario.picture.diagram.table{clock}> | <scenario.picture.diagram.table{question}> | <scenario.picture.diagram.table{compare}> | <scenario.picture.diagram.table{decision}>
  versions?: boolean
  cone?: string 1..100
  concurrent?: <scenario.picture.diagram.table{compare}.compare>
  next?: <scenario.picture.diagram.table{compare}.compare>
  cut?: <scenario.picture.diagram.cut>
scenario.picture.diagram.keys:
  "[]": string 1..1024
scenario.picture.diagram.hide:
  "[]": <scenario.picture.diagram.hide[]>
scenario.picture.diagram.hide[]:
  node?: string
  type?: '"local" | "send" | "receive" | "lost"'
  op?: '"put" | "get" | "delete" | "internal" | "membership" | "consensus" | "lab"'
  name?: string
  peer?: string
  key?: string 1..1024
  text?: string
  about?: string
  status?: '"alive" | "suspect" | "dead" | "left"'
  detail?: <scenario.picture.diagram.hide[].detail>
  nth?: integer 1..
scenario.picture.diagram.hide[].detail:
  "[string]": string | number | boolean
  "[key]": string
scenario.picture.diagram.only:
  "[]": string 1..100
scenario.picture.diagram.words:
  "[string]": string ..60
  "[key]": string
scenario.picture.diagram.say:
  "[string]": string ..60 | <scenario.picture.diagram.say[string]>
  "[key]": string 1..100
scenario.picture.diagram.say[string]:
  text?: string ..60
  note?: string ..60
  tone?: '"good" | "bad"'
  on?: '"mark" | "message"'
scenario.picture.diagram.colours:
  "[string]": '"green" | "orange" | "blue" | "purple" | "teal" | "yellow" | "red" | "grey"'
  "[key]": string
scenario.picture.diagram.states:
  "[]": string 1..30 | <scenario.picture.diagram.states[]{field}>
  "[length]": integer 0..8
scenario.picture.diagram.states[]{field}:
  field: string 1..30
  as?: string 1..30
  at?: <call cluster.new.zones~2[string]>
scenario.picture.diagram.table{clock}:
  clock: string 1..100
scenario.picture.diagram.table{question}:
  question: string 1..100
scenario.picture.diagram.table{compare}:
  compare: <scenario.picture.diagram.table{compare}.compare>
scenario.picture.diagram.table{compare}.compare:
  "[0]": string 1..100
  "[1]": string 1..100
  "[length]": integer 2..2
scenario.picture.diagram.table{decision}:
  decision: string 1..100
  rows?: <scenario.picture.diagram.table{decision}.rows>
scenario.picture.diagram.table{decision}.rows:
  "[]": string 1..30
scenario.picture.diagram.cut:
  "[]": string 1..100
  "[length]": integer 2..
scenario.picture.links:
  places?: <scenario.picture.links.places>
  votes?: boolean
  say?: <scenario.picture.diagram.say>
scenario.picture.links.places:
  "[string]": <scenario.picture.links.places[string]>
  "[key]": string
scenario.picture.links.places[string]:
  "[0]": number
  "[1]": number
  "[length]": integer 2..2
scenario.picture.logs:
  keys?: <scenario.picture.diagram.keys>
  indexes?: <scenario.picture.logs.indexes>
  terms?: boolean
  votes?: boolean
  say?: <scenario.picture.diagram.say>
scenario.picture.logs.indexes:
  "[]": integer 1..
  "[length]": integer 1..8
scenario.picture.disks:
  key?: string 1..1024
  memory?: boolean
  say?: <scenario.picture.disks.say>
scenario.picture.disks.say:
  "[string]": <scenario.picture.disks.say[string]>
  "[key]": string 1..100
scenario.picture.disks.say[string]:
  text?: string ..60
  note?: string ..60
  tone?: '"good" | "bad"'
scenario.picture.merkle:
  nth?: integer 1..
scenario.picture.ring:
  bars?: '"moved" | "shares" | "none"'
  placing?: '"ring" | "modulo"'
scenario.picture.spread:
  about?: string
  rounds?: integer 1..30
  repeats?: boolean
scenario.proof:
  look: <scenario.proof.look>
  until?: string 1..100
  picture?: <scenario.picture>
  asked?: <call algorithm.describe.variant.nodes>
scenario.proof.look:
  "[]": string 1..100
  "[length]": integer 1..
scenario.why:
  "[]": <scenario.why[]>
  "[length]": integer 0..10
scenario.why[]:
  look?: <scenario.picture.diagram.only>
  until?: string 1..100
  picture?: <scenario.picture>
  caption: string 1..170
scenario.changes:
  "[]": <scenario.changes[]>
  "[length]": integer 0..4
scenario.changes[]:
  what: string 1..100
  instead: string 1..100
  set: <scenario.changes[].set>
  answer: string 1..170
  label?: <scenario.changes[].label>
  before?: <scenario.changes[].before>
  proof: <scenario.changes[].proof>
  expect: <scenario.changes[].expect>
scenario.changes[].set:
  "[string]": string | number | boolean | null | <scenario.changes[].set[string]> | <scenario.changes[].set[string][]>
  "[key]": string 1..
scenario.changes[].set[string]:
  "[]": string | number | boolean | null | <scenario.changes[].set[string]> | <scenario.changes[].set[string][]>
scenario.changes[].set[string][]:
  "[string]": string | number | boolean | null | <scenario.changes[].set[string]> | <scenario.changes[].set[string][]>
  "[key]": string
scenario.changes[].label:
  "[string]": <scenario.changes[].label[string]> | <scenario.changes[].label[string]{action}>
  "[key]": string 1..100
scenario.changes[].label[string]:
  node?: string
  type?: '"local" | "send" | "receive" | "lost"'
  op?: '"put" | "get" | "delete" | "internal" | "membership" | "consensus" | "lab"'
  name?: string
  peer?: string
  key?: string 1..1024
  text?: string
  about?: string
  status?: '"alive" | "suspect" | "dead" | "left"'
  detail?: <scenario.picture.diagram.hide[].detail>
  nth?: integer 1..
  after?: string 1..100
scenario.changes[].label[string]{action}:
  action: string
  node?: string
  nth?: integer 1..
  after?: string 1..100
scenario.changes[].before:
  look?: <scenario.picture.diagram.only>
  until?: string 1..100
  picture?: <scenario.picture>
scenario.changes[].proof:
  look: <scenario.proof.look>
  until?: string 1..100
  picture?: <scenario.picture>
scenario.changes[].expect:
  "[]": <scenario.changes[].expect[]{event}> | <scenario.changes[].expect[]{order}> | <scenario.changes[].expect[]{before}> | <scenario.changes[].expect[]{concurrent}> | <scenario.changes[].expect[]{past}> | <scenario.changes[].expect[]{operations}> | <scenario.changes[].expect[]{check}> | <scenario.changes[].expect[]{next-write}> | <scenario.changes[].expect[]{always}> | <scenario.changes[].expect[]{at-end}> | <scenario.changes[].expect[]{workload}> | <scenario.changes[].expect[]{figures}> | <scenario.changes[].expect[]{stamps}> | <scenario.changes[].expect[]{earlier-by-wall-clock}> | <scenario.changes[].expect[]{sorted-by}> | <scenario.changes[].expect[]{lamport-without-cause}> | <scenario.changes[].expect[]{delivery-violations}> | <scenario.changes[].expect[]{held}> | <scenario.changes[].expect[]{unique-ids}> | <scenario.changes[].expect[]{raft-invariants}> | <scenario.changes[].expect[]{leader}> | <scenario.changes[].expect[]{new-terms}> | <scenario.changes[].expect[]{caught-up}> | <scenario.changes[].expect[]{consistent-cuts}> | <scenario.changes[].expect[]{no-lost-writes}> | <scenario.changes[].expect[]{latest-values}> | <scenario.changes[].expect[]{explained-reads}> | <scenario.changes[].expect[]{causal-sessions}> | <scenario.changes[].expect[]{fresh-reads}> | <scenario.changes[].expect[]{lost-writes}> | <scenario.changes[].expect[]{stale-reads}> | <scenario.changes[].expect[]{exchange}> | <scenario.changes[].expect[]{converged}> | <scenario.changes[].expect[]{membership}> | <scenario.changes[].expect[]{settled}> | <scenario.changes[].expect[]{same-view}> | <scenario.changes[].expect[]{state}> | <scenario.changes[].expect[]{moved}> | <scenario.changes[].expect[]{spread}>
  "[length]": integer 1..
scenario.changes[].expect[]{event}:
  event: <scenario.changes[].expect[]{event}.event>
scenario.changes[].expect[]{event}.event:
  node?: string
  type?: '"local" | "send" | "receive" | "lost"'
  op?: '"put" | "get" | "delete" | "internal" | "membership" | "consensus" | "lab"'
  name?: string
  peer?: string
  key?: string 1..1024
  text?: string
  about?: string
  status?: '"alive" | "suspect" | "dead" | "left"'
  detail?: <scenario.picture.diagram.hide[].detail>
  nth?: integer 1..
  count?: integer 0..1000000
  at-least?: integer 0..1000000
  at-most?: integer 0..1000000
scenario.changes[].expect[]{order}:
  order: <scenario.picture.diagram.cut>
scenario.changes[].expect[]{before}:
  before: <scenario.picture.diagram.cut>
scenario.changes[].expect[]{concurrent}:
  concurrent: <scenario.picture.diagram.cut>
scenario.changes[].expect[]{past}:
  past: <scenario.changes[].expect[]{past}.past>
scenario.changes[].expect[]{past}.past:
  of: string 1..100
  is: <scenario.picture.diagram.only>
scenario.changes[].expect[]{operations}:
  operations: <scenario.changes[].expect[]{operations}.operations>
scenario.changes[].expect[]{operations}.operations:
  f?: '"put" | "get" | "delete" | "call" | "mint" | "transaction" | "reduce" | "query" | "transfer" | "voters" | "campaign" | "recover" | "cluster-snapshot" | "cas" | "add" | "read" | string 1..'
  key?: string 1..1024
  node?: string
  client?: string
  outcome?: '"ok" | "fail" | "unknown"'
  error?: string
  value?: string
  values?: <call partition.make.groups[]>
  result?: string | number | boolean | null | <scenario.changes[].expect[]{operations}.operations.result> | <scenario.changes[].expect[]{operations}.operations.result[]>
  as?: string 1..100
  share?: number 0..1
  count?: integer 0..1000000
  at-least?: integer 0..1000000
  at-most?: integer 0..1000000
scenario.changes[].expect[]{operations}.operations.result:
  "[]": string | number | boolean | null | <scenario.changes[].expect[]{operations}.operations.result> | <scenario.changes[].expect[]{operations}.operations.result[]>
scenario.changes[].expect[]{operations}.operations.result[]:
  "[string]": string | number | boolean | null | <scenario.changes[].expect[]{operations}.operations.result> | <scenario.changes[].expect[]{operations}.operations.result[]>
  "[key]": string
scenario.changes[].expect[]{check}:
  check: <scenario.changes[].expect[]{check}.check>
scenario.changes[].expect[]{check}.check:
  model: '"register" | "register-cas" | "kv" | "kv-append" | "counter" | "queue" | "set" | "list-append" | "mutex" | "session" | "causal" | "bank" | "set-full" | "g-counter" | "pn-counter" | "unique-ids" | "echo" | "broadcast" | "g-set" | "lin-kv" | "txn-list-append" | "txn-rw-register" | "kafka" | "workload"'
  is?: '"valid" | "invalid"'
  is =: '"valid"'
  only?: '"strong"'
  consistency?: <scenario.changes[].expect[]{check}.check.consistency>
scenario.changes[].expect[]{check}.check.consistency:
  "[]": '"read-uncommitted" | "read-committed" | "monotonic-atomic-view" | "read-atomic" | "repeatable-read" | "snapshot-isolation" | "strong-session-snapshot-isolation" | "strong-snapshot-isolation" | "serializable" | "strong-session-serializable" | "strong-serializable" | "strict-serializable"'
  "[length]": integer 1..
scenario.changes[].expect[]{next-write}:
  next-write: <scenario.changes[].expect[]{next-write}.next-write>
scenario.changes[].expect[]{next-write}.next-write:
  after: string 1..100
  within: string | number
scenario.changes[].expect[]{always}:
  always: string 1..200 | <scenario.changes[].expect[]{always}.always{name}>
scenario.changes[].expect[]{always}.always{name}:
  name: string 1..200
  is?: boolean
  is =: "true"
scenario.changes[].expect[]{at-end}:
  at-end: string 1..200 | <scenario.changes[].expect[]{always}.always{name}>
scenario.changes[].expect[]{workload}:
  workload: <scenario.changes[].expect[]{workload}.workload>
scenario.changes[].expect[]{workload}.workload:
  availability?: '"total" | number 0..1'
  consistency?: <scenario.changes[].expect[]{check}.check.consistency>
  maelstromRules?: boolean
scenario.changes[].expect[]{figures}:
  figures: <scenario.changes[].expect[]{figures}.figures>
scenario.changes[].expect[]{figures}.figures:
  msgsPerOp?: number 0..
  stableMedian?: string | number
  stableLatency?: string | number
scenario.changes[].expect[]{stamps}:
  stamps: <scenario.changes[].expect[]{stamps}.stamps>
scenario.changes[].expect[]{stamps}.stamps:
  "[string]": <scenario.changes[].expect[]{stamps}.stamps[string]>
  "[key]": string 1..100
scenario.changes[].expect[]{stamps}.stamps[string]:
  "[]": integer 0..1000000
scenario.changes[].expect[]{earlier-by-wall-clock}:
  earlier-by-wall-clock: <scenario.picture.diagram.table{compare}.compare>
scenario.changes[].expect[]{sorted-by}:
  sorted-by: <scenario.changes[].expect[]{sorted-by}.sorted-by>
scenario.changes[].expect[]{sorted-by}.sorted-by:
  clock: '"wall" | "lamport" | "vector"'
  reversals: <scenario.changes[].expect[]{sorted-by}.sorted-by.reversals>
scenario.changes[].expect[]{sorted-by}.sorted-by.reversals:
  count?: integer 0..1000000
  at-least?: integer 0..1000000
  at-most?: integer 0..1000000
scenario.changes[].expect[]{lamport-without-cause}:
  lamport-without-cause: <scenario.changes[].expect[]{sorted-by}.sorted-by.reversals>
scenario.changes[].expect[]{delivery-violations}:
  delivery-violations: <scenario.changes[].expect[]{delivery-violations}.delivery-violations>
scenario.changes[].expect[]{delivery-violations}.delivery-violations:
  of: '"fifo" | "causal" | "total"'
  order?: '"unordered" | "fifo" | "causal" | "total"'
  count?: integer 0..1000000
  at-least?: integer 0..1000000
  at-most?: integer 0..1000000
scenario.changes[].expect[]{held}:
  held: <scenario.changes[].expect[]{held}.held>
scenario.changes[].expect[]{held}.held:
  node?: string
  count?: integer 0..1000000
  at-least?: integer 0..1000000
  at-most?: integer 0..1000000
scenario.changes[].expect[]{unique-ids}:
  unique-ids: boolean
scenario.changes[].expect[]{raft-invariants}:
  raft-invariants: '"hold" | "broken"'
scenario.changes[].expect[]{leader}:
  leader: <scenario.changes[].expect[]{leader}.leader>
scenario.changes[].expect[]{leader}.leader:
  is: string | <call cluster.new.zones~2[string]>
  group?: integer 0..15
scenario.changes[].expect[]{new-terms}:
  new-terms: <scenario.changes[].expect[]{new-terms}.new-terms>
scenario.changes[].expect[]{new-terms}.new-terms:
  after: string 1..100
  group?: integer 0..15
  count?: integer 0..1000000
  at-least?: integer 0..1000000
  at-most?: integer 0..1000000
scenario.changes[].expect[]{caught-up}:
  caught-up: "true"
scenario.changes[].expect[]{consistent-cuts}:
  consistent-cuts: "true"
scenario.changes[].expect[]{no-lost-writes}:
  no-lost-writes: "true"
scenario.changes[].expect[]{latest-values}:
  latest-values: "true"
scenario.changes[].expect[]{explained-reads}:
  explained-reads: true | "unless-lost"
scenario.changes[].expect[]{causal-sessions}:
  causal-sessions: "true"
scenario.changes[].expect[]{fresh-reads}:
  fresh-reads: "true"
scenario.changes[].expect[]{lost-writes}:
  lost-writes: <scenario.changes[].expect[]{lost-writes}.lost-writes>
scenario.changes[].expect[]{lost-writes}.lost-writes:
  key?: string 1..1024
  count?: integer 0..1000000
  at-least?: integer 0..1000000
  at-most?: integer 0..1000000
scenario.changes[].expect[]{stale-reads}:
  stale-reads: <scenario.changes[].expect[]{lost-writes}.lost-writes>
scenario.changes[].expect[]{exchange}:
  exchange: <scenario.changes[].expect[]{exchange}.exchange>
scenario.changes[].expect[]{exchange}.exchange:
  node?: string
  with?: string
  nth?: integer 1..
  nth =: "1"
  outcome?: '"equal" | "repaired" | "given up"'
  keys?: <scenario.changes[].expect[]{sorted-by}.sorted-by.reversals>
  hashes?: <scenario.changes[].expect[]{sorted-by}.sorted-by.reversals>
scenario.changes[].expect[]{converged}:
  converged: "true"
scenario.changes[].expect[]{membership}:
  membership: '"accurate" | "complete" | "both"'
scenario.changes[].expect[]{settled}:
  settled: "true"
scenario.changes[].expect[]{same-view}:
  same-view: <scenario.changes[].expect[]{same-view}.same-view>
scenario.changes[].expect[]{same-view}.same-view:
  node: string
  about: string
  statuses: <call algorithm.describe.variant.nodes>
  after: <scenario.picture.diagram.cut>
scenario.changes[].expect[]{state}:
  state: <scenario.changes[].expect[]{state}.state>
scenario.changes[].expect[]{state}.state:
  node: string
  key: string 1..1024
  values: <call partition.make.groups[]>
scenario.changes[].expect[]{moved}:
  moved: <scenario.changes[].expect[]{moved}.moved>
scenario.changes[].expect[]{moved}.moved:
  from: string 1..100
  to: string 1..100
  keys: integer 0..1000000
  ring: <scenario.changes[].expect[]{moved}.moved.ring>
  modulo: <scenario.changes[].expect[]{moved}.moved.ring>
  gained-only-by?: string
scenario.changes[].expect[]{moved}.moved.ring:
  "[0]": number 0..1
  "[1]": number 0..1
  "[length]": integer 2..2
scenario.changes[].expect[]{spread}:
  spread: <scenario.changes[].expect[]{spread}.spread>
scenario.changes[].expect[]{spread}.spread:
  about: string
  status: '"alive" | "suspect" | "dead" | "left"'
  rounds: number 1e-9..
  s-curve?: boolean
  s-curve =: "false"
  after?: string 1..100
scenario.cluster:
  kind?: string 1..
  settings?: <scenario.cluster.settings[string][]>
  nodes?: integer 1..1000 | <call cluster.new.zones~2[string]>
  preset?: '"lab" | "lan" | "classroom"'
  preset =: '"lab"'
  n?: integer 1..
  r?: integer 1..
  w?: integer 1..
  virtualNodes?: integer 1..1000
  virtualNodes =: "150"
  zones?: <call cluster.new.zones> | <call cluster.new.zones~2>
  zoneAware?: boolean
  zoneLatency?: string | number
  gossip?: boolean
  gossip =: "true"
  membership?: <scenario.cluster.membership>
  requestTimeout?: string | number
  capacity?: <call capacity.set.capacity{rate}>
  traceClients?: boolean
  replication?: <scenario.cluster.replication>
  modules?: <scenario.cluster.modules>
  clocks?: '"durable" | "memory"'
  clocks =: '"durable"'
  storage?: <scenario.cluster.storage>
scenario.cluster.settings[string]:
  "[]": string | number | boolean | null | <scenario.cluster.settings[string]> | <scenario.cluster.settings[string][]>
scenario.cluster.settings[string][]:
  "[string]": string | number | boolean | null | <scenario.cluster.settings[string]> | <scenario.cluster.settings[string][]>
  "[key]": string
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
scenario.cluster.replication:
  sloppy?: boolean
  hints?: boolean
  hintLifetime?: string | number
  hintsPerSecond?: number 0.1..1000000
  readRepair?: '"off" | "background" | "blocking"'
  antiEntropyInterval?: string | number
  conflicts?: '"siblings" | "last-write-wins" | "server-vectors" | "counter" | "set" | "map" | "max" | "text" | string /^custom:[a-z][a-z0-9-]{0,62}$/ | <scenario.cluster.replication.conflicts>'
  tombstones?: boolean
  tombstoneLifetime?: string | number
  autoCleanup?: boolean
  consistency?: '"eventual" | "strong" | <scenario.cluster.replication.consistency>'
  raft?: <scenario.cluster.replication.raft>
scenario.cluster.replication.conflicts:
  "[string]": '"siblings" | "last-write-wins" | "server-vectors" | "counter" | "set" | "map" | "max" | "text" | string /^custom:[a-z][a-z0-9-]{0,62}$/'
  "[key]": string ..1024
scenario.cluster.replication.consistency:
  "[string]": '"eventual" | "strong"'
  "[key]": string ..1024
scenario.cluster.replication.raft:
  voters?: integer 1..9
  splits?: <scenario.cluster.replication.raft.splits>
  timers?: '"fast" | "default" | "classroom"'
  electionTimeout?: string | number
  reads?: '"index" | "lease" | "local"'
  elections?: '"timer" | "manual"'
  preVote?: boolean
  checkQuorum?: boolean
  batch?: integer 1..10000
  keptEntries?: integer 1..1000000
scenario.cluster.replication.raft.splits:
  "[]": string 1..1024
  "[length]": integer 0..15
scenario.cluster.modules:
  "[]": string /\.[cm]?[jt]s$/
scenario.cluster.storage:
  log?: '"sqlite" | "file" | "memory"'
  snapshots?: '"sqlite" | "file" | "memory"'
  sync?: '"commit" | "group" | "off"'
  recovery?: '"rebuild" | "strict" | "truncate" | "salvage"'
  logDir?: string 1..4096
  segmentSize?: string
  logRetention?: string
  clockWrappers?: <call cluster.new.storage.clockWrappers>
  clocks?: '"sqlite" | "file" | string /\.[cm]?[jt]s$/'
scenario.network:
  latency?: string | number | <scenario.network.latency{min}> | <scenario.network.latency{mean}> | null
  loss?: number 0..1
  duplicate?: number 0..1
  reorder?: number 0..1
  blocked?: boolean
  bandwidth?: number | string | null
scenario.network.latency{min}:
  min: string | number
  max: string | number
scenario.network.latency{mean}:
  mean: string | number
scenario.search:
  maxDelay: number 1.. | null
scenario.assumes:
  maxDelay: number 1..
scenario.load:
  clients?: integer 1..1000
  clients =: "3"
  rate?: number 0..100000
  rate =: "20"
  for: string | number
  minOperations?: integer 1..100000
  workload?: '"echo" | "unique-ids" | "broadcast" | "g-set" | "g-counter" | "pn-counter" | "lin-kv" | "txn-list-append" | "txn-rw-register" | "kafka" | string /\.[cm]?[jt]s$/'
  replay?: <scenario.load.replay>
  keys?: integer 1..100000
  keys =: "3"
  prefixes?: <scenario.load.prefixes>
  prefixes =: '["k"]'
  mix?: <scenario.load.mix>
  mix =: "{}"
  stick?: boolean
  stick =: "false"
  actions?: <scenario.load.actions>
  client?: <scenario.load.client>
  contexts?: number 0..1
  contexts =: "0"
  retries?: number 0..1
  retries =: "0"
  n?: integer 1..
  r?: integer 1.. | "any"
  w?: integer 1.. | "any"
  sloppy?: boolean | "any"
  consistency?: '"eventual" | "causal" | "strong" | "any"'
scenario.load.replay:
  "[]": <scenario.load.replay[]>
  "[length]": integer 0..1000
scenario.load.replay[]:
  id: integer 1..
  at: string | number
  client: integer 1..
  f: string 1..
  key?: string | number
  value?: string | number | boolean | null | <scenario.load.replay[].value> | <scenario.load.replay[].value[]>
  draws?: <call transfer.export.part.events>
  uses?: <scenario.load.replay[].uses>
  picks?: <scenario.load.replay[].picks>
  after?: <scenario.load.replay[].uses>
scenario.load.replay[].value:
  "[]": string | number | boolean | null | <scenario.load.replay[].value> | <scenario.load.replay[].value[]>
scenario.load.replay[].value[]:
  "[string]": string | number | boolean | null | <scenario.load.replay[].value> | <scenario.load.replay[].value[]>
  "[key]": string
scenario.load.replay[].uses:
  "[]": integer 1..
scenario.load.replay[].picks:
  "[]": integer 0..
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
  add?: number 0..
  read?: number 0..
scenario.load.actions:
  "[string]": <scenario.load.actions[string]>
  "[key]": string 1..200
scenario.load.actions[string]:
  times?: integer 0..1000000
  times =: "10"
  nodes?: <call cluster.new.zones~2[string]>
  values?: <scenario.load.actions[string].values> | "unique"
scenario.load.actions[string].values:
  "[]": string | number | boolean | null | <scenario.load.actions[string].values[]> | <scenario.load.actions[string].values[][]>
  "[length]": integer 1..
scenario.load.actions[string].values[]:
  "[]": string | number | boolean | null | <scenario.load.actions[string].values[]> | <scenario.load.actions[string].values[][]>
scenario.load.actions[string].values[][]:
  "[string]": string | number | boolean | null | <scenario.load.actions[string].values[]> | <scenario.load.actions[string].values[][]>
  "[key]": string
scenario.load.client:
  timeout?: string | number
  retries?: integer 0..10
  retries =: "0"
  backoff?: string | number
  retryOn?: '"other-node" | "same-node"'
  retryOn =: '"other-node"'
  budget?: integer 14..1000000
  deadline?: string | number
  idempotent?: boolean
  keys?: '"uniform" | "zipfian"'
  keys =: '"uniform"'
scenario.storm:
  for: string | number
  faults: <scenario.storm.faults>
  every?: string | number
  longest?: string | number
  kinds?: integer 1..
  crashes?: integer 1..
  restarts?: boolean
  traitors?: integer 0..1000000
scenario.storm.faults:
  "[]": '"kill" | "pause" | "stop" | "stop-all" | "stop-several" | "lose-clock" | "wipe" | "partition" | "isolate" | "one-way" | "flap" | "loss" | "duplicate" | "reorder" | "delay" | "slow-link" | "clog" | "reset" | "lose-answers" | "clock" | "slow-disk" | "tear" | "disk-error" | "crash" | "join" | "leave" | "slow-leave" | "lose-disk" | "lose-owners" | "replace" | "lose-node" | "settings" | "rot" | "kill-leader" | "pause-leader" | "isolate-leader" | "transfer" | "voters" | "campaign" | "recover"'
  "[length]": integer 1..
scenario.planned:
  faults?: <scenario.planned.faults>
  operations?: <scenario.planned.operations>
  client?: <scenario.planned.client>
  loads?: <scenario.planned.loads>
  until?: string | number
  restarts?: boolean
  awaitLoss?: string | number
scenario.planned.faults:
  "[]": <scenario.planned.faults[]>
scenario.planned.faults[]:
  at: string | number
  do: <scenario.planned.faults[].do{put}> | <scenario.planned.faults[].do{get}> | <scenario.planned.faults[].do{delete}> | <scenario.planned.faults[].do{call}> | <scenario.planned.faults[].do{fill}> | <scenario.planned.faults[].do{get-all}> | <scenario.planned.faults[].do{flap}> | <scenario.planned.faults[].do{snapshot}> | <scenario.planned.faults[].do{act}> | <scenario.planned.faults[].do{crash}> | <scenario.planned.faults[].do{betray}> | <scenario.planned.faults[].do{local}> | <scenario.planned.faults[].do{tell}> | <scenario.planned.faults[].do{broadcast}> | <scenario.planned.faults[].do{mint}> | <scenario.planned.faults[].do{transaction}> | <scenario.planned.faults[].do{append}> | <scenario.planned.faults[].do{reduce}> | <scenario.planned.faults[].do{query}> | <scenario.planned.faults[].do{transfer}> | <scenario.planned.faults[].do{voters}> | <scenario.planned.faults[].do{campaign}> | <scenario.planned.faults[].do{recover}> | <scenario.planned.faults[].do{cluster-snapshot}> | <scenario.planned.faults[].do{kill-leader}> | <scenario.planned.faults[].do{pause-leader}> | <scenario.planned.faults[].do{isolate-leader}> | <scenario.planned.faults[].do{kill}> | <scenario.planned.faults[].do{pause}> | <scenario.planned.faults[].do{resume}> | <scenario.planned.faults[].do{stop}> | <scenario.planned.faults[].do{restart}> | <scenario.planned.faults[].do{add}> | <scenario.planned.faults[].do{remove}> | <scenario.planned.faults[].do{wipe}> | <scenario.planned.faults[].do{old-disk}> | <scenario.planned.faults[].do{partition}> | <scenario.planned.faults[].do{isolate}> | <scenario.planned.faults[].do{cut}> | <scenario.planned.faults[].do{heal}> | <scenario.planned.faults[].do{link}> | <scenario.planned.faults[].do{clog}> | <scenario.planned.faults[].do{rule}> | <scenario.planned.faults[].do{end-rule}> | <scenario.planned.faults[].do{reset}> | <scenario.planned.faults[].do{lose-answers}> | <scenario.planned.faults[].do{clock}> | <scenario.planned.faults[].do{disk}> | <scenario.planned.faults[].do{kill-zone}> | <scenario.planned.faults[].do{pause-zone}> | <scenario.planned.faults[].do{resume-zone}> | <scenario.planned.faults[].do{restart-zone}> | <scenario.planned.faults[].do{isolate-zone}> | <scenario.planned.faults[].do{note}> | <scenario.planned.faults[].do{pace}> | <scenario.planned.faults[].do{all}> | <scenario.planned.faults[].do{deliver}> | <scenario.planned.faults[].do{drop}> | <scenario.planned.faults[].do{duplicate}> | <scenario.planned.faults[].do{deliver-all}> | <scenario.planned.faults[].do{pass-time}> | <scenario.planned.faults[].do{all}~2> | <scenario.planned.faults[].do{fire}> | <scenario.planned.faults[].do{compare}> | <scenario.planned.faults[].do{settings}> | <scenario.planned.faults[].do{zone-latency}> | <scenario.planned.faults[].do{capacity}>
  awaitLoss?: string | number
scenario.planned.faults[].do{put}:
  put: <scenario.planned.faults[].do{put}.put>
scenario.planned.faults[].do{put}.put:
  node: string
  key: string 1..1024
  client?: string
  as?: string 1..100
  context?: string
  orBlind?: boolean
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
  orBlind?: boolean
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
  orBlind?: boolean
  n?: integer 1..
  r?: integer 1..
  w?: integer 1..
  sloppy?: boolean
  consistency?: '"eventual" | "causal" | "strong"'
  if?: <call data.put.if{value}> | <call data.put.if{version}> | <scenario.planned.faults[].do{put}.put.if{read}>
  token?: string /^[\x21-\x7e]{1,100}$/
scenario.planned.faults[].do{call}:
  call: <scenario.planned.faults[].do{call}.call>
scenario.planned.faults[].do{call}.call:
  node: string
  client?: string
  as?: string 1..100
  request: <scenario.planned.faults[].do{call}.call.request>
scenario.planned.faults[].do{call}.call.request:
  kind: string 1..
  "[string]": string | number | boolean | null | <scenario.planned.faults[].do{call}.call.request[string]> | <scenario.planned.faults[].do{call}.call.request[string][]>
scenario.planned.faults[].do{call}.call.request[string]:
  "[]": string | number | boolean | null | <scenario.planned.faults[].do{call}.call.request[string]> | <scenario.planned.faults[].do{call}.call.request[string][]>
scenario.planned.faults[].do{call}.call.request[string][]:
  "[string]": string | number | boolean | null | <scenario.planned.faults[].do{call}.call.request[string]> | <scenario.planned.faults[].do{call}.call.request[string][]>
  "[key]": string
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
scenario.planned.faults[].do{flap}:
  flap: <scenario.planned.faults[].do{flap}.flap>
scenario.planned.faults[].do{flap}.flap:
  from: string
  to: string
  up: string | number
  down: string | number
scenario.planned.faults[].do{snapshot}:
  snapshot: string 1..100
scenario.planned.faults[].do{act}:
  act: <scenario.planned.faults[].do{act}.act>
scenario.planned.faults[].do{act}.act:
  node: string
  client?: string
  as?: string 1..100
  action: string 1..200
  value?: string | number | boolean | null | <scenario.planned.faults[].do{act}.act.value> | <scenario.planned.faults[].do{act}.act.value[]>
scenario.planned.faults[].do{act}.act.value:
  "[]": string | number | boolean | null | <scenario.planned.faults[].do{act}.act.value> | <scenario.planned.faults[].do{act}.act.value[]>
scenario.planned.faults[].do{act}.act.value[]:
  "[string]": string | number | boolean | null | <scenario.planned.faults[].do{act}.act.value> | <scenario.planned.faults[].do{act}.act.value[]>
  "[key]": string
scenario.planned.faults[].do{crash}:
  crash: <scenario.planned.faults[].do{crash}.crash>
scenario.planned.faults[].do{crash}.crash:
  node: string
  sends: integer 0..1000000
scenario.planned.faults[].do{betray}:
  betray: string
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
  value?: string /^\S+$/
scenario.planned.faults[].do{append}.append.keys:
  "[]": string 1..1024
  "[length]": integer 1..64
scenario.planned.faults[].do{reduce}:
  reduce: <scenario.planned.faults[].do{reduce}.reduce>
scenario.planned.faults[].do{reduce}.reduce:
  node: string
  client?: string
  as?: string 1..100
  name: string /^[\w-]+\.[\w-]+$/
  args?: <scenario.planned.faults[].do{reduce}.reduce.args[string][]>
  consistency?: '"eventual" | "strong"'
  token?: string /^[\x21-\x7e]{1,100}$/
scenario.planned.faults[].do{reduce}.reduce.args[string]:
  "[]": string | number | boolean | null | <scenario.planned.faults[].do{reduce}.reduce.args[string]> | <scenario.planned.faults[].do{reduce}.reduce.args[string][]>
scenario.planned.faults[].do{reduce}.reduce.args[string][]:
  "[string]": string | number | boolean | null | <scenario.planned.faults[].do{reduce}.reduce.args[string]> | <scenario.planned.faults[].do{reduce}.reduce.args[string][]>
  "[key]": string
scenario.planned.faults[].do{query}:
  query: <scenario.planned.faults[].do{query}.query>
scenario.planned.faults[].do{query}.query:
  node: string
  client?: string
  as?: string 1..100
  name: string /^[\w-]+\.[\w-]+$/
  args?: <scenario.planned.faults[].do{query}.query.args[string][]>
  consistency?: '"eventual" | "strong"'
scenario.planned.faults[].do{query}.query.args[string]:
  "[]": string | number | boolean | null | <scenario.planned.faults[].do{query}.query.args[string]> | <scenario.planned.faults[].do{query}.query.args[string][]>
scenario.planned.faults[].do{query}.query.args[string][]:
  "[string]": string | number | boolean | null | <scenario.planned.faults[].do{query}.query.args[string]> | <scenario.planned.faults[].do{query}.query.args[string][]>
  "[key]": string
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
  "[]": <call cluster.new.zones~2[string]>
  "[length]": integer 2..
scenario.planned.faults[].do{isolate}:
  isolate: string
scenario.planned.faults[].do{cut}:
  cut: <call links.set.links[]>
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
  bandwidth?: number | string | null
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
scenario.planned.faults[].do{reset}:
  reset: <call link.reset>
scenario.planned.faults[].do{lose-answers}:
  lose-answers: <call answers.lose>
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
  untilDown?: boolean
  fail?: <scenario.planned.faults[].do{disk}.disk.fail>
  tear?: boolean
  rot?: integer 0..1000000
scenario.planned.faults[].do{disk}.disk.fail:
  operation: '"write" | "sync" | "rename"'
  nth?: integer 1..
  nth =: "1"
  lasts?: '"once" | "always"'
  lasts =: '"once"'
scenario.planned.faults[].do{kill-zone}:
  kill-zone: string /^[A-Za-z0-9._-]{1,63}$/
scenario.planned.faults[].do{pause-zone}:
  pause-zone: string /^[A-Za-z0-9._-]{1,63}$/
scenario.planned.faults[].do{resume-zone}:
  resume-zone: string /^[A-Za-z0-9._-]{1,63}$/
scenario.planned.faults[].do{restart-zone}:
  restart-zone: string /^[A-Za-z0-9._-]{1,63}$/
scenario.planned.faults[].do{isolate-zone}:
  isolate-zone: string /^[A-Za-z0-9._-]{1,63}$/
scenario.planned.faults[].do{note}:
  note: string 1..1000
scenario.planned.faults[].do{pace}:
  pace: '"real" | "slow" | "slow-network"'
scenario.planned.faults[].do{all}:
  hold: '"all"'
scenario.planned.faults[].do{deliver}:
  deliver: <scenario.planned.faults[].do{deliver}.deliver>
scenario.planned.faults[].do{deliver}.deliver:
  message: string 1..200
  from: string
  to: string
  key?: string 1..1024
  nth?: integer 1..
scenario.planned.faults[].do{drop}:
  drop: <scenario.planned.faults[].do{deliver}.deliver>
scenario.planned.faults[].do{duplicate}:
  duplicate: <scenario.planned.faults[].do{deliver}.deliver>
scenario.planned.faults[].do{deliver-all}:
  deliver-all: <lightcone maelstrom serve>
scenario.planned.faults[].do{pass-time}:
  pass-time: <scenario.planned.faults[].do{pass-time}.pass-time>
scenario.planned.faults[].do{pass-time}.pass-time:
  for: string | number
scenario.planned.faults[].do{all}~2:
  release: '"all"'
scenario.planned.faults[].do{fire}:
  fire: <scenario.planned.faults[].do{fire}.fire>
scenario.planned.faults[].do{fire}.fire:
  node: string
  timer: string 1..200
scenario.planned.faults[].do{compare}:
  compare: <scenario.planned.faults[].do{compare}.compare>
scenario.planned.faults[].do{compare}.compare:
  node: string
  with: string
scenario.planned.faults[].do{settings}:
  settings: <scenario.planned.faults[].do{settings}.settings>
scenario.planned.faults[].do{settings}.settings:
  node?: string
  n?: integer 1..
  r?: integer 1..
  w?: integer 1..
  virtualNodes?: integer 1..1000
  zoneAware?: boolean
scenario.planned.faults[].do{zone-latency}:
  zone-latency: string | number
scenario.planned.faults[].do{capacity}:
  capacity: <call capacity.set.capacity{rate}> | "off"
scenario.planned.operations:
  "[]": <scenario.planned.operations[]>
scenario.planned.operations[]:
  at: string | number
  client: string
  do: <scenario.planned.faults[].do{put}> | <scenario.planned.faults[].do{get}> | <scenario.planned.faults[].do{delete}> | <scenario.planned.faults[].do{call}> | <scenario.planned.faults[].do{fill}> | <scenario.planned.faults[].do{get-all}> | <scenario.planned.faults[].do{flap}> | <scenario.planned.faults[].do{snapshot}> | <scenario.planned.faults[].do{act}> | <scenario.planned.faults[].do{crash}> | <scenario.planned.faults[].do{betray}> | <scenario.planned.faults[].do{local}> | <scenario.planned.faults[].do{tell}> | <scenario.planned.faults[].do{broadcast}> | <scenario.planned.faults[].do{mint}> | <scenario.planned.faults[].do{transaction}> | <scenario.planned.faults[].do{append}> | <scenario.planned.faults[].do{reduce}> | <scenario.planned.faults[].do{query}> | <scenario.planned.faults[].do{transfer}> | <scenario.planned.faults[].do{voters}> | <scenario.planned.faults[].do{campaign}> | <scenario.planned.faults[].do{recover}> | <scenario.planned.faults[].do{cluster-snapshot}> | <scenario.planned.faults[].do{kill-leader}> | <scenario.planned.faults[].do{pause-leader}> | <scenario.planned.faults[].do{isolate-leader}> | <scenario.planned.faults[].do{kill}> | <scenario.planned.faults[].do{pause}> | <scenario.planned.faults[].do{resume}> | <scenario.planned.faults[].do{stop}> | <scenario.planned.faults[].do{restart}> | <scenario.planned.faults[].do{add}> | <scenario.planned.faults[].do{remove}> | <scenario.planned.faults[].do{wipe}> | <scenario.planned.faults[].do{old-disk}> | <scenario.planned.faults[].do{partition}> | <scenario.planned.faults[].do{isolate}> | <scenario.planned.faults[].do{cut}> | <scenario.planned.faults[].do{heal}> | <scenario.planned.faults[].do{link}> | <scenario.planned.faults[].do{clog}> | <scenario.planned.faults[].do{rule}> | <scenario.planned.faults[].do{end-rule}> | <scenario.planned.faults[].do{reset}> | <scenario.planned.faults[].do{lose-answers}> | <scenario.planned.faults[].do{clock}> | <scenario.planned.faults[].do{disk}> | <scenario.planned.faults[].do{kill-zone}> | <scenario.planned.faults[].do{pause-zone}> | <scenario.planned.faults[].do{resume-zone}> | <scenario.planned.faults[].do{restart-zone}> | <scenario.planned.faults[].do{isolate-zone}> | <scenario.planned.faults[].do{note}> | <scenario.planned.faults[].do{pace}> | <scenario.planned.faults[].do{all}> | <scenario.planned.faults[].do{deliver}> | <scenario.planned.faults[].do{drop}> | <scenario.planned.faults[].do{duplicate}> | <scenario.planned.faults[].do{deliver-all}> | <scenario.planned.faults[].do{pass-time}> | <scenario.planned.faults[].do{all}~2> | <scenario.planned.faults[].do{fire}> | <scenario.planned.faults[].do{compare}> | <scenario.planned.faults[].do{settings}> | <scenario.planned.faults[].do{zone-latency}> | <scenario.planned.faults[].do{capacity}>
  once?: boolean
scenario.planned.client:
  timeout?: string | number
  retries?: integer 0..10
  retries =: "0"
  backoff?: string | number
  retryOn?: '"other-node" | "same-node"'
  retryOn =: '"other-node"'
  budget?: integer 14..1000000
  deadline?: string | number
  idempotent?: boolean
scenario.planned.loads:
  "[]": <scenario.planned.loads[]>
scenario.planned.loads[]:
  at: string | number
  rate: number 0..
  to?: '"running"'
  client?: <scenario.planned.client>
scenario.steps:
  "[]": <scenario.steps[]>
  "[length]": integer 0..10000
scenario.steps[]:
  at?: string | number
  after?: string | number
  when?: <scenario.steps[].when{event}> | <scenario.steps[].when{idle}> | <scenario.steps[].when{calm}> | <scenario.steps[].when{settled}> | <scenario.steps[].when{leader}> | <scenario.changes[].expect[]{caught-up}> | <scenario.steps[].when{role}>
  within?: string | number
  do: <scenario.planned.faults[].do{put}> | <scenario.planned.faults[].do{get}> | <scenario.planned.faults[].do{delete}> | <scenario.planned.faults[].do{call}> | <scenario.planned.faults[].do{fill}> | <scenario.planned.faults[].do{get-all}> | <scenario.planned.faults[].do{flap}> | <scenario.planned.faults[].do{snapshot}> | <scenario.planned.faults[].do{act}> | <scenario.planned.faults[].do{crash}> | <scenario.planned.faults[].do{betray}> | <scenario.planned.faults[].do{local}> | <scenario.planned.faults[].do{tell}> | <scenario.planned.faults[].do{broadcast}> | <scenario.planned.faults[].do{mint}> | <scenario.planned.faults[].do{transaction}> | <scenario.planned.faults[].do{append}> | <scenario.planned.faults[].do{reduce}> | <scenario.planned.faults[].do{query}> | <scenario.planned.faults[].do{transfer}> | <scenario.planned.faults[].do{voters}> | <scenario.planned.faults[].do{campaign}> | <scenario.planned.faults[].do{recover}> | <scenario.planned.faults[].do{cluster-snapshot}> | <scenario.planned.faults[].do{kill-leader}> | <scenario.planned.faults[].do{pause-leader}> | <scenario.planned.faults[].do{isolate-leader}> | <scenario.planned.faults[].do{kill}> | <scenario.planned.faults[].do{pause}> | <scenario.planned.faults[].do{resume}> | <scenario.planned.faults[].do{stop}> | <scenario.planned.faults[].do{restart}> | <scenario.planned.faults[].do{add}> | <scenario.planned.faults[].do{remove}> | <scenario.planned.faults[].do{wipe}> | <scenario.planned.faults[].do{old-disk}> | <scenario.planned.faults[].do{partition}> | <scenario.planned.faults[].do{isolate}> | <scenario.planned.faults[].do{cut}> | <scenario.planned.faults[].do{heal}> | <scenario.planned.faults[].do{link}> | <scenario.planned.faults[].do{clog}> | <scenario.planned.faults[].do{rule}> | <scenario.planned.faults[].do{end-rule}> | <scenario.planned.faults[].do{reset}> | <scenario.planned.faults[].do{lose-answers}> | <scenario.planned.faults[].do{clock}> | <scenario.planned.faults[].do{disk}> | <scenario.planned.faults[].do{kill-zone}> | <scenario.planned.faults[].do{pause-zone}> | <scenario.planned.faults[].do{resume-zone}> | <scenario.planned.faults[].do{restart-zone}> | <scenario.planned.faults[].do{isolate-zone}> | <scenario.planned.faults[].do{note}> | <scenario.planned.faults[].do{pace}> | <scenario.planned.faults[].do{all}> | <scenario.planned.faults[].do{deliver}> | <scenario.planned.faults[].do{drop}> | <scenario.planned.faults[].do{duplicate}> | <scenario.planned.faults[].do{deliver-all}> | <scenario.planned.faults[].do{pass-time}> | <scenario.planned.faults[].do{all}~2> | <scenario.planned.faults[].do{fire}> | <scenario.planned.faults[].do{compare}> | <scenario.planned.faults[].do{settings}> | <scenario.planned.faults[].do{zone-latency}> | <scenario.planned.faults[].do{capacity}> | <scenario.steps[].do>
  repeat?: <scenario.steps[].repeat>
  background?: boolean
  show?: '"key" | "links" | "members" | "merkle" | "raft" | "ring" | "storage" | <scenario.steps[].show{panel}>'
  caption?: string 1..170
  look?: <scenario.picture.diagram.only>
  until?: string 1..100
  picture?: <scenario.picture>
  slides?: <scenario.steps[].slides>
scenario.steps[].when{event}:
  event: <scenario.picture.diagram.hide[]>
scenario.steps[].when{idle}:
  idle: "true"
scenario.steps[].when{calm}:
  calm: "true"
scenario.steps[].when{settled}:
  settled: true | <call cluster.new.zones~2[string]>
scenario.steps[].when{leader}:
  leader: true | string | <call cluster.new.zones~2[string]>
  group?: integer 0..15
scenario.steps[].when{role}:
  role: <scenario.steps[].when{role}.role>
scenario.steps[].when{role}.role:
  is: string 1..
  node?: string | <call cluster.new.zones~2[string]>
  count?: integer 0..
scenario.steps[].do:
  "[]": <scenario.planned.faults[].do{put}> | <scenario.planned.faults[].do{get}> | <scenario.planned.faults[].do{delete}> | <scenario.planned.faults[].do{call}> | <scenario.planned.faults[].do{fill}> | <scenario.planned.faults[].do{get-all}> | <scenario.planned.faults[].do{flap}> | <scenario.planned.faults[].do{snapshot}> | <scenario.planned.faults[].do{act}> | <scenario.planned.faults[].do{crash}> | <scenario.planned.faults[].do{betray}> | <scenario.planned.faults[].do{local}> | <scenario.planned.faults[].do{tell}> | <scenario.planned.faults[].do{broadcast}> | <scenario.planned.faults[].do{mint}> | <scenario.planned.faults[].do{transaction}> | <scenario.planned.faults[].do{append}> | <scenario.planned.faults[].do{reduce}> | <scenario.planned.faults[].do{query}> | <scenario.planned.faults[].do{transfer}> | <scenario.planned.faults[].do{voters}> | <scenario.planned.faults[].do{campaign}> | <scenario.planned.faults[].do{recover}> | <scenario.planned.faults[].do{cluster-snapshot}> | <scenario.planned.faults[].do{kill-leader}> | <scenario.planned.faults[].do{pause-leader}> | <scenario.planned.faults[].do{isolate-leader}> | <scenario.planned.faults[].do{kill}> | <scenario.planned.faults[].do{pause}> | <scenario.planned.faults[].do{resume}> | <scenario.planned.faults[].do{stop}> | <scenario.planned.faults[].do{restart}> | <scenario.planned.faults[].do{add}> | <scenario.planned.faults[].do{remove}> | <scenario.planned.faults[].do{wipe}> | <scenario.planned.faults[].do{old-disk}> | <scenario.planned.faults[].do{partition}> | <scenario.planned.faults[].do{isolate}> | <scenario.planned.faults[].do{cut}> | <scenario.planned.faults[].do{heal}> | <scenario.planned.faults[].do{link}> | <scenario.planned.faults[].do{clog}> | <scenario.planned.faults[].do{rule}> | <scenario.planned.faults[].do{end-rule}> | <scenario.planned.faults[].do{reset}> | <scenario.planned.faults[].do{lose-answers}> | <scenario.planned.faults[].do{clock}> | <scenario.planned.faults[].do{disk}> | <scenario.planned.faults[].do{kill-zone}> | <scenario.planned.faults[].do{pause-zone}> | <scenario.planned.faults[].do{resume-zone}> | <scenario.planned.faults[].do{restart-zone}> | <scenario.planned.faults[].do{isolate-zone}> | <scenario.planned.faults[].do{note}> | <scenario.planned.faults[].do{pace}> | <scenario.planned.faults[].do{all}> | <scenario.planned.faults[].do{deliver}> | <scenario.planned.faults[].do{drop}> | <scenario.planned.faults[].do{duplicate}> | <scenario.planned.faults[].do{deliver-all}> | <scenario.planned.faults[].do{pass-time}> | <scenario.planned.faults[].do{all}~2> | <scenario.planned.faults[].do{fire}> | <scenario.planned.faults[].do{compare}> | <scenario.planned.faults[].do{settings}> | <scenario.planned.faults[].do{zone-latency}> | <scenario.planned.faults[].do{capacity}>
  "[length]": integer 1..
scenario.steps[].repeat:
  times: integer 1..100000
  every?: string | number
  until?: '"ok"'
scenario.steps[].show{panel}:
  panel: '"key" | "links" | "members" | "merkle" | "raft" | "ring" | "storage"'
  about?: string | null
scenario.steps[].slides:
  "[]": <scenario.why[]>
  "[length]": integer 0..20
scenario.whatIf:
  "[]": <scenario.whatIf[]{drop}> | <scenario.whatIf[]{delay}> | <scenario.whatIf[]{crash}>
  "[length]": integer 0..20
scenario.whatIf[]{drop}:
  drop: <scenario.whatIf[]{drop}.drop>
scenario.whatIf[]{drop}.drop:
  message: string 1..100
  from: string
  to: string
  nth: integer 1..
scenario.whatIf[]{delay}:
  delay: <scenario.whatIf[]{delay}.delay>
scenario.whatIf[]{delay}.delay:
  message: string 1..100
  from: string
  to: string
  nth: integer 1..
  by: string | number
scenario.whatIf[]{crash}:
  crash: <scenario.whatIf[]{crash}.crash>
scenario.whatIf[]{crash}.crash:
  node: string
  at: string | number
scenario.unstaged:
  holds: <scenario.unstaged.holds>
  timersAt: string | number
scenario.unstaged.holds:
  "[string]": string | number
  "[key]": string
scenario.expect:
  "[]": <scenario.changes[].expect[]{event}> | <scenario.changes[].expect[]{order}> | <scenario.changes[].expect[]{before}> | <scenario.changes[].expect[]{concurrent}> | <scenario.changes[].expect[]{past}> | <scenario.changes[].expect[]{operations}> | <scenario.changes[].expect[]{check}> | <scenario.changes[].expect[]{next-write}> | <scenario.changes[].expect[]{always}> | <scenario.changes[].expect[]{at-end}> | <scenario.changes[].expect[]{workload}> | <scenario.changes[].expect[]{figures}> | <scenario.changes[].expect[]{stamps}> | <scenario.changes[].expect[]{earlier-by-wall-clock}> | <scenario.changes[].expect[]{sorted-by}> | <scenario.changes[].expect[]{lamport-without-cause}> | <scenario.changes[].expect[]{delivery-violations}> | <scenario.changes[].expect[]{held}> | <scenario.changes[].expect[]{unique-ids}> | <scenario.changes[].expect[]{raft-invariants}> | <scenario.changes[].expect[]{leader}> | <scenario.changes[].expect[]{new-terms}> | <scenario.changes[].expect[]{caught-up}> | <scenario.changes[].expect[]{consistent-cuts}> | <scenario.changes[].expect[]{no-lost-writes}> | <scenario.changes[].expect[]{latest-values}> | <scenario.changes[].expect[]{explained-reads}> | <scenario.changes[].expect[]{causal-sessions}> | <scenario.changes[].expect[]{fresh-reads}> | <scenario.changes[].expect[]{lost-writes}> | <scenario.changes[].expect[]{stale-reads}> | <scenario.changes[].expect[]{exchange}> | <scenario.changes[].expect[]{converged}> | <scenario.changes[].expect[]{membership}> | <scenario.changes[].expect[]{settled}> | <scenario.changes[].expect[]{same-view}> | <scenario.changes[].expect[]{state}> | <scenario.changes[].expect[]{moved}> | <scenario.changes[].expect[]{spread}>
system:
  format?: "1"
  format =: "1"
  name: string 1..100
  about?: string
  about =: '""'
  nodes: <system.nodes>
  include?: <system.include>
  settings?: <system.settings>
  settings =: "{}"
  ports?: <system.ports>
  ports =: "{}"
  lists?: <system.lists>
  lists =: "{}"
  programs?: <system.programs>
  programs =: "{}"
  setup?: <system.setup>
  files?: <system.files>
  files =: "[]"
  processes: <system.processes>
  ready?: <system.ready>
  root?: boolean
  root =: "true"
  ready-within?: string | number
  driver?: string
  operations?: <system.processes[string].after>
  operations =: "[]"
  timeout?: string | number
  leaders?: <call partition.make.groups[]>
  leaders =: "[]"
  log?: <system.log>
  log =: "{}"
system.nodes:
  "[]": string /^[A-Za-z][\w-]*$/
  "[length]": integer 1..
system.include:
  "[string]": <system.include[string]>
  "[key]": string /^[A-Za-z][\w-]*$/
system.include[string]:
  system: string
  nodes?: <system.nodes>
  settings?: <scenario.picture.diagram.hide[].detail>
  settings =: "{}"
system.settings:
  "[string]": <system.settings[string]>
  "[key]": string /^[A-Za-z][\w-]*$/
system.settings[string]:
  default: string | number | boolean
  choices?: <system.settings[string].choices>
  about?: string
  about =: '""'
system.settings[string].choices:
  "[]": string | number
system.ports:
  "[string]": <system.ports[string]>
  "[key]": string /^[A-Za-z][\w-]*$/
system.ports[string]:
  between-nodes?: '"tcp" | "udp" | "both"'
  follows?: <system.ports[string].follows>
  decode?: '"http" | "resp" | "etcd-raft" | "postgres"'
  heartbeats?: string
  setting?: string
system.ports[string].follows:
  port: string /^[A-Za-z][\w-]*$/
  by: integer 1..30000
system.lists:
  "[string]": <system.lists[string]>
  "[key]": string /^[A-Za-z][\w-]*$/
system.lists[string]:
  each: string
  join?: string
  join =: '","'
  others?: boolean
  others =: "false"
  of?: string /^[A-Za-z][\w-]*$/
  self?: string
  only?: <call partition.make.groups[]>
  except?: <call partition.make.groups[]>
  if?: <system.lists[string].if>
system.lists[string].if:
  "[string]": string | number | boolean | <system.lists[string].if[string]>
  "[key]": string
system.lists[string].if[string]:
  "[]": string | number | boolean
system.programs:
  "[string]": <system.programs[string]>
  "[key]": string
system.programs[string]:
  folders?: <call partition.make.groups[]>
  folders =: "[]"
  install?: <system.programs[string].install>
  install =: "{}"
system.programs[string].install:
  debian?: string
  macos?: string
  other?: string
system.setup:
  "[]": <system.setup[]>
system.setup[]:
  run: <system.setup[].run>
  env?: <scenario.picture.diagram.hide[].detail>
  cwd?: string
  only?: <call partition.make.groups[]>
  except?: <call partition.make.groups[]>
  if?: <system.lists[string].if>
  stdin?: string
  needs?: <call partition.make.groups[]>
  needs =: "[]"
  once?: boolean
system.setup[].run:
  "[]": string | number | boolean | <system.setup[].run[]{args}>
  "[length]": integer 1..
system.setup[].run[]{args}:
  args: <system.setup[].run[]{args}.args>
  for?: string /^[A-Za-z][\w-]*$/
  only?: <call partition.make.groups[]>
  except?: <call partition.make.groups[]>
  if?: <system.lists[string].if>
system.setup[].run[]{args}.args:
  "[]": string | number | boolean
  "[length]": integer 1..
system.files:
  "[]": <system.files[]>
system.files[]:
  path: string
  text: string
  before-setup?: boolean
  before-setup =: "false"
  only?: <call partition.make.groups[]>
  except?: <call partition.make.groups[]>
  if?: <system.lists[string].if>
system.processes:
  "[string]": <system.processes[string]>
  "[key]": string /^[A-Za-z][\w-]*$/
system.processes[string]:
  run: <system.setup[].run>
  env?: <scenario.picture.diagram.hide[].detail>
  cwd?: string
  only?: <call partition.make.groups[]>
  except?: <call partition.make.groups[]>
  if?: <system.lists[string].if>
  after?: <system.processes[string].after>
  after =: "[]"
  listens?: <system.processes[string].after>
  clients?: boolean
  restart?: boolean
  stop?: '"SIGTERM" | "SIGINT" | "SIGQUIT"'
system.processes[string].after:
  "[]": string /^[A-Za-z][\w-]*$/
system.ready:
  "[]": <system.ready[]>
system.ready[]:
  run: <system.setup[].run>
  env?: <scenario.picture.diagram.hide[].detail>
  cwd?: string
  only?: <call partition.make.groups[]>
  except?: <call partition.make.groups[]>
  if?: <system.lists[string].if>
  prints?: string
system.log:
  show?: string
Action:
  (1): generic Node
  (2): <Json> | <Json~2> | boolean | null | number | string
  (): unknown
Json:
  "[]": <Json> | <Json~2> | boolean | null | number | string
Json~2:
  "[string]": <Json> | <Json~2> | boolean | null | number | string
ActionInfo:
  name: string
  nodes: <call partition.make.groups[]> | null
  takesValue: boolean
  times: number
  values: <Json> | null
ActionInput:
  nodes?: <call partition.make.groups[]>
  times?: number
  values?: <Json>
AddedDeck:
  slides: <AddedDeck.slides>
  title: string
AddedDeck.slides:
  "[]": <AddedSlide>
AddedSlide:
  at: number
  caption: string
  clocks?: '"events" | "off" | "versions"'
  clocksFrom?: number
  details?: <AddedSlide.details>
  eventClock?: '"diagram" | "node"'
  events?: <AddedSlide.events>
  id: string
  isQuestion?: boolean
  keys?: <AddedSlide.keys>
  marked?: <AddedSlide.marked>
  node?: string
  row?: string
  seenBy?: string
  span?: <call annotations.change.deck.put[].span>
  subject?: <AddedSlide.subject>
  view: string
AddedSlide.details:
  "[string]": unknown
AddedSlide.events:
  "[string]": number
AddedSlide.keys:
  "[]": <AddedSlide.keys[]>
  "[push]": "true"
AddedSlide.keys[]:
  isStrong: boolean
  key: string
AddedSlide.marked:
  "[]": number
  "[push]": "true"
AddedSlide.subject:
  isStrong: boolean
  key: string
  request?: string
Algorithm:
  about?: string
  actions?: <Algorithm.actions>
  always?: <Algorithm.always>
  atEnd?: <Algorithm.always>
  crashes?: number
  disk?: <Algorithm.disk>
  duration?: number
  inputs?: <Algorithm.inputs>
  label?: <Algorithm.label>
  links?: '"fifo" | "lossy" | "unordered"'
  maxDelay?: null | number
  name?: string
  neighbours?: '"ring" | <Algorithm.neighbours>'
  nodes: <call partition.make.groups[]>
  on?: <lightcone maelstrom serve>
  options?: generic Options
  restarts?: boolean
  sometimes?: <Algorithm.always>
  start?: <Algorithm.start>
  state?: <Algorithm.state>
  timers?: <Algorithm.timers>
  traitor?: <Handlers>
  traitors?: number
Algorithm.actions:
  "[string]": <Algorithm.actions[string]>
Algorithm.actions[string]:
  (1): <AlgorithmNode>
  (2): <Json> | <Json~2> | boolean | null | number | string
  (): unknown
AlgorithmNode:
  after: <AlgorithmNode.after>
  all: <call partition.make.groups[]>
  cancel: <AlgorithmNode.cancel>
  disk: NoInfer<Disk>
  explain?: <AlgorithmNode.explain>
  id: string
  neighbours: <call partition.make.groups[]>
  now: <AlgorithmNode.now>
  options: <lightcone maelstrom serve>
  output: <AlgorithmNode.output>
  peers: <call partition.make.groups[]>
  random: <AlgorithmNode.now>
  send: <AlgorithmNode.send>
  state: NoInfer<State>
AlgorithmNode.after:
  (1): number
  (2): string
  (): unknown
AlgorithmNode.cancel:
  (1): string
  (): unknown
AlgorithmNode.explain:
  (1): string
  (2): string
  (): unknown
AlgorithmNode.now:
  (): number
AlgorithmNode.output:
  (1): <Json> | <Json~2> | boolean | null | number | string
  (): unknown
AlgorithmNode.send:
  (1): <call partition.make.groups[]> | string
  (2): generic Type
  (3): Messages[Type]
  (): unknown
Algorithm.always:
  "[string]": <Algorithm.always[string]>
Algorithm.always[string]:
  (1): <Algorithm.always[string](1)>
  (): boolean
Algorithm.always[string](1):
  "[]": <ObservedNode>
ObservedNode:
  disk: NoInfer<Disk>
  id: string
  outputs: <Json>
  state: NoInfer<State>
  traitor: boolean
  up: boolean
Algorithm.disk:
  (1): string
  (): generic Disk
Algorithm.inputs:
  "[string]": <ActionInput>
Algorithm.label:
  (1): <NodeState>
  (): string
NodeState:
  disk: NoInfer<Disk>
  id: string
  state: NoInfer<State>
  traitor: boolean
  up: boolean
Algorithm.neighbours:
  "[string]": <call partition.make.groups[]>
Algorithm.start:
  (1): <AlgorithmNode>
  (): unknown
Algorithm.state:
  (1): string
  (): generic State
Algorithm.timers:
  "[string]": <Algorithm.start>
Handlers:
  actions?: <Algorithm.actions>
  on?: <lightcone maelstrom serve>
  start?: <Algorithm.start>
  timers?: <Algorithm.timers>
AlgorithmInfo:
  about: string
  actions: <AlgorithmInfo.actions>
  always: <call partition.make.groups[]>
  assumptions: <AlgorithmInfo.assumptions>
  atEnd: <call partition.make.groups[]>
  duration: number
  hasDisk: boolean
  hasTraitor: boolean
  messages: <call partition.make.groups[]>
  name: string
  nodes: <call partition.make.groups[]>
  options: <Json~2>
  sometimes?: <call partition.make.groups[]>
  timers: <call partition.make.groups[]>
AlgorithmInfo.actions:
  "[]": <ActionInfo>
AlgorithmInfo.assumptions:
  crashes: number
  links: '"fifo" | "lossy" | "unordered"'
  maxDelay: null | number
  restarts: boolean
  traitors: number
AlgorithmNode~2:
  after: <AlgorithmNode.after>
  all: <call partition.make.groups[]>
  cancel: <AlgorithmNode.cancel>
  disk: generic Disk
  explain?: <AlgorithmNode.explain>
  id: string
  neighbours: <call partition.make.groups[]>
  now: <AlgorithmNode.now>
  options: <lightcone maelstrom serve>
  output: <AlgorithmNode.output>
  peers: <call partition.make.groups[]>
  random: <AlgorithmNode.now>
  send: <AlgorithmNode.send>
  state: generic State
AlgorithmResults:
  algorithm.cancel: <lightcone maelstrom serve>
  algorithm.describe: <JobAnswer> | <JobAnswer~2>
  algorithm.explore: <JobAnswer> | <JobAnswer~3>
  algorithm.hunt: <JobAnswer> | <JobAnswer~4>
  algorithm.keep: <SessionInfo>
  algorithm.minimise: <JobAnswer> | <MinimisedRun>
  algorithm.read: <AlgorithmResults.algorithm.read>
  algorithm.simulate: <AlgorithmRun> | <JobAnswer>
  algorithm.step: <HandRun> | <JobAnswer>
  algorithm.steps: <JobAnswer> | <JobAnswer~5> | <JobAnswer~6>
  algorithm.watch: <lightcone maelstrom serve>
JobAnswer:
  mistake: <Mistake>
Mistake:
  line: null | number
  text: string
JobAnswer~2:
  info: <AlgorithmInfo>
JobAnswer~3:
  depth: number
  isOver: boolean
  scenario: null | string
  sentences: <call partition.make.groups[]>
  states: number
  verdict: '"holds" | "unknown" | "violated"'
  width: string
JobAnswer~4:
  hasFailed: boolean
  last: number
  minimised?: <MinimisedRun>
  unseen?: <Unseen>
MinimisedRun:
  actions: <MinimisedRun.actions>
  faults: <MinimisedRun.actions>
  scenario: null | string
  steps?: <MinimisedRun.actions>
MinimisedRun.actions:
  "[0]": number
  "[1]": number
Unseen:
  handlers: <call partition.make.groups[]>
  sometimes: <call partition.make.groups[]>
SessionInfo:
  bytes: number
  conditions?: <SessionInfo.conditions>
  createdAt: number
  events: number
  id: string
  isUnchecked?: boolean
  isUnreadable?: boolean
  name: string
  note?: string
  path: string
  recording: boolean
SessionInfo.conditions:
  "[]": string
  "[push]": "true"
AlgorithmResults.algorithm.read:
  file: string
  path: string
  text: string
AlgorithmRun:
  events: <AlgorithmRun.events>
  name: string
  printed: <AlgorithmRun.printed>
  scenario: string
  traceSha256: string
  verdict: <RunVerdict>
AlgorithmRun.events:
  "[]": <RecordedEvent>
RecordedEvent:
  at: number
  clock: <AddedSlide.events> | null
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
AlgorithmRun.printed:
  "[]": <Printed>
Printed:
  line: number
  text: string
RunVerdict:
  broken: null | string
  reachedEnd?: "true"
  results: <RunVerdict.results>
  verdict: '"holds" | "unknown" | "violated"'
RunVerdict.results:
  "[]": <ExpectationResult>
ExpectationResult:
  detail?: <Json> | <Json~2> | boolean | null | number | string
  evidence?: <Evidence>
  found: string
  mistake?: <Mistake>
  notes?: <call partition.make.groups[]>
  proof: <ExpectationResult.proof>
  refuted?: <ExpectationResult.refuted>
  verdict: '"holds" | "unknown" | "violated"'
  words: string
Evidence:
  errors?: <Evidence.errors>
  faults: <Evidence.faults>
  finalReads?: <Tally>
  leftOut: <Evidence.leftOut>
  missing: <call partition.make.groups[]>
  nodes: <Evidence.nodes>
  operations: <Evidence.nodes>
  phases: <Evidence.nodes>
  readFinally: <call partition.make.groups[]>
Evidence.errors:
  "[]": <ErrorCount>
ErrorCount:
  count: number
  error: string
  f: string
  outcome: '"fail" | "unknown"'
  text?: string
Evidence.faults:
  "[]": <Evidence.faults[]>
Evidence.faults[]:
  isByHand?: "true"
  name: string
  tested: number
  times: number
Tally:
  failed: number
  name: string
  ok: number
  unknown: number
Evidence.leftOut:
  "[]": <Evidence.leftOut[]>
Evidence.leftOut[]:
  count: number
  name: string
Evidence.nodes:
  "[]": <Tally>
ExpectationResult.proof:
  "[]": number
ExpectationResult.refuted:
  checker: string
  counterExample?: <CounterExample>
  summary: string
CounterExample:
  anomaly?: <Anomaly>
  blame?: <Blame>
  cases?: <CounterExample.cases>
  check?: string
  events: <CounterExample.events>
  failures?: <CounterExample.failures>
  isAbridged?: "true"
  isCutShort?: "true"
  leftOut?: number
  operations: <CounterExample.failures>
  order?: <Order>
  why: <call partition.make.groups[]>
Anomaly:
  count?: number
  cycle?: <Anomaly.cycle>
  expected?: <Dependency.value> | <Numeral> | <Value> | boolean | null | number | string
  key: null | string
  kind: '"aborted" | "conflict" | "cycle" | "doubled" | "intermediate" | "internal" | "lost" | "miscounted" | "reordered" | "skipped" | "stale" | "unexpected" | "unordered"'
  name?: string
  offset?: number
  saw?: number
  value?: <Dependency.value> | <Numeral> | <Value> | boolean | null | number | string
  wrote?: number
Anomaly.cycle:
  "[]": <Dependency>
Dependency:
  basis?: string
  from: number
  key?: string
  to: number
  value?: <Dependency.value> | <Numeral> | <Value> | boolean | null | number | string
  why: '"missed" | "overwrote" | "read" | "session" | "time"'
Numeral:
  text: string
  toJSON: <Numeral.toJSON>
Numeral.toJSON:
  (): object | string
Dependency.value:
  "[]": <Dependency.value> | <Numeral> | <Value> | boolean | null | number | string
Value:
  "[string]": <Dependency.value> | <Numeral> | <Value> | boolean | null | number | string
Blame:
  against?: number
  alternatives?: <ExpectationResult.proof>
  causes?: <ExpectationResult.proof>
  operation: number
  reason: string
  value?: <Dependency.value> | <Numeral> | <Value> | boolean | null | number | string
CounterExample.cases:
  count: number
  first: <CounterExample.cases.first>
CounterExample.cases.first:
  "[]": <CycleCase>
CycleCase:
  condition: string
  cycle: <Anomaly.cycle>
  name: string
CounterExample.events:
  "[]": <EventRef>
EventRef:
  life: number
  node: string
  seq: number
CounterExample.failures:
  "[]": <HistoryOperation>
HistoryOperation:
  access?: '"both" | "read" | "write"'
  error?: string
  events?: <CounterExample.events>
  f: string
  held?: <HistoryOperation.held>
  id: number
  if?: '"unrecorded" | <HistoryOperation.if> | <HistoryOperation.if~2>'
  index?: number
  input: <Dependency.value> | <Numeral> | <Value> | boolean | null | number | string
  invoked: number
  invokedNs: number
  isFinal?: "true"
  isMismatch?: "true"
  key: null | string
  line?: number
  mayRepeat?: "true"
  node?: string
  outcome: '"fail" | "ok" | "unknown"'
  output: <Dependency.value> | <Numeral> | <Value> | boolean | null | number | string
  process: string
  reason?: string
  returned: number
  returnedNs: null | number
  servedBy?: string
  token?: string
  version?: number
HistoryOperation.held:
  "[]": <HistoryOperation.held[]> | <HistoryOperation.held[]~2>
HistoryOperation.held[]:
  key: string
  value: <Dependency.value> | <Numeral> | <Value> | boolean | null | number | string
HistoryOperation.held[]~2:
  key: string
  version: number
HistoryOperation.if:
  value: <Dependency.value> | <Numeral> | <Value> | boolean | null | number | string
HistoryOperation.if~2:
  version: number
Order:
  blocked: <Order.blocked>
  object: string
  others?: <CounterExample.failures>
  start?: string
  steps: <Order.steps>
Order.blocked:
  "[]": <Objection>
Objection:
  operation: number
  reason: string
Order.steps:
  "[]": <Order.steps[]>
Order.steps[]:
  operation: number
  state: string
HandRun:
  codeMistake?: <Mistake>
  events: <AlgorithmRun.events>
  failure: null | string
  letRun: <Choice> | null
  nodes: <HandRun.nodes>
  played: <HandRun.played>
  properties: <HandRun.properties>
  scenario: string
  stuck: null | string
Choice:
  breaks: null | string
  obstacle: null | string
  step: <Json~2>
  words: string
HandRun.nodes:
  "[]": <NodeChoices>
NodeChoices:
  actions: <AlgorithmInfo.actions>
  betray: <Choice> | null
  inbox: <NodeChoices.inbox>
  isTraitor: boolean
  isUp: boolean
  label: string
  node: string
  power: <Choice>
  timers: <NodeChoices.timers>
NodeChoices.inbox:
  "[]": <MessageChoices>
MessageChoices:
  body: <Json~2>
  deliver: <Choice>
  drop: <Choice>
  duplicate: <Choice>
  from: string
  id: string
  message: string
NodeChoices.timers:
  "[]": <NodeChoices.timers[]>
NodeChoices.timers[]:
  afterMs: number
  fire: <Choice>
  timer: string
HandRun.played:
  "[]": <StepByHand>
StepByHand:
  breaks: null | string
  event: number
  words: string
HandRun.properties:
  "[]": <PropertyState>
PropertyState:
  finding?: <PropertyFinding>
  found: string
  group: '"always" | "atEnd"'
  name: string
  proof: <ExpectationResult.proof>
  state: '"broken" | "open" | "true" | "unknown"'
PropertyFinding:
  blamesNoStep: boolean
  isFalse: boolean
  isFalseAtEnd: boolean
  reason: string
JobAnswer~5:
  problem: string
JobAnswer~6:
  exact?: <JobAnswer~6.exact>
  holdsAll: boolean
  kind: string
  steps: <JobAnswer~6.steps>
  variant: <Variant>
JobAnswer~6.exact:
  seed: number
JobAnswer~6.steps:
  "[]": <NamedStep>
NamedStep:
  step: <Json~2>
  words: string
Variant:
  crashes?: number
  disk?: boolean
  links?: '"fifo" | "lossy" | "unordered"'
  maxDelay?: null | number
  nodes?: <SessionInfo.conditions> | number
  options?: <Json~2>
  restarts?: boolean
  traitors?: number
AnnotationResults:
  annotations.change: <Annotations>
  annotations.get: <Annotations>
Annotations:
  deck?: <AddedDeck>
  folds: <Folds>
  lanes: <Lanes>
  notes: <Annotations.notes>
Folds:
  chains: boolean
  idle: boolean | null
Lanes:
  fitted: boolean
  groups: <Lanes.groups>
  hidden: <SessionInfo.conditions>
  order: <SessionInfo.conditions>
  pinned: <SessionInfo.conditions>
Lanes.groups:
  "[]": <Lanes.groups[]>
  "[push]": "true"
Lanes.groups[]:
  collapsed: boolean
  name: string
  nodes: <SessionInfo.conditions>
Annotations.notes:
  "[]": <Note>
Note:
  at: number
  event?: number
  id: string
  text: string
AnomalyFact:
  at: number
  kind: '"conflict" | "loss" | "stale read"'
Assumptions:
  crashes?: number
  links?: '"fifo" | "lossy" | "unordered"'
  maxDelay?: null | number
  restarts?: boolean
  traitors?: number
CheckFinding:
  about: '"deletes" | "history" | "invariants" | "reads" | "replicas" | "siblings" | "values" | "writes"'
  cause?: '"disks" | "hints" | "last-write-wins" | "local reads" | "quorums" | "tombstones"'
  events: <ExpectationResult.proof>
  examined: number
  found: number
  model?: string
  place?: <CheckFinding.place>
  summary?: string
  verdict: '"allowed" | "holds" | "unknown" | "violated"'
CheckFinding.place:
  from: number
  isStrong?: "true"
  key?: string
  to: number
CheckObstacle:
  message?: string
  node?: string
  reason: '"disturbed" | "down" | "gap" | "joined" | "no checker" | "no evidence" | "too long" | "unread" | "unsettled"'
CheckProgress:
  done?: number
  step: '"comparing" | "ending faults" | "judging" | "reading" | "settling"'
  total?: number
CheckResult:
  failed: number
  findings: <CheckResult.findings>
  hasCausalRequests?: "true"
  hasQuorumKeys?: "true"
  hasStrongKeys?: "true"
  obstacles: <CheckResult.obstacles>
  requests: number
  stillFailing?: <CheckResult.stillFailing>
  unchecked: <CheckResult.unchecked>
  verdict: '"holds" | "unknown" | "violated"'
CheckResult.findings:
  "[]": <CheckFinding>
CheckResult.obstacles:
  "[]": <CheckObstacle>
CheckResult.stillFailing:
  failed: number
  requests: number
CheckResult.unchecked:
  "[]": <UncheckedKeys>
UncheckedKeys:
  count: number
  keys: <call partition.make.groups[]>
  reason: '"earlier writes" | "strategy" | "tombstones" | "too many requests" | "unrecorded writes"'
CheckResults:
  check.cancel: <lightcone maelstrom serve>
  check.run: <CheckResults.check.run>
CheckResults.check.run:
  result: <CheckResult> | null
ClientOutcome:
  at: number
  attempts?: number
  endedAt: number
  events: <ExpectationResult.proof>
  isOk: boolean
  isUnknown?: "true"
  kind: '"read" | "write"'
  node: string
  retriedAt?: number
  state?: '"down" | "paused" | "removed" | "running" | "starting" | "unreachable"'
  witness: '"client" | "node" | "old" | "part"'
ClusterInfo:
  begunAt: number
  bytes: number
  codeFiles?: <call partition.make.groups[]>
  isRunning: boolean
  name: string
  nodes: <call partition.make.groups[]>
  problem: null | string
  program?: string
  sessions: <call partition.make.groups[]>
  startedAt: number
  system?: <ClusterInfo.system>
ClusterInfo.system:
  kind: string
  settings: <AddedSlide.details>
CommandParams:
  algorithm.cancel?: <lightcone maelstrom serve>
  algorithm.describe?: <CommandParams.algorithm.describe>
  algorithm.explore?: <CommandParams.algorithm.explore>
  algorithm.hunt?: <CommandParams.algorithm.hunt>
  algorithm.keep?: <CommandParams.algorithm.keep>
  algorithm.minimise?: <CommandParams.algorithm.minimise>
  algorithm.read?: <lightcone maelstrom serve>
  algorithm.simulate?: <CommandParams.algorithm.keep>
  algorithm.step?: <CommandParams.algorithm.step>
  algorithm.steps?: <CommandParams.algorithm.steps>
  algorithm.watch?: <CommandParams.algorithm.watch>
  annotations.change?: <CommandParams.annotations.change>
  annotations.get?: <call session.source>
  answers.lose?: <CommandParams.answers.lose>
  capacity.set?: <CommandParams.capacity.set>
  check.cancel?: <lightcone maelstrom serve>
  check.run?: <call check.run>
  clients.locate?: <CommandParams.clients.locate>
  cluster.cancelJoin?: <lightcone maelstrom serve>
  cluster.delete?: <call cluster.delete>
  cluster.join?: <CommandParams.cluster.join>
  cluster.list?: <lightcone maelstrom serve>
  cluster.new?: <CommandParams.cluster.new>
  cluster.resume?: <CommandParams.cluster.resume>
  data.delete?: <CommandParams.data.delete>
  data.get?: <CommandParams.data.get>
  data.put?: <CommandParams.data.put>
  disk.copy?: <CommandParams.disk.copy>
  disk.damage?: <CommandParams.disk.damage>
  disk.fault?: <CommandParams.disk.fault>
  disk.putBack?: <CommandParams.disk.putBack>
  events.density?: <call session.source>
  events.find?: <CommandParams.events.find>
  events.ofKey?: <CommandParams.events.ofKey>
  events.outline?: <CommandParams.events.outline>
  events.page?: <CommandParams.events.page>
  events.piece?: <CommandParams.events.piece>
  events.requests?: <call session.source>
  experiment.cancel?: <lightcone maelstrom serve>
  experiment.plan?: <CommandParams.experiment.plan>
  experiment.record?: <CommandParams.experiment.record>
  experiment.result?: <lightcone maelstrom serve>
  experiment.run?: <CommandParams.experiment.record>
  experiment.scenario?: <CommandParams.experiment.record>
  experiment.start?: <CommandParams.experiment.start>
  faults.end?: <lightcone maelstrom serve>
  hand.answer?: <CommandParams.hand.answer>
  hand.cancel?: <lightcone maelstrom serve>
  hand.continue?: <CommandParams.hand.continue>
  hand.deliver?: <CommandParams.hand.deliver>
  hand.deliverAll?: <lightcone maelstrom serve>
  hand.drop?: <CommandParams.hand.deliver>
  hand.duplicate?: <CommandParams.hand.deliver>
  hand.passTime?: <CommandParams.hand.passTime>
  hand.set?: <call hand.set>
  hand.steps?: <CommandParams.hand.steps>
  hunt.cancel?: <lightcone maelstrom serve>
  hunt.list?: <lightcone maelstrom serve>
  hunt.open?: <CommandParams.algorithm.watch>
  hunt.start?: <CommandParams.hunt.start>
  kind.list?: <lightcone maelstrom serve>
  lab.state?: <lightcone maelstrom serve>
  link.reset?: <call link.reset>
  link.set?: <CommandParams.link.set>
  links.set?: <CommandParams.links.set>
  load.set?: <CommandParams.load.set>
  merkle.compare?: <call links.set.links[]>
  merkle.differ?: <CommandParams.merkle.differ>
  node.add?: <CommandParams.node.add>
  node.call?: <CommandParams.node.call>
  node.clock?: <CommandParams.node.clock>
  node.findRecord?: <CommandParams.node.findRecord>
  node.kill?: <call node.kill>
  node.pause?: <call node.kill>
  node.records?: <CommandParams.node.records>
  node.remove?: <call node.kill>
  node.replay?: <CommandParams.node.replay>
  node.restart?: <CommandParams.node.restart>
  node.resume?: <call node.kill>
  node.stop?: <call node.kill>
  node.storage?: <CommandParams.node.storage>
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
  rule.end?: <call rule.end>
  scenario.cancel?: <lightcone maelstrom serve>
  scenario.list?: <lightcone maelstrom serve>
  scenario.open?: <CommandParams.scenario.open>
  scenario.record?: <CommandParams.scenario.record>
  scenario.start?: <CommandParams.scenario.start>
  session.delete?: <call session.source>
  session.export?: <CommandParams.session.export>
  session.import?: <CommandParams.session.import>
  session.list?: <lightcone maelstrom serve>
  session.open?: <CommandParams.session.open>
  session.save?: <call rule.end>
  session.source?: <call session.source>
  snapshot.cancel?: <lightcone maelstrom serve>
  snapshot.collect?: <CommandParams.snapshot.collect>
  snapshot.delete?: <CommandParams.snapshot.collect>
  snapshot.list?: <lightcone maelstrom serve>
  snapshot.progress?: <lightcone maelstrom serve>
  snapshot.restore?: <CommandParams.snapshot.collect>
  snapshot.take?: <lightcone maelstrom serve>
  snapshot.verify?: <CommandParams.snapshot.collect>
  speed.cancel?: <lightcone maelstrom serve>
  speed.start?: <CommandParams.speed.start>
  sql.cancel?: <CommandParams.snapshot.collect>
  sql.query?: <CommandParams.sql.query>
  system.describe?: <CommandParams.system.describe>
  transfer.begin?: <lightcone maelstrom serve>
  transfer.check?: <CommandParams.transfer.check>
  transfer.end?: <call transfer.wait>
  transfer.export?: <CommandParams.transfer.export>
  transfer.import?: <CommandParams.transfer.import>
  transfer.open?: <CommandParams.transfer.open>
  transfer.read?: <CommandParams.transfer.read>
  transfer.wait?: <call transfer.wait>
  transfer.write?: <CommandParams.transfer.write>
  undo?: <lightcone maelstrom serve>
  zone.isolate?: <CommandParams.zone.isolate>
  zone.kill?: <CommandParams.zone.isolate>
  zone.latency?: <CommandParams.zone.latency>
  zone.pause?: <CommandParams.zone.isolate>
  zone.restart?: <CommandParams.zone.isolate>
  zone.resume?: <CommandParams.zone.isolate>
CommandParams.algorithm.describe:
  code: <CommandParams.algorithm.describe.code> | string
  variant?: <Variant>
CommandParams.algorithm.describe.code:
  file: string
  text: string
CommandParams.algorithm.explore:
  bounds: <CommandParams.algorithm.explore.bounds>
  code: <CommandParams.algorithm.describe.code> | string
  variant?: <Variant>
CommandParams.algorithm.explore.bounds:
  actions?: number
  crashes?: number
  depth?: number
  timeouts?: number
  waiting?: number
CommandParams.algorithm.hunt:
  code: <CommandParams.algorithm.describe.code> | string
  from: number
  to: number
  variant?: <Variant>
CommandParams.algorithm.keep:
  code: <CommandParams.algorithm.describe.code> | string
  scenario?: string
  seed: number
  variant?: <Variant>
CommandParams.algorithm.minimise:
  code: <CommandParams.algorithm.describe.code> | string
  seed: number
  variant?: <Variant>
CommandParams.algorithm.step:
  code: <CommandParams.algorithm.describe.code> | string
  exact?: <JobAnswer~6.exact>
  holdsAll: boolean
  steps: <CommandParams.algorithm.step.steps>
  variant?: <Variant>
CommandParams.algorithm.step.steps:
  "[]": <Json~2>
  "[push]": "true"
CommandParams.algorithm.steps:
  code: <CommandParams.algorithm.describe.code> | string
  file: string
  scenario: string
  variant?: <Variant>
CommandParams.algorithm.watch:
  path: string
CommandParams.annotations.change:
  deck?: <CommandParams.annotations.change.deck>
  folds?: <Folds>
  lanes?: <Lanes>
  note?: <Note>
  remove?: string
  session: string
CommandParams.annotations.change.deck:
  order?: <SessionInfo.conditions>
  put?: <CommandParams.annotations.change.deck.put>
  remove?: <SessionInfo.conditions>
  title?: string
CommandParams.annotations.change.deck.put:
  "[]": <AddedSlide>
  "[push]": "true"
CommandParams.answers.lose:
  after?: string
  as?: '"reset" | "timeout"'
  callers?: '"clients" | "nodes"'
  from?: string
  share?: number
  times?: number
  to?: string
  writes?: <SessionInfo.conditions>
CommandParams.capacity.set:
  capacity: <CommandParams.capacity.set.capacity> | null
CommandParams.capacity.set.capacity:
  queue?: number
  rate: number
CommandParams.clients.locate:
  node: null | string
CommandParams.cluster.join:
  addresses: <SessionInfo.conditions>
  ca?: string
  token?: string
CommandParams.cluster.new:
  allowCode?: <call partition.make.groups[]>
  clientsAt?: string
  clockStore?: string
  kind?: string
  load?: number
  loadTo?: '"all" | "running"'
  n?: number
  nodes?: <SessionInfo.conditions> | number
  preset?: '"classroom" | "lab" | "lan"'
  r?: number
  replication?: <CommandParams.cluster.new.replication>
  settings?: <AddedSlide.details>
  source?: <CommandParams.algorithm.describe.code>
  storage?: <CommandParams.cluster.new.storage>
  w?: number
  zoneAware?: boolean
  zoneLatencyMs?: number
  zones?: <CommandParams.cluster.new.zones> | <SessionInfo.conditions>
CommandParams.cluster.new.replication:
  antiEntropyInterval?: number | string
  autoCleanup?: boolean
  conflicts?: '"counter" | "last-write-wins" | "map" | "max" | "server-vectors" | "set" | "siblings" | "text" | <CommandParams.cluster.new.replication.conflicts> | `custom:${string}`'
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
  elections?: '"manual" | "timer"'
  keptEntries?: number
  preVote?: boolean
  reads?: '"index" | "lease" | "local"'
  splits?: <SessionInfo.conditions>
  timers?: '"classroom" | "default" | "fast"'
  voters?: number
CommandParams.cluster.new.storage:
  clockWrappers?: <CommandParams.cluster.new.storage.clockWrappers>
  log?: '"file" | "memory" | "sqlite"'
  logDir?: string
  logRetention?: unknown
  recovery?: '"rebuild" | "salvage" | "strict" | "truncate"'
  segmentSize?: unknown
  snapshots?: '"file" | "memory" | "sqlite"'
  sync?: '"commit" | "group" | "off"'
CommandParams.cluster.new.storage.clockWrappers:
  "[]": '"batching" | "logging" | "metrics" | "retries"'
  "[push]": "true"
CommandParams.cluster.new.zones:
  "[string]": <SessionInfo.conditions>
CommandParams.cluster.resume:
  allowCode?: <call partition.make.groups[]>
  cluster: string
CommandParams.data.delete:
  client?: string
  consistency?: '"causal" | "eventual" | "strong"'
  context?: <AddedSlide.events> | string
  forward?: boolean
  if?: <CommandParams.data.delete.if> | <HistoryOperation.if~2>
  key: string
  n?: number
  node: string
  r?: number
  session?: string
  sloppy?: boolean
  token?: string
  w?: number
CommandParams.data.delete.if:
  value: null | string
CommandParams.data.get:
  client?: string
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
  client?: string
  consistency?: '"causal" | "eventual" | "strong"'
  context?: <AddedSlide.events> | string
  forward?: boolean
  if?: <CommandParams.data.delete.if> | <HistoryOperation.if~2>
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
CommandParams.events.outline:
  session: string
  since?: number
CommandParams.events.page:
  after: number
  limit: number
  session: string
CommandParams.events.piece:
  at?: number
  before?: number
  session: string
CommandParams.experiment.plan:
  from: <CommandParams.experiment.plan.from> | <call session.source>
CommandParams.experiment.plan.from:
  scenario: string
CommandParams.experiment.record:
  column: number
CommandParams.experiment.start:
  from: <CommandParams.experiment.plan.from> | <call session.source>
  settings: <call partition.make.groups[]>
CommandParams.hand.answer:
  request: number
CommandParams.hand.continue:
  allowCode?: <call partition.make.groups[]>
  from?: <CommandParams.experiment.plan.from> | <call session.source>
  step?: number
CommandParams.hand.deliver:
  id: number
CommandParams.hand.passTime:
  ms?: number
CommandParams.hand.steps:
  from?: <CommandParams.experiment.plan.from> | <call session.source>
CommandParams.hunt.start:
  allowCode?: <call partition.make.groups[]>
  from: number
  scenario: string
  stopAtFirst?: boolean
  to: number
CommandParams.link.set:
  from: string
  settings: <CommandParams.link.set.settings>
  to: string
CommandParams.link.set.settings:
  bandwidth?: null | number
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
  client?: <CommandParams.load.set.client> | null
  opsPerSecond?: number
  running: boolean
  to?: '"all" | "running"'
CommandParams.load.set.client:
  backoff?: number
  budget?: number
  deadline?: number
  idempotent?: boolean
  keys?: '"uniform" | "zipfian"'
  retries?: number
  retryOn?: '"other-node" | "same-node"'
  timeout?: number
CommandParams.merkle.differ:
  from: string
  keys?: number
  to: string
CommandParams.node.add:
  zone?: string
CommandParams.node.call:
  node: string
  request: <CommandParams.node.call.request>
CommandParams.node.call.request:
  kind: string
  "[string]": unknown
CommandParams.node.clock:
  drift?: number
  node: string
  offset: number
CommandParams.node.findRecord:
  key: string
  limit?: number
  node: string
  scope?: string
  step?: <CommandParams.node.findRecord.step>
  until?: <CommandParams.node.findRecord.until>
CommandParams.node.findRecord.step:
  at: number
  from: number
  to: number
  version?: string
CommandParams.node.findRecord.until:
  at: number
  counter: number
CommandParams.node.records:
  after?: <CommandParams.node.records.after>
  file: string
  limit: number
  node: string
CommandParams.node.records.after:
  offset: number
  ordinal: number
CommandParams.node.replay:
  changes?: <CommandParams.node.replay.changes>
  node: string
  othersAfter?: <call node.replay.rows[]>
  position?: number
  rows?: <CommandParams.node.replay.rows>
CommandParams.node.replay.changes:
  "[]": <CommandParams.node.replay.changes[]>
  "[push]": "true"
CommandParams.node.replay.changes[]:
  key: string
  ordinal: number
  position: number
  scope: string
CommandParams.node.replay.rows:
  "[]": <call node.replay.rows[]>
  "[push]": "true"
CommandParams.node.restart:
  clock?: '"keep" | "lose"'
  clockStore?: string
  node: string
  storage?: <CommandParams.cluster.new.storage>
CommandParams.node.storage:
  early?: boolean
  node: string
CommandParams.note:
  text: string
CommandParams.pace.set:
  pace: '"real" | "slow"'
CommandParams.partition.make:
  groups?: <CommandParams.partition.make.groups>
  kind: '"bridge" | "custom" | "halves" | "isolate" | "majorities-ring" | "one-way"'
  node?: string
CommandParams.partition.make.groups:
  "[]": <SessionInfo.conditions>
  "[push]": "true"
CommandParams.raft.campaign:
  group?: number
  node: string
CommandParams.raft.isolateLeader:
  group?: number
CommandParams.raft.voters:
  group?: number
  nodes: <SessionInfo.conditions> | null
CommandParams.scenario.open:
  code?: <CommandParams.scenario.open.code>
  content: string
  name: string
  path?: string
CommandParams.scenario.open.code:
  "[]": <CommandParams.scenario.open.code[]>
  "[push]": "true"
CommandParams.scenario.open.code[]:
  content: string
  name: string
CommandParams.scenario.record:
  allowCode?: <call partition.make.groups[]>
  scenario: string
  seed: number
CommandParams.scenario.start:
  allowCode?: <call partition.make.groups[]>
  scenario: string
  seed?: number
  world?: '"real" | "recorded" | "simulated"'
CommandParams.session.export:
  force?: boolean
  path: string
  session: string
CommandParams.session.import:
  checkLater?: boolean
  path: string
  reuse?: boolean
CommandParams.session.open:
  checkLater?: boolean
  session: string
CommandParams.snapshot.collect:
  id: string
CommandParams.speed.start:
  nodes?: <AddedSlide.marked>
  seconds?: number
CommandParams.sql.query:
  id?: string
  session: string
  sql: string
CommandParams.system.describe:
  kind: string
  settings?: <AddedSlide.details>
CommandParams.transfer.check:
  consistency?: string
  initial?: string
  model?: string
  transfer: string
CommandParams.transfer.export:
  addedSlides?: <CommandParams.transfer.export.addedSlides>
  episodes?: <CommandParams.transfer.export.episodes>
  format: '"chrome" | "csv" | "edn" | "html" | "jsonl" | "knossos" | "mermaid" | "otel" | "pdf" | "perfetto" | "plantuml" | "png" | "scenario" | "session" | "shiviz" | "svg" | "tikz"'
  part?: <CommandParams.transfer.export.part>
  session: string
  transfer: string
  view?: <CommandParams.transfer.export.view>
  widthCm?: number
CommandParams.transfer.export.addedSlides:
  slide?: number
  wide?: boolean
CommandParams.transfer.export.episodes:
  ids?: <SessionInfo.conditions>
  mergeDrops?: boolean
  slides?: '"16:9" | "4:3"'
CommandParams.transfer.export.part:
  events?: <AddedSlide.marked>
  filter?: string
  from?: number
  key?: string
  load?: boolean
  membership?: boolean
  node?: string
  request?: string
  to?: number
CommandParams.transfer.export.view:
  at?: number
  axis?: 1 | 2 | 3
  clocks?: '"events" | "off" | "versions"'
  detail?: '"everything" | "messages" | "story"'
  episodes?: <CommandParams.transfer.export.view.episodes>
  event?: number
  eventClock?: '"diagram" | "node"'
  from?: number
  key?: string
  keys?: '"all" | "recent" | <CommandParams.transfer.export.view.keys>'
  marked?: <AddedSlide.marked>
  membership?: boolean
  node?: string
  opened?: <CommandParams.transfer.export.view.opened>
  row?: string
  search?: string
  step?: number
  to?: number
  why?: <CommandParams.transfer.export.view.why>
CommandParams.transfer.export.view.episodes:
  "[]": <CommandParams.transfer.export.view.episodes[]>
  "[push]": "true"
CommandParams.transfer.export.view.episodes[]:
  events: <AddedSlide.marked>
  notes: <SessionInfo.conditions>
  row: string
  subject: <CommandParams.transfer.export.view.episodes[].subject>
  title: string
CommandParams.transfer.export.view.episodes[].subject:
  isStrong: boolean
  key: null | string
  request: null | string
  span: <call annotations.change.deck.put[].span> | null
CommandParams.transfer.export.view.keys:
  "[]": <CommandParams.transfer.export.view.keys[]>
  "[push]": "true"
CommandParams.transfer.export.view.keys[]:
  isStrong?: boolean
  key: string
CommandParams.transfer.export.view.opened:
  isEnlarged: boolean
  view: string
CommandParams.transfer.export.view.why:
  answer: string
  question: string
  request?: number
  sentences: <CommandParams.transfer.export.view.why.sentences>
CommandParams.transfer.export.view.why.sentences:
  "[]": <CommandParams.transfer.export.view.why.sentences[]>
  "[push]": "true"
CommandParams.transfer.export.view.why.sentences[]:
  events: <AddedSlide.marked>
  words: string
CommandParams.transfer.import:
  delimiter?: string
  pattern?: string
  reuse?: boolean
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
CommandParams.zone.isolate:
  zone: string
CommandParams.zone.latency:
  ms: number
CommandResults:
  algorithm.cancel: <lightcone maelstrom serve>
  algorithm.describe: <JobAnswer> | <JobAnswer~2>
  algorithm.explore: <JobAnswer> | <JobAnswer~3>
  algorithm.hunt: <JobAnswer> | <JobAnswer~4>
  algorithm.keep: <SessionInfo>
  algorithm.minimise: <JobAnswer> | <MinimisedRun>
  algorithm.read: <AlgorithmResults.algorithm.read>
  algorithm.simulate: <AlgorithmRun> | <JobAnswer>
  algorithm.step: <HandRun> | <JobAnswer>
  algorithm.steps: <JobAnswer> | <JobAnswer~5> | <JobAnswer~6>
  algorithm.watch: <lightcone maelstrom serve>
  annotations.change: <Annotations>
  annotations.get: <Annotations>
  answers.lose: <lightcone maelstrom serve>
  capacity.set: <lightcone maelstrom serve>
  check.cancel: <lightcone maelstrom serve>
  check.run: <CheckResults.check.run>
  clients.locate: <lightcone maelstrom serve>
  cluster.cancelJoin: <lightcone maelstrom serve>
  cluster.delete: <lightcone maelstrom serve>
  cluster.join: <lightcone maelstrom serve>
  cluster.list: <CommandResults.cluster.list>
  cluster.new: <lightcone maelstrom serve>
  cluster.resume: <lightcone maelstrom serve>
  data.delete: <DataAnswer>
  data.get: <DataAnswer>
  data.put: <DataAnswer>
  disk.copy: <CommandResults.disk.copy>
  disk.damage: <lightcone maelstrom serve>
  disk.fault: <lightcone maelstrom serve>
  disk.putBack: <lightcone maelstrom serve>
  events.density: <CommandResults.events.density>
  events.find: <CommandResults.events.find>
  events.ofKey: <CommandResults.events.ofKey>
  events.outline: <CommandResults.events.outline>
  events.page: <CommandResults.events.page>
  events.piece: <CommandResults.events.piece>
  events.requests: <CommandResults.events.requests>
  experiment.cancel: <lightcone maelstrom serve>
  experiment.plan: <ExperimentOffer>
  experiment.record: <call session.source>
  experiment.result: <Experiment>
  experiment.run: <lightcone maelstrom serve>
  experiment.scenario: <CommandParams.algorithm.describe.code>
  experiment.start: <Experiment>
  faults.end: <CommandResults.faults.end>
  hand.answer: <DataAnswer>
  hand.cancel: <lightcone maelstrom serve>
  hand.continue: <CommandResults.hand.continue>
  hand.deliver: <StillWaiting>
  hand.deliverAll: <StillWaiting>
  hand.drop: <StillWaiting>
  hand.duplicate: <StillWaiting>
  hand.passTime: <CommandResults.hand.passTime>
  hand.set: <StillWaiting>
  hand.steps: <CommandResults.hand.steps>
  hunt.cancel: <lightcone maelstrom serve>
  hunt.list: <CommandResults.hunt.list>
  hunt.open: <lightcone maelstrom serve>
  hunt.start: <lightcone maelstrom serve>
  kind.list: <CommandResults.kind.list>
  lab.state: <LabState>
  link.reset: <CommandResults.link.reset>
  link.set: <lightcone maelstrom serve>
  links.set: <lightcone maelstrom serve>
  load.set: <lightcone maelstrom serve>
  merkle.compare: <CommandResults.merkle.compare>
  merkle.differ: <CommandResults.merkle.differ>
  node.add: <call node.kill>
  node.call: <CommandResults.node.call>
  node.clock: <lightcone maelstrom serve>
  node.findRecord: <FoundRecord> | <LogIndexing>
  node.kill: <lightcone maelstrom serve>
  node.pause: <lightcone maelstrom serve>
  node.records: <CommandResults.node.records>
  node.remove: <lightcone maelstrom serve>
  node.replay: <LogIndexing> | <ReplayedLog>
  node.restart: <lightcone maelstrom serve>
  node.resume: <lightcone maelstrom serve>
  node.stop: <lightcone maelstrom serve>
  node.storage: <NodeStorage>
  node.wipe: <lightcone maelstrom serve>
  note: <lightcone maelstrom serve>
  pace.set: <lightcone maelstrom serve>
  partition.heal: <lightcone maelstrom serve>
  partition.make: <lightcone maelstrom serve>
  raft.campaign: <lightcone maelstrom serve>
  raft.isolateLeader: <RaftLeader>
  raft.killLeader: <RaftLeader>
  raft.leader: <CommandResults.raft.leader>
  raft.transfer: <lightcone maelstrom serve>
  raft.voters: <lightcone maelstrom serve>
  rule.end: <lightcone maelstrom serve>
  scenario.cancel: <lightcone maelstrom serve>
  scenario.list: <CommandResults.scenario.list>
  scenario.open: <CommandResults.scenario.open>
  scenario.record: <call session.source>
  scenario.start: <CommandResults.scenario.start>
  session.delete: <lightcone maelstrom serve>
  session.export: <CommandParams.algorithm.watch>
  session.import: <SessionInfo>
  session.list: <CommandResults.session.list>
  session.open: <SessionInfo>
  session.save: <SessionInfo>
  session.source: <CommandResults.session.source>
  snapshot.cancel: <CommandResults.snapshot.cancel>
  snapshot.collect: <CommandResults.snapshot.collect>
  snapshot.delete: <CommandResults.snapshot.delete>
  snapshot.list: <CommandResults.snapshot.list>
  snapshot.progress: <CommandResults.snapshot.cancel>
  snapshot.restore: <RestoreProgress>
  snapshot.take: <SnapshotSummary>
  snapshot.verify: <SnapshotSummary>
  speed.cancel: <lightcone maelstrom serve>
  speed.start: <lightcone maelstrom serve>
  sql.cancel: <lightcone maelstrom serve>
  sql.query: <SqlAnswer>
  system.describe: <SystemDescription>
  transfer.begin: <call transfer.wait>
  transfer.check: <lightcone maelstrom serve>
  transfer.end: <lightcone maelstrom serve>
  transfer.export: <lightcone maelstrom serve>
  transfer.import: <lightcone maelstrom serve>
  transfer.open: <lightcone maelstrom serve>
  transfer.read: <CommandResults.transfer.read>
  transfer.wait: <CommandResults.transfer.wait>
  transfer.write: <lightcone maelstrom serve>
  undo: <CommandResults.undo>
  zone.isolate: <lightcone maelstrom serve>
  zone.kill: <lightcone maelstrom serve>
  zone.latency: <lightcone maelstrom serve>
  zone.pause: <lightcone maelstrom serve>
  zone.restart: <lightcone maelstrom serve>
  zone.resume: <lightcone maelstrom serve>
CommandResults.cluster.list:
  clusters: <CommandResults.cluster.list.clusters>
CommandResults.cluster.list.clusters:
  "[]": <ClusterInfo>
  "[push]": "true"
DataAnswer:
  context: <AddedSlide.events>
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
CommandResults.events.outline:
  update: unknown
CommandResults.events.page:
  events: <CommandResults.events.ofKey.events>
  last: number
CommandResults.events.piece:
  events: <CommandResults.events.ofKey.events>
  last: number
  start: unknown
CommandResults.events.requests:
  chart: unknown
ExperimentOffer:
  conditions: <call partition.make.groups[]>
  leftOut: <call partition.make.groups[]>
  name: string
  offered: <ExperimentOffer.offered>
  original: <Setting>
  requests: number
ExperimentOffer.offered:
  "[]": <Setting>
Setting:
  change: string
  label: string
Experiment:
  columns: <Experiment.columns>
  conditions: <call partition.make.groups[]>
  leftOut: <call partition.make.groups[]>
  measured?: <MeasuredRun>
  name: string
  requests: number
  seeds: number
Experiment.columns:
  "[]": <ExperimentColumn>
ExperimentColumn:
  change: string
  isRedrawn?: boolean
  label: string
  real?: <RunFigures>
  runs: <ExperimentColumn.runs>
RunFigures:
  faults: <RunFigures.faults>
  intervals: <RunFigures.intervals>
  phases: <RunFigures.phases>
  whole: <Figures>
RunFigures.faults:
  "[]": <FaultFigures>
FaultFigures:
  alongside: <call partition.make.groups[]>
  during: <Figures>
  sides: <call partition.make.groups>
  title: string
  zones?: <FaultFigures.zones>
Figures:
  anomalies: <Figures.anomalies>
  attempts?: number
  byNode: <Figures.byNode>
  byState: <Figures.byState>
  failed: number
  failures?: <FailureCourse>
  lastFailedAt: null | number
  longestGapMs: null | number
  longestStallMs: null | number
  reads: <Percentiles> | null
  requests: number
  unknown: number
  witness: '"client" | "node" | "old" | "part"'
  writes: <Percentiles> | null
Figures.anomalies:
  conflict: number
  loss: number
  stale read: number
Figures.byNode:
  "[string]": <RequestCount>
RequestCount:
  failed: number
  requests: number
  unknown: number
Figures.byState:
  down?: <Figures.byNode>
  paused?: <Figures.byNode>
  removed?: <Figures.byNode>
  running?: <Figures.byNode>
  starting?: <Figures.byNode>
  unreachable?: <Figures.byNode>
FailureCourse:
  later: <CheckResult.stillFailing>
  persists: boolean
  until: null | number
Percentiles:
  medianMs: number
  p99Ms: number
FaultFigures.zones:
  "[string]": string
RunFigures.intervals:
  "[]": <IntervalFigures>
IntervalFigures:
  after?: <Figures>
  alongside: <call partition.make.groups[]>
  durationMs: null | number
  during: <Figures>
  recovery?: <Recovery>
  sides: <call partition.make.groups>
  title: string
  unavailable: <call partition.make.groups[]>
  zones?: <FaultFigures.zones>
Recovery:
  isRecovered: boolean
  isolated: number
  ms: number
  overload?: number
  retryShare?: number
RunFigures.phases:
  "[]": <Phase>
Phase:
  begunBy: <Phase.begunBy>
  changed: <Settings>
  endedBy: '"capacity" | "capacity-off" | "client" | "fault" | "fault-end" | "leader" | "load" | "load-stop" | "membership" | "speed" | "zone-latency" | null'
  faults: <call partition.make.groups[]>
  figures: <PhaseFigures> | null
  from: number
  hasGap?: "true"
  isAlreadyFailing?: "true"
  isSlow?: "true"
  name: string
  recovery?: <Recovery>
  startMs: number
  to: null | number
  unavailable: <call partition.make.groups[]>
Phase.begunBy:
  "[]": '"capacity" | "capacity-off" | "client" | "fault" | "fault-end" | "leader" | "load" | "load-stop" | "membership" | "speed" | "zone-latency"'
Settings:
  capacity?: string
  client?: string
  leader?: string
  load?: string
  membership?: string
  speed?: string
  zone-latency?: string
PhaseFigures:
  anomalies: <Figures.anomalies>
  attempts?: number
  byNode: <Figures.byNode>
  byState: <Figures.byState>
  elections: number
  failed: number
  failedLater: number
  failures?: <FailureCourse>
  findsStaleReads: boolean
  isFailing: boolean
  lastFailedAt: null | number
  longestGapMs: null | number
  longestStallMs: null | number
  p99Requests?: <PhaseFigures.p99Requests>
  parts: <PhaseFigures.parts>
  queue: null | number
  reads: <Percentiles> | null
  requests: number
  unknown: number
  witness: '"client" | "node" | "old" | "part"'
  writes: <Percentiles> | null
PhaseFigures.p99Requests:
  reads?: <NamedRequest>
  writes?: <NamedRequest>
NamedRequest:
  at: number
  endedAt: number
  events: <ExpectationResult.proof>
PhaseFigures.parts:
  "[]": <PhasePart>
PhasePart:
  failed: number
  failedLater: number
  kind: '"node" | "side" | "zone"'
  name: string
  nodes: <call partition.make.groups[]>
  p99Requests?: <PhaseFigures.p99Requests>
  reads: <Percentiles> | null
  requests: number
  unknown: number
  writes: <Percentiles> | null
ExperimentColumn.runs:
  "[]": <SeedFigures>
SeedFigures:
  faults: <RunFigures.faults>
  intervals: <RunFigures.intervals>
  phases: <RunFigures.phases>
  seed: number
  whole: <Figures>
MeasuredRun:
  conditions: <call partition.make.groups[]>
  faults: <RunFigures.faults>
  intervals: <RunFigures.intervals>
  phases: <RunFigures.phases>
  whole: <Figures>
CommandResults.faults.end:
  failures: <CommandResults.faults.end.failures>
  hadFaults: boolean
CommandResults.faults.end.failures:
  "[]": <CommandResults.faults.end.failures[]>
  "[push]": "true"
CommandResults.faults.end.failures[]:
  message: string
  node: string
CommandResults.hand.continue:
  earlier: null | string
  requests: <CommandResults.hand.continue.requests>
  waiting: <CommandResults.hand.continue.waiting>
CommandResults.hand.continue.requests:
  "[]": <RepeatedRequest>
  "[push]": "true"
RepeatedRequest:
  client?: string
  isOpen: boolean
  key: string
  node: string
  number: number
  op: '"delete" | "get" | "put"'
  value?: string
CommandResults.hand.continue.waiting:
  "[]": <WaitingMessage>
WaitingMessage:
  from: string
  id: number
  key?: string
  label: string
  message: string
  messageId: string
  obstacle: null | string
  request?: string
  to: string
  values?: <call partition.make.groups[]>
  words: string
StillWaiting:
  waiting: <CommandResults.hand.continue.waiting>
CommandResults.hand.passTime:
  ms: number
  until: '"cancel" | "limit" | "message" | "request"'
  waiting: <CommandResults.hand.continue.waiting>
CommandResults.hand.steps:
  problem: null | string
  steps: <CommandResults.hand.steps.steps>
CommandResults.hand.steps.steps:
  "[]": <CommandResults.hand.steps.steps[]>
  "[push]": "true"
CommandResults.hand.steps.steps[]:
  number: number
  title: string
CommandResults.hunt.list:
  hunts: <CommandResults.hunt.list.hunts>
CommandResults.hunt.list.hunts:
  "[]": <KeptHunt>
  "[push]": "true"
KeptHunt:
  name: string
  path: string
  scenario: string
  startedAt?: number
CommandResults.kind.list:
  kinds: <CommandResults.kind.list.kinds>
CommandResults.kind.list.kinds:
  "[]": <KindInfo>
  "[push]": "true"
KindInfo:
  about: string
  algorithm?: <AlgorithmInfo>
  features: <KindInfo.features>
  missing?: string
  name: string
  settings: <KindInfo.settings>
  system?: <SystemInfo>
  workloads?: <KindInfo.workloads>
KindInfo.features:
  "[]": '"algorithm" | "broadcast" | "dots" | "driver" | "keys" | "membership" | "program" | "raft" | "ring" | "storage" | "system"'
KindInfo.settings:
  "[]": <KindInfo.settings[]>
KindInfo.settings[]:
  about: string
  choices?: <KindInfo.settings[].choices>
  default: unknown
  name: string
KindInfo.settings[].choices:
  "[]": number | string
SystemInfo:
  about: string
  clientNodes?: <call partition.make.groups[]>
  hasDriver: boolean
  hasUdp: boolean
  leaders: <SessionInfo.conditions>
  name: string
  nodes: <SessionInfo.conditions>
  operations: <SessionInfo.conditions>
  parts?: <SystemInfo.parts>
  serving?: <SystemInfo.serving>
  settings: <SystemInfo.settings>
SystemInfo.parts:
  "[]": <PartInfo>
PartInfo:
  leaders: <SessionInfo.conditions>
  name: string
  nodes: <SessionInfo.conditions>
  operations: <SessionInfo.conditions>
  system: string
SystemInfo.serving:
  "[]": <ProcessPlace>
ProcessPlace:
  except?: <call partition.make.groups[]>
  only?: <call partition.make.groups[]>
SystemInfo.settings:
  "[string]": <SystemInfo.settings[string]>
SystemInfo.settings[string]:
  about: string
  choices?: <SystemInfo.settings[string].choices>
  default: boolean | number | string
SystemInfo.settings[string].choices:
  "[]": number | string
  "[push]": "true"
KindInfo.workloads:
  "[]": <KindInfo.workloads[]>
KindInfo.workloads[]:
  about: string
  name: string
LabState:
  byHand?: <HandState> | null
  capacity?: <LabState.capacity>
  checking?: <CheckProgress>
  cluster: <LabState.cluster>
  continuing?: <Continuing>
  isSimulated?: "true"
  joined?: <LabState.joined>
  links: <LabState.links>
  load: <LabState.load>
  nodes: <LabState.nodes>
  pace: '"real" | "slow"'
  partition: <LabState.partition> | null
  program?: <ProgramState>
  session: <SessionInfo>
  startLoad?: number
  studio: <StudioState>
  system?: <SystemState>
  undo: null | string
  undoNode?: string
  version: string
HandState:
  busy: '"deliverAll" | "passTime" | null'
  passedMs: number
  waiting: <CommandResults.hand.continue.waiting>
LabState.capacity:
  queue: number
  rate: number
LabState.cluster:
  algorithm?: <AlgorithmInfo>
  features?: <KindInfo.features>
  kind?: string
  n: number
  name: string
  preset: '"classroom" | "lab" | "lan"'
  r: number
  replication?: <AddedSlide.details>
  settings?: <AddedSlide.details>
  source?: <LabState.cluster.source>
  system?: <SystemInfo>
  virtualNodes: number
  w: number
  zoneAware?: boolean
  zoneLatencyMs?: number
  zones?: <SessionInfo.conditions>
LabState.cluster.source:
  file: string
  sha256: string
Continuing:
  of: number
  step: number
LabState.joined:
  addresses: <call partition.make.groups[]>
  refusals: <LabState.joined.refusals>
LabState.joined.refusals:
  algorithm.cancel?: string
  algorithm.describe?: string
  algorithm.explore?: string
  algorithm.hunt?: string
  algorithm.keep?: string
  algorithm.minimise?: string
  algorithm.read?: string
  algorithm.simulate?: string
  algorithm.step?: string
  algorithm.steps?: string
  algorithm.watch?: string
  annotations.change?: string
  annotations.get?: string
  answers.lose?: string
  capacity.set?: string
  check.cancel?: string
  check.run?: string
  clients.locate?: string
  cluster.cancelJoin?: string
  cluster.delete?: string
  cluster.join?: string
  cluster.list?: string
  cluster.new?: string
  cluster.resume?: string
  data.delete?: string
  data.get?: string
  data.put?: string
  disk.copy?: string
  disk.damage?: string
  disk.fault?: string
  disk.putBack?: string
  events.density?: string
  events.find?: string
  events.ofKey?: string
  events.outline?: string
  events.page?: string
  events.piece?: string
  events.requests?: string
  experiment.cancel?: string
  experiment.plan?: string
  experiment.record?: string
  experiment.result?: string
  experiment.run?: string
  experiment.scenario?: string
  experiment.start?: string
  faults.end?: string
  hand.answer?: string
  hand.cancel?: string
  hand.continue?: string
  hand.deliver?: string
  hand.deliverAll?: string
  hand.drop?: string
  hand.duplicate?: string
  hand.passTime?: string
  hand.set?: string
  hand.steps?: string
  hunt.cancel?: string
  hunt.list?: string
  hunt.open?: string
  hunt.start?: string
  kind.list?: string
  lab.state?: string
  link.reset?: string
  link.set?: string
  links.set?: string
  load.set?: string
  merkle.compare?: string
  merkle.differ?: string
  node.add?: string
  node.call?: string
  node.clock?: string
  node.findRecord?: string
  node.kill?: string
  node.pause?: string
  node.records?: string
  node.remove?: string
  node.replay?: string
  node.restart?: string
  node.resume?: string
  node.stop?: string
  node.storage?: string
  node.wipe?: string
  note?: string
  pace.set?: string
  partition.heal?: string
  partition.make?: string
  raft.campaign?: string
  raft.isolateLeader?: string
  raft.killLeader?: string
  raft.leader?: string
  raft.transfer?: string
  raft.voters?: string
  rule.end?: string
  scenario.cancel?: string
  scenario.list?: string
  scenario.open?: string
  scenario.record?: string
  scenario.start?: string
  session.delete?: string
  session.export?: string
  session.import?: string
  session.list?: string
  session.open?: string
  session.save?: string
  session.source?: string
  snapshot.cancel?: string
  snapshot.collect?: string
  snapshot.delete?: string
  snapshot.list?: string
  snapshot.progress?: string
  snapshot.restore?: string
  snapshot.take?: string
  snapshot.verify?: string
  speed.cancel?: string
  speed.start?: string
  sql.cancel?: string
  sql.query?: string
  system.describe?: string
  transfer.begin?: string
  transfer.check?: string
  transfer.end?: string
  transfer.export?: string
  transfer.import?: string
  transfer.open?: string
  transfer.read?: string
  transfer.wait?: string
  transfer.write?: string
  undo?: string
  zone.isolate?: string
  zone.kill?: string
  zone.latency?: string
  zone.pause?: string
  zone.restart?: string
  zone.resume?: string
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
  resets?: number
  sent: number
  waiting?: <LabState.links[].counts.waiting>
LabState.links[].counts.waiting:
  bytes: number
  connections: number
LabState.links[].settings:
  bandwidth?: null | number
  blocked: boolean
  duplicate: number
  latency: <CommandParams.link.set.settings.latency> | <CommandParams.link.set.settings.latency~2> | <CommandParams.link.set.settings.latency~3> | null
  loss: number
  reorder: number
LabState.load:
  client?: <LabState.load.client>
  failed: number
  ok: number
  opsPerSecond: number
  running: boolean
  skipped?: number
  to?: '"all" | "running"'
LabState.load.client:
  backoff: number
  budget?: number
  deadline?: number
  idempotent?: boolean
  keys: '"uniform" | "zipfian"'
  retries: number
  retryOn: '"other-node" | "same-node"'
  timeout: number
LabState.nodes:
  "[]": <LabState.nodes[]>
  "[push]": "true"
LabState.nodes[]:
  address: string
  clockOffsetMs?: number
  clockStore: string
  dataDir: string
  error: null | string
  id: string
  life: null | number
  pid: null | number
  refusals?: <LabState.joined.refusals>
  status: '"failed" | "killed" | "paused" | "running" | "starting" | "stopped" | "stopping" | "unreachable"'
  storage: <LabState.nodes[].storage>
  zone?: string
LabState.nodes[].storage:
  clockWrappers?: <CommandParams.cluster.new.storage.clockWrappers>
  log: '"file" | "memory" | "sqlite"'
  logDir?: string
  logRetention?: string
  recovery: '"rebuild" | "salvage" | "strict" | "truncate"'
  segmentSize?: string
  snapshots: '"file" | "memory" | "sqlite"'
  sync: '"commit" | "group" | "off"'
LabState.partition:
  cut: <SessionInfo.conditions>
  groups: <CommandParams.partition.make.groups>
  id: number
  kind: '"bridge" | "custom" | "halves" | "isolate" | "majorities-ring" | "one-way"'
  zone?: string
ProgramState:
  about: string
  misbehaviours: <ProgramState.misbehaviours>
  requests: <call partition.make.groups[]>
ProgramState.misbehaviours:
  "[]": <ProgramState.misbehaviours[]>
ProgramState.misbehaviours[]:
  count: number
  isFatal: boolean
  kind: string
  node: string
  text: string
StudioState:
  algorithm?: <WatchedFile>
  experiment?: <ExperimentState>
  hunt: <HuntState> | null
  run: <ScenarioRunState> | null
  speed?: <SpeedState>
WatchedFile:
  path: string
  problem: null | string
  sha256: string
ExperimentState:
  done: number
  error: null | string
  of: number
  real?: <RealRunState>
  share: number
  status: '"cancelled" | "failed" | "over" | "running"'
RealRunState:
  column: number
  error: null | string
  share: number
  status: '"cancelled" | "failed" | "over" | "running"'
HuntState:
  checked?: <HuntChecks>
  done: number
  error: null | string
  failures: <HuntState.failures>
  from: number
  opened?: <OpenedHunt>
  reached: <AddedSlide.events>
  scenario: string
  seedsPerSecond: number
  status: '"cancelled" | "failed" | "over" | "running"'
  to: number
HuntChecks:
  expectations: <call partition.make.groups[]>
  fixedFaults: <call partition.make.groups[]>
  operations: number
  randomFaults: <call partition.make.groups[]>
  runs: number
HuntState.failures:
  "[]": <HuntFailure>
HuntFailure:
  found: string
  group?: <HuntFailure.group>
  isUnjudged?: boolean
  minimised: <HuntFailure.minimised> | null
  proof: null | number
  recording?: string
  seed: number
  session: null | string
  words: string
HuntFailure.group:
  count: number
  seeds: <ExpectationResult.proof>
HuntFailure.minimised:
  faults: <MinimisedRun.actions>
  nodes: <MinimisedRun.actions>
  operations: <MinimisedRun.actions>
  path: string
OpenedHunt:
  failures: number
  folder: string
  gaps: <OpenedHunt.gaps>
  groups: number
  scenario: null | string
  shardsWithGaps: number
  version: string
OpenedHunt.gaps:
  "[]": <OpenedHunt.gaps[]>
OpenedHunt.gaps[]:
  command: string
  missing: number
  seeds: string
  shard: <OpenedHunt.gaps[].shard>
OpenedHunt.gaps[].shard:
  index: number
  of: number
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
  world: '"real" | "recorded" | "simulated"'
ScenarioRunState.progress:
  of: number
  step: number
  words: string
ScenarioRunState.steps:
  "[]": <PlayedStep>
PlayedStep:
  event: null | number
  words: string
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
SystemState:
  clientsAt: null | string
  misbehaviours: <ProgramState.misbehaviours>
  nodes: <SystemState.nodes>
SystemState.nodes:
  "[string]": <SystemState.nodes[string]>
SystemState.nodes[string]:
  addresses: <SystemState.nodes[string].addresses>
  folder: string
  role: null | string
SystemState.nodes[string].addresses:
  "[string]": <PortAddresses>
PortAddresses:
  advertise?: string
  listen: string
CommandResults.link.reset:
  connections: number
CommandResults.merkle.compare:
  exchange: null | string
CommandResults.merkle.differ:
  key: string
CommandResults.node.call:
  result: unknown
  sent?: unknown
FoundRecord:
  count?: number
  kind: '"found"'
  place: <FoundRecord.place> | null
  places?: <FoundRecord.places>
FoundRecord.place:
  file: string
  offset: number
  ordinal: number
FoundRecord.places:
  "[]": <FoundRecord.place>
LogIndexing:
  kind: '"indexing"'
  recent?: <ReplayedLog>
  rows: number
ReplayedLog:
  before: <ReplayedLog.before>
  hasMore: boolean
  kind: '"replayed"'
  last: number
  otherCount: number
  others: <ReplayedLog.others>
  rows: <ReplayedLog.others>
ReplayedLog.before:
  "[]": <ReplayedLog.before[]> | null
ReplayedLog.before[]:
  "[]": <StoredValue>
StoredValue:
  text: null | string
  version: null | string
ReplayedLog.others:
  "[]": <ReplayedRow>
ReplayedRow:
  atEnd: <ReplayedLog.before[]> | null
  atPosition: <ReplayedLog.before[]> | null
  key: string
  scope: string
CommandResults.node.records:
  next: <CommandParams.node.records.after> | null
  records: <CommandResults.node.records.records>
CommandResults.node.records.records:
  "[]": <RecordView>
  "[push]": "true"
RecordView:
  at: number
  bytes: number
  clock: <AddedSlide.events>
  file: string
  index: number
  key: string
  meaning?: <DataChange> | <RecordView.meaning>
  module: string
  offset: number
  ordinal: number
  origin: null | string
  position: number
  problem: null | string
  replicas: <SessionInfo.conditions>
  row: string
  table: string
  term: number
  type: string
DataChange:
  key: string
  kind: '"data"'
  removal?: string
  scope: string
  source: string
  values: <ReplayedLog.before[]>
RecordView.meaning:
  about: string
  kind: '"bookkeeping"'
NodeStorage:
  clock: <NodeStorage.clock>
  copies: <NodeStorage.copies>
  dataDir: string
  faults: <SessionInfo.conditions>
  kinds: <NodeStorage.kinds>
  lastStart?: <NodeStorage.lastStart>
  log: <NodeStorage.log>
  node: string
  recovery: <SessionInfo.conditions>
  setAside: <NodeStorage.setAside>
  snapshots: <NodeStorage.snapshots>
  snapshotting: <NodeStorage.snapshotting> | null
  source: '"files" | "live"'
NodeStorage.clock:
  file: null | string
  kind: string
  problem: null | string
  value: <AddedSlide.events> | null
NodeStorage.copies:
  "[]": <DiskCopy>
DiskCopy:
  at: number
  bytes: number
  label: string
NodeStorage.kinds:
  clockWrappers?: <CommandParams.cluster.new.storage.clockWrappers>
  clocks: string
  log: '"file" | "memory" | "sqlite"'
  logDir?: string
  logRetention?: string
  recovery: '"rebuild" | "salvage" | "strict" | "truncate"'
  segmentSize?: string
  snapshots: '"file" | "memory" | "sqlite"'
  sync: '"commit" | "group" | "off"'
NodeStorage.lastStart:
  isUnusual: boolean
  position: number
NodeStorage.log:
  bytes: number
  damage: <NodeStorage.log.damage>
  durable: null | number
  first: number
  isChecking?: boolean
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
  clock?: <AddedSlide.events>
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
  aliases?: <call partition.make.groups[]>
  codeFiles?: <call partition.make.groups[]>
  error: null | string
  hasSlides: boolean
  hasStorm?: "true"
  id: string
  isDemonstration?: "true"
  isOnlyReal?: "true"
  isRecorded?: "true"
  lesson: null | number
  name: string
  path: string
  predict: null | string
  setting: null | string
  summary: null | string
CommandResults.scenario.open:
  scenario: null | string
CommandResults.scenario.start:
  run: string
CommandResults.session.list:
  sessions: <CommandResults.session.list.sessions>
CommandResults.session.list.sessions:
  "[]": <SessionInfo>
  "[push]": "true"
CommandResults.session.source:
  source: <Source> | null
Source:
  changes?: <Source.changes>
  file: string
  finding?: <Source.finding>
  format: "1"
  holds: boolean
  kind: '"scenario" | "sketch"'
  recorded?: <Source.recorded>
  seed: number
  text: string
Source.changes:
  "[]": <Source.changes[]>
  "[push]": "true"
Source.changes[]:
  events: <AlgorithmRun.events>
  holds: boolean
Source.finding:
  expected: null | string
  found: string
  proof: <AddedSlide.marked>
  verdict: '"holds" | "unknown" | "violated"'
Source.recorded:
  changes: <Source.changes>
  server: string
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
SystemDescription:
  commands: <call partition.make.groups[]>
  kind: string
  missing?: string
  system: <SystemInfo>
  version: string
CommandResults.transfer.read:
  piece: string
CommandResults.transfer.wait:
  outcome: <TransferOutcome> | null
  progress: <TransferProgress>
TransferOutcome:
  bytes: number
  model?: string
  notes: <call partition.make.groups[]>
  sessions: <TransferOutcome.sessions>
TransferOutcome.sessions:
  "[]": <SessionInfo>
TransferProgress:
  share: null | number
  words: string
CommandResults.undo:
  now: null | string
  undone: null | string
Definition:
  about?: string
  actions?: <Definition.actions>
  always?: <Algorithm.always>
  atEnd?: <Algorithm.always>
  crashes?: number
  disk?: <Algorithm.disk>
  duration?: number
  inputs?: <Algorithm.inputs>
  label?: <Algorithm.label>
  links?: '"fifo" | "lossy" | "unordered"'
  maxDelay?: null | number
  name?: string
  neighbours?: '"ring" | <Algorithm.neighbours>'
  nodes: <call partition.make.groups[]>
  on?: <lightcone maelstrom serve>
  options?: generic Options
  restarts?: boolean
  sometimes?: <Algorithm.always>
  start?: <Definition.start>
  state?: <Algorithm.state>
  timers?: <Definition.timers>
  traitor?: <Handlers~2>
  traitors?: number
Definition.actions:
  "[string]": <Action>
Definition.start:
  (1): generic Node
  (): unknown
Definition.timers:
  "[string]": <Definition.start>
Handlers~2:
  actions?: <Definition.actions>
  on?: <lightcone maelstrom serve>
  start?: <Definition.start>
  timers?: <Definition.timers>
Draw:
  below: <Draw.below>
  between: <Draw.between>
  chance: <Draw.chance>
  exponential: <Draw.below>
  one: <Draw.one>
  share: <Draw.between>
  shuffled: <Draw.shuffled>
  two: <Draw.two>
  weighted: <Draw.weighted>
Draw.below:
  (1): number
  (): number
Draw.between:
  (1): number
  (2): number
  (): number
Draw.chance:
  (1): number
  (): boolean
Draw.one:
  (1): <Draw.one(1)>
  (): generic Item
Draw.one(1):
  "[]": generic Item
Draw.shuffled:
  (1): <Draw.one(1)>
  (): <Draw.shuffled()>
Draw.shuffled():
  "[]": generic Item
  "[push]": "true"
Draw.two:
  (1): <Draw.one(1)>
  (): <Draw.two()>
Draw.two():
  "[0]": generic Item
  "[1]": generic Item
Draw.weighted:
  (1): <lightcone maelstrom serve>
  (): generic Name
DriverLab:
  address: <DriverLab.address>
  advertised: <DriverLab.advertised>
  client: string
  dial: <DriverLab.dial>
  dir: string
  http: <DriverLab.http>
  node: string
  nodeAt: <DriverLab.nodeAt>
  nodes: <call partition.make.groups[]>
  refused: <DriverLab.refused>
  run: <DriverLab.run>
  settings: <DriverLab.settings>
  signal: <DriverLab.signal>
DriverLab.address:
  (1): string
  (2): string
  (): <DriverLab.address()>
DriverLab.address():
  "[class]": Promise
  "[Promise 1]": <DriverLab.address()[Promise 1]>
DriverLab.address()[Promise 1]:
  host: string
  port: number
DriverLab.advertised:
  (1): string
  (2): string
  (): number
DriverLab.dial:
  (1): string
  (2): string
  (): <DriverLab.dial()>
DriverLab.dial():
  "[class]": Promise
  "[Promise 1]": <DriverLab.dial()[Promise 1]>
DriverLab.dial()[Promise 1]:
  "[class]": Socket
DriverLab.http:
  (1): string
  (2): string
  (3)?: <HttpRequest>
  (): <DriverLab.http()>
HttpRequest:
  body?: unknown
  headers?: <FaultFigures.zones>
  method?: string
  path?: string
DriverLab.http():
  "[class]": Promise
  "[Promise 1]": <HttpReply>
HttpReply:
  headers: <HttpReply.headers>
  json: unknown
  status: number
  text: string
HttpReply.headers:
  "[string]": <SessionInfo.conditions> | string | undefined
DriverLab.nodeAt:
  (1): number | string
  (): <DriverLab.nodeAt()> | null
DriverLab.nodeAt():
  node: string
  port: string
DriverLab.refused:
  (1)?: string
  (): <DriverLab.refused()>
DriverLab.refused():
  "[class]": Error
DriverLab.run:
  (1): <KindInfo.settings[].choices>
  (): <DriverLab.run()>
DriverLab.run():
  "[class]": Promise
  "[Promise 1]": <DriverLab.run()[Promise 1]>
DriverLab.run()[Promise 1]:
  code: null | number
  stderr: string
  stdout: string
DriverLab.settings:
  "[string]": boolean | number | string
DriverLab.signal:
  "[class]": AbortSignal
ExperimentPlan:
  conditions: <call partition.make.groups[]>
  leftOut: <call partition.make.groups[]>
  name: string
  requests: number
ExperimentResults:
  experiment.cancel: <lightcone maelstrom serve>
  experiment.plan: <ExperimentOffer>
  experiment.record: <call session.source>
  experiment.result: <Experiment>
  experiment.run: <lightcone maelstrom serve>
  experiment.scenario: <CommandParams.algorithm.describe.code>
  experiment.start: <Experiment>
ExplainingNode:
  after: <AlgorithmNode.after>
  all: <call partition.make.groups[]>
  cancel: <AlgorithmNode.cancel>
  disk: generic Disk
  explain: <AlgorithmNode.explain>
  id: string
  neighbours: <call partition.make.groups[]>
  now: <AlgorithmNode.now>
  options: <lightcone maelstrom serve>
  output: <AlgorithmNode.output>
  peers: <call partition.make.groups[]>
  random: <AlgorithmNode.now>
  send: <AlgorithmNode.send>
  state: generic State
FaultPeriod:
  from: number
  sides: <call partition.make.groups>
  title: string
  to: number
  zones?: <FaultFigures.zones>
FinalRead:
  f: generic F
  input?: unknown
  key?: null | number | string
HandChoices:
  exact?: <JobAnswer~6.exact>
  holdsAll: boolean
  steps: <HandChoices.steps>
  variant: <Variant>
HandChoices.steps:
  "[]": generic Step
HandResults:
  hand.cancel: <lightcone maelstrom serve>
  hand.continue: <CommandResults.hand.continue>
  hand.deliver: <StillWaiting>
  hand.deliverAll: <StillWaiting>
  hand.drop: <StillWaiting>
  hand.duplicate: <StillWaiting>
  hand.passTime: <CommandResults.hand.passTime>
  hand.set: <StillWaiting>
  hand.steps: <CommandResults.hand.steps>
IncludedSystem:
  nodes: <call partition.make.groups[]>
  path: string
  system: <System>
System:
  about: string
  driver?: string
  files: <System.files>
  format: "1"
  include?: <System.include>
  included?: <System.included>
  leaders: <SessionInfo.conditions>
  lists: <System.lists>
  log: <system.log>
  name: string
  nodes: <SessionInfo.conditions>
  operations: <SessionInfo.conditions>
  ports: <System.ports>
  processes: <System.processes>
  programs: <System.programs>
  ready: <System.ready>
  ready-within: number
  root: boolean
  settings: <SystemInfo.settings>
  setup: <System.setup>
  timeout: number
System.files:
  "[]": <System.files[]>
  "[push]": "true"
System.files[]:
  before-setup: boolean
  except?: <SessionInfo.conditions>
  if?: <System.files[].if>
  only?: <SessionInfo.conditions>
  path: string
  text: string
System.files[].if:
  "[string]": <System.files[].if[string]> | boolean | number | string
System.files[].if[string]:
  "[]": boolean | number | string
  "[push]": "true"
System.include:
  "[string]": <System.include[string]>
System.include[string]:
  nodes?: <SessionInfo.conditions>
  settings: <DriverLab.settings>
  system: string
System.included:
  "[string]": <IncludedSystem>
System.lists:
  "[string]": <System.lists[string]>
System.lists[string]:
  each: string
  except?: <SessionInfo.conditions>
  if?: <System.files[].if>
  join: string
  of?: string
  only?: <SessionInfo.conditions>
  others: boolean
  self?: string
System.ports:
  "[string]": <System.ports[string]>
System.ports[string]:
  between-nodes?: '"both" | "tcp" | "udp"'
  decode?: '"etcd-raft" | "http" | "postgres" | "resp"'
  follows?: <System.ports[string].follows>
  heartbeats?: string
  setting?: string
System.ports[string].follows:
  by: number
  port: string
System.processes:
  "[string]": <System.processes[string]>
System.processes[string]:
  after: <SessionInfo.conditions>
  clients?: boolean
  cwd?: string
  env: <FaultFigures.zones>
  except?: <SessionInfo.conditions>
  if?: <System.files[].if>
  listens?: <SessionInfo.conditions>
  only?: <SessionInfo.conditions>
  restart?: boolean
  run: <System.processes[string].run>
  stop?: '"SIGINT" | "SIGQUIT" | "SIGTERM"'
System.processes[string].run:
  "[]": <System.processes[string].run[]> | string
  "[push]": "true"
System.processes[string].run[]:
  args: <SessionInfo.conditions>
  except?: <SessionInfo.conditions>
  for?: string
  if?: <System.files[].if>
  only?: <SessionInfo.conditions>
System.programs:
  "[string]": <System.programs[string]>
System.programs[string]:
  folders: <SessionInfo.conditions>
  install: <system.programs[string].install>
System.ready:
  "[]": <System.ready[]>
  "[push]": "true"
System.ready[]:
  cwd?: string
  env: <FaultFigures.zones>
  except?: <SessionInfo.conditions>
  if?: <System.files[].if>
  only?: <SessionInfo.conditions>
  prints?: string
  run: <System.processes[string].run>
System.setup:
  "[]": <System.setup[]>
  "[push]": "true"
System.setup[]:
  cwd?: string
  env: <FaultFigures.zones>
  except?: <SessionInfo.conditions>
  if?: <System.files[].if>
  needs: <SessionInfo.conditions>
  once?: boolean
  only?: <SessionInfo.conditions>
  run: <System.processes[string].run>
  stdin?: string
Invariant:
  (1): <Invariant(1)>
  (): <Invariant()>
Invariant(1):
  "[]": generic Of
  "[push]": "true"
Invariant():
  "[class]": Iterable
  "[Iterable 1]": <Violation>
  "[Iterable 2]": unknown
  "[Iterable 3]": unknown
Violation:
  message: string
  operations: <Violation.operations>
Violation.operations:
  "[]": <CommandParams.hand.deliver>
JobResults:
  algorithm.describe: <JobAnswer~2>
  algorithm.explore: <JobAnswer~3>
  algorithm.hunt: <JobAnswer~4>
  algorithm.minimise: <MinimisedRun>
  algorithm.simulate: <AlgorithmRun>
  algorithm.step: <HandRun>
  algorithm.steps: <JobAnswer~5> | <JobAnswer~6>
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
  new(1): '"bad_input" | "bad_session_file" | "compare_failed" | "internal" | "needs_agreement" | "newer_version" | "node_failed" | "not_leader" | "port_in_use" | "refused" | "timed_out" | "unknown_node" | "unknown_session" | "unreachable" | "unsupported_format" | "wrong_state"'
  new(2): string
  new(3)?: boolean
  new(4)?: '"history_file" | "unsupported_format"'
  new(5)?: <class LabError.new(5)> | <class LabError.new(5)~2>
  new(): <class LabError.new()>
class LabError.new(5):
  kind: '"node"'
  node: string
class LabError.new(5)~2:
  kind: '"replicas"'
  lower?: '"r" | "w"'
class LabError.new():
  code: '"bad_input" | "bad_session_file" | "compare_failed" | "internal" | "needs_agreement" | "newer_version" | "node_failed" | "not_leader" | "port_in_use" | "refused" | "timed_out" | "unknown_node" | "unknown_session" | "unreachable" | "unsupported_format" | "wrong_state"'
  definite: boolean
  reason?: '"history_file" | "unsupported_format"'
  shortfall?: <class LabError.new(5)> | <class LabError.new(5)~2>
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
LateCount:
  failedLater: number
LoadedSystem:
  path: string
  system: <System>
LogLine:
  process: string
  text: string
MessageContent:
  key?: string
  request?: string
  values?: <call partition.make.groups[]>
  words: string
NodeState~2:
  disk: generic Disk
  id: string
  state: generic State
  traitor: boolean
  up: boolean
ObservedNode~2:
  disk: generic Disk
  id: string
  outputs: <Json>
  state: generic State
  traitor: boolean
  up: boolean
OperationOf:
  call: <OperationOf.call>
  input?: <OperationOf.input>
  key?: <OperationOf.key>
  reads?: boolean
  weight?: number
OperationOf.call:
  (1): <OperationOf.call(1)>
  (2): generic Lab
  (): generic Output
OperationOf.call(1):
  input: generic Input
  key: string
OperationOf.input:
  (1): <WorkloadDraw>
  (): generic Input | undefined
WorkloadDraw:
  answered: <WorkloadDraw.answered>
  below: <Draw.below>
  between: <Draw.between>
  chance: <Draw.chance>
  one: <Draw.one>
  shuffled: <Draw.shuffled>
  two: <Draw.two>
  unique: <AlgorithmNode.now>
WorkloadDraw.answered:
  (1): string
  (): <WorkloadDraw.answered()>
WorkloadDraw.answered():
  "[]": <WorkloadDraw.answered()[]>
WorkloadDraw.answered()[]:
  input: unknown
  key: null | string
  output: unknown
OperationOf.key:
  (1): <WorkloadDraw>
  (2): generic Input
  (): number | string
Operations:
  "[string]": <OperationOf~2>
OperationOf~2:
  call: <OperationOf~2.call>
  input?: <OperationOf~2.input>
  key?: <OperationOf~2.key>
  reads?: boolean
  weight?: number
OperationOf~2.call:
  (1): <OperationOf~2.call(1)>
  (2): unknown
  (): unknown
OperationOf~2.call(1):
  input: unknown
  key: string
OperationOf~2.input:
  (1): <WorkloadDraw>
  (): unknown
OperationOf~2.key:
  (1): <WorkloadDraw>
  (2): unknown
  (): number | string
P99Requests:
  p99Requests?: <PhaseFigures.p99Requests>
PassedTime:
  ms: number
  until: '"cancel" | "limit" | "message" | "request"'
PhaseTally:
  attempts?: number
  failed: number
  failedLater: number
  failures?: <FailureCourse>
  isFailing: boolean
  requests: number
  witness: '"client" | "node" | "old" | "part"'
Phases:
  after: <call annotations.change.deck.put[].span> | null
  alongside: <call partition.make.groups[]>
  before: <call annotations.change.deck.put[].span>
  during: <call annotations.change.deck.put[].span>
Place:
  address?: string
  dataDir?: string
Properties:
  "[string]": <Properties[string]>
Properties[string]:
  (1): <Properties[string](1)>
  (): boolean
Properties[string](1):
  "[]": <ObservedNode~2>
RaftResults:
  raft.campaign: <lightcone maelstrom serve>
  raft.isolateLeader: <RaftLeader>
  raft.killLeader: <RaftLeader>
  raft.leader: <CommandResults.raft.leader>
  raft.transfer: <lightcone maelstrom serve>
  raft.voters: <lightcone maelstrom serve>
Recorded:
  f: generic F
  id: number
  input: generic Input
  invoked: number
  isFinal: boolean
  key: null | string
  node: null | string
  outcome: '"ok"'
  output: generic Output
  process: string
  returned: number
Recorded~2:
  f: generic F
  id: number
  input: generic Input
  invoked: number
  isFinal: "false"
  key: null | string
  node: null | string
  outcome: '"fail" | "unknown"'
  output: "null"
  process: string
  returned: number
Rules:
  check?: <Invariant> | <Rules.check>
  model?: <SequentialModel>
  sometimes?: <Rules.sometimes>
Rules.check:
  "[string]": <Invariant>
SequentialModel:
  init: <SequentialModel.init>
  step: <SequentialModel.step>
SequentialModel.init:
  (): generic State
SequentialModel.step:
  (1): generic State
  (2): Asked<Of>
  (): <SequentialModel.step()>
SequentialModel.step():
  output?: unknown
  state?: NoInfer<State>
Rules.sometimes:
  "[string]": <Rules.sometimes[string]>
Rules.sometimes[string]:
  (1): <Invariant(1)>
  (): boolean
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
  sql.cancel: <lightcone maelstrom serve>
  sql.query: <SqlAnswer>
StorageView:
  clock: <NodeStorage.clock>
  dataDir: string
  faults: <SessionInfo.conditions>
  kinds: <NodeStorage.kinds>
  lastStart?: <NodeStorage.lastStart>
  log: <NodeStorage.log>
  node: string
  recovery: <SessionInfo.conditions>
  setAside: <NodeStorage.setAside>
  snapshots: <NodeStorage.snapshots>
  snapshotting: <NodeStorage.snapshotting> | null
  source: '"files" | "live"'
StudioResults:
  experiment.cancel: <lightcone maelstrom serve>
  experiment.plan: <ExperimentOffer>
  experiment.record: <call session.source>
  experiment.result: <Experiment>
  experiment.run: <lightcone maelstrom serve>
  experiment.scenario: <CommandParams.algorithm.describe.code>
  experiment.start: <Experiment>
  hunt.cancel: <lightcone maelstrom serve>
  hunt.list: <CommandResults.hunt.list>
  hunt.open: <lightcone maelstrom serve>
  hunt.start: <lightcone maelstrom serve>
  scenario.cancel: <lightcone maelstrom serve>
  scenario.list: <CommandResults.scenario.list>
  scenario.open: <CommandResults.scenario.open>
  scenario.record: <call session.source>
  scenario.start: <CommandResults.scenario.start>
  speed.cancel: <lightcone maelstrom serve>
  speed.start: <lightcone maelstrom serve>
SystemView:
  addresses: <SystemState.nodes[string].addresses>
  folder: string
  log: <SystemView.log>
  misbehaviours: <ProgramState.misbehaviours>
  pids: <AddedSlide.events>
  role: null | string
SystemView.log:
  "[]": <LogLine>
TraceEvent:
  at: number
  clock: <AddedSlide.events> | null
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
  transfer.check: <lightcone maelstrom serve>
  transfer.end: <lightcone maelstrom serve>
  transfer.export: <lightcone maelstrom serve>
  transfer.import: <lightcone maelstrom serve>
  transfer.open: <lightcone maelstrom serve>
  transfer.read: <CommandResults.transfer.read>
  transfer.wait: <CommandResults.transfer.wait>
  transfer.write: <lightcone maelstrom serve>
Verdict:
  checker: string
  counterExample?: <CounterExample>
  evidence?: <Evidence>
  notes?: <call partition.make.groups[]>
  operations: number
  summary: string
  verdict: '"invalid" | "unknown" | "valid"'
WorkloadDefinition:
  check?: <Invariant~2> | <WorkloadDefinition.check>
  finalReads: <WorkloadDefinition.finalReads> | <WorkloadDefinition.finalReads~2>
  isEventual?: boolean
  model?: <SequentialModel~2>
  operations: generic All
  sometimes?: <WorkloadDefinition.sometimes>
Invariant~2:
  (1): <Invariant~2(1)>
  (): <Invariant()>
Invariant~2(1):
  "[]": RecordedOf<All>
  "[push]": "true"
WorkloadDefinition.check:
  "[string]": <Invariant~2>
WorkloadDefinition.finalReads:
  "[]": <FinalRead~2> | string
FinalRead~2:
  f: string
  input?: unknown
  key?: null | number | string
WorkloadDefinition.finalReads~2:
  (1): <Invariant~2(1)>
  (): <WorkloadDefinition.finalReads>
SequentialModel~2:
  init: <SequentialModel.init>
  step: <SequentialModel~2.step>
SequentialModel~2.step:
  (1): generic State
  (2): Asked<RecordedOf<All>>
  (): <SequentialModel.step()>
WorkloadDefinition.sometimes:
  "[string]": <WorkloadDefinition.sometimes[string]>
WorkloadDefinition.sometimes[string]:
  (1): <Invariant~2(1)>
  (): boolean
algorithm:
  (1)?: <lightcone maelstrom serve>
  (): <algorithm()>
algorithm():
  (1): <Definition~2>
  (): <Algorithm>
Definition~2:
  about?: string
  actions?: <Definition~2.actions>
  always?: <Algorithm.always>
  atEnd?: <Algorithm.always>
  crashes?: number
  disk?: <Algorithm.disk>
  duration?: number
  inputs?: <Algorithm.inputs>
  label?: <Algorithm.label>
  links?: '"fifo" | "lossy" | "unordered"'
  maxDelay?: null | number
  name?: string
  neighbours?: '"ring" | <Algorithm.neighbours>'
  nodes: <call partition.make.groups[]>
  on?: <lightcone maelstrom serve>
  options?: generic Options
  restarts?: boolean
  sometimes?: <Algorithm.always>
  start?: <Definition~2.start>
  state?: <Algorithm.state>
  timers?: <Definition~2.timers>
  traitor?: <Handlers~3>
  traitors?: number
Definition~2.actions:
  "[string]": <Definition~2.actions[string]>
Definition~2.actions[string]:
  (1): <ExplainingNode~2>
  (2): <Json> | <Json~2> | boolean | null | number | string
  (): unknown
ExplainingNode~2:
  after: <AlgorithmNode.after>
  all: <call partition.make.groups[]>
  cancel: <AlgorithmNode.cancel>
  disk: NoInfer<Disk>
  explain: <AlgorithmNode.explain>
  id: string
  neighbours: <call partition.make.groups[]>
  now: <AlgorithmNode.now>
  options: <lightcone maelstrom serve>
  output: <AlgorithmNode.output>
  peers: <call partition.make.groups[]>
  random: <AlgorithmNode.now>
  send: <AlgorithmNode.send>
  state: NoInfer<State>
Definition~2.start:
  (1): <ExplainingNode~2>
  (): unknown
Definition~2.timers:
  "[string]": <Definition~2.start>
Handlers~3:
  actions?: <Definition~2.actions>
  on?: <lightcone maelstrom serve>
  start?: <Definition~2.start>
  timers?: <Definition~2.timers>
connect:
  (1)?: <Place>
  (): <connect()>
connect():
  "[class]": Promise
  "[Promise 1]": <Lab>
operation:
  (1): <OperationOf~3>
  (): <OperationOf~3>
OperationOf~3:
  call: <OperationOf~3.call>
  input?: <OperationOf.input>
  key?: <OperationOf.key>
  reads?: boolean
  weight?: number
OperationOf~3.call:
  (1): <OperationOf.call(1)>
  (2): <DriverLab>
  (): generic Output
workload:
  (1): <WorkloadDefinition>
  (): <WorkloadDefinition>
Anomaly~2:
  count?: number
  cycle?: <Anomaly~2.cycle>
  expected?: <Dependency~2.value> | <Numeral> | <Value~2> | boolean | null | number | string
  key: null | string
  kind: '"aborted" | "conflict" | "cycle" | "doubled" | "intermediate" | "internal" | "lost" | "miscounted" | "reordered" | "skipped" | "stale" | "unexpected" | "unordered"'
  name?: string
  offset?: number
  saw?: number
  value?: <Dependency~2.value> | <Numeral> | <Value~2> | boolean | null | number | string
  wrote?: number
Anomaly~2.cycle:
  "[]": <Dependency~2>
Dependency~2:
  basis?: string
  from: number
  key?: string
  to: number
  value?: <Dependency~2.value> | <Numeral> | <Value~2> | boolean | null | number | string
  why: '"missed" | "overwrote" | "read" | "session" | "time"'
Dependency~2.value:
  "[]": <Dependency~2.value> | <Numeral> | <Value~2> | boolean | null | number | string
Value~2:
  "[string]": <Dependency~2.value> | <Numeral> | <Value~2> | boolean | null | number | string
CheckOptions:
  consistency?: <CheckOptions.consistency>
  initial?: <Dependency~2.value> | <Numeral> | <Value~2> | boolean | null | number | string
  maelstromRules?: boolean
  memoryBytes?: number
  model: '"bank" | "broadcast" | "causal" | "counter" | "echo" | "g-counter" | "g-set" | "kafka" | "kv" | "kv-append" | "lin-kv" | "list-append" | "mutex" | "pn-counter" | "queue" | "register" | "register-cas" | "session" | "set" | "set-full" | "txn-list-append" | "txn-rw-register" | "unique-ids" | <AnyDefinition> | <Rules~2> | <SequentialModel~3>'
  requireEvidence?: boolean
  timeMs?: number
  total?: <Dependency~2.value> | <Numeral> | <Value~2> | boolean | null | number | string
CheckOptions.consistency:
  "[]": '"monotonic-atomic-view" | "read-atomic" | "read-committed" | "read-uncommitted" | "repeatable-read" | "serializable" | "snapshot-isolation" | "strict-serializable" | "strong-serializable" | "strong-session-serializable" | "strong-session-snapshot-isolation" | "strong-snapshot-isolation"'
AnyDefinition:
  finalReads: unknown
  operations: object
Rules~2:
  check?: <Invariant~3> | <Rules~2.check>
  model?: <SequentialModel~3>
  sometimes?: <Rules~2.sometimes>
Invariant~3:
  (1): <Invariant~3(1)>
  (): <Invariant()>
Invariant~3(1):
  "[]": <Recorded~3> | <Recorded~4>
  "[push]": "true"
Recorded~3:
  f: string
  id: number
  input: unknown
  invoked: number
  isFinal: boolean
  key: null | string
  node: null | string
  outcome: '"ok"'
  output: unknown
  process: string
  returned: number
Recorded~4:
  f: string
  id: number
  input: unknown
  invoked: number
  isFinal: "false"
  key: null | string
  node: null | string
  outcome: '"fail" | "unknown"'
  output: "null"
  process: string
  returned: number
Rules~2.check:
  "[string]": <Invariant~3>
SequentialModel~3:
  init: <Lab.close>
  step: <SequentialModel~3.step>
SequentialModel~3.step:
  (1): unknown
  (2): <SequentialModel~3.step(2)>
  (): <SequentialModel~3.step()>
SequentialModel~3.step(2):
  f: string
  input: unknown
  key: null | string
SequentialModel~3.step():
  output?: unknown
  state?: unknown
Rules~2.sometimes:
  "[string]": <Rules~2.sometimes[string]>
Rules~2.sometimes[string]:
  (1): <Invariant~3(1)>
  (): boolean
History:
  "[]": <Operation>
Operation:
  access?: '"both" | "read" | "write"'
  error?: string
  events?: <CounterExample.events>
  f: string
  held?: <Operation.held>
  id: number
  if?: '"unrecorded" | <HistoryOperation.if~2> | <Operation.if>'
  index?: number
  input: <Dependency~2.value> | <Numeral> | <Value~2> | boolean | null | number | string
  invoked: number
  invokedNs: number
  isFinal?: "true"
  isMismatch?: "true"
  key: null | string
  line?: number
  mayRepeat?: "true"
  node?: string
  outcome: '"fail" | "ok" | "unknown"'
  output: <Dependency~2.value> | <Numeral> | <Value~2> | boolean | null | number | string
  process: string
  reason?: string
  returned: number
  returnedNs: null | number
  servedBy?: string
  token?: string
  version?: number
Operation.held:
  "[]": <HistoryOperation.held[]~2> | <Operation.held[]>
Operation.held[]:
  key: string
  value: <Dependency~2.value> | <Numeral> | <Value~2> | boolean | null | number | string
Operation.if:
  value: <Dependency~2.value> | <Numeral> | <Value~2> | boolean | null | number | string
HistoryEntry:
  f: string
  key?: number | string
  process: number | string
  time?: number
  type: '"fail" | "info" | "invoke" | "ok"'
  value?: <Dependency~2.value> | <Numeral> | <Value~2> | boolean | null | number | string
  "[string]": unknown
class HistoryError:
  new(1): string
  new(2): null | number
  new(3): string
  new(): <class HistoryError.new()>
class HistoryError.new():
  file: string
  line: null | number
Verdict~2:
  checker: string
  counterExample?: <CounterExample~2>
  evidence?: <Evidence>
  notes?: <call partition.make.groups[]>
  operations: number
  summary: string
  verdict: '"invalid" | "unknown" | "valid"'
CounterExample~2:
  anomaly?: <Anomaly~2>
  blame?: <Blame~2>
  cases?: <CounterExample~2.cases>
  check?: string
  events: <CounterExample.events>
  failures?: <History>
  isAbridged?: "true"
  isCutShort?: "true"
  leftOut?: number
  operations: <History>
  order?: <Order~2>
  why: <call partition.make.groups[]>
Blame~2:
  against?: number
  alternatives?: <ExpectationResult.proof>
  causes?: <ExpectationResult.proof>
  operation: number
  reason: string
  value?: <Dependency~2.value> | <Numeral> | <Value~2> | boolean | null | number | string
CounterExample~2.cases:
  count: number
  first: <CounterExample~2.cases.first>
CounterExample~2.cases.first:
  "[]": <CycleCase~2>
CycleCase~2:
  condition: string
  cycle: <Anomaly~2.cycle>
  name: string
Order~2:
  blocked: <Order.blocked>
  object: string
  others?: <History>
  start?: string
  steps: <Order.steps>
checkHistory:
  (1): <History>
  (2): <CheckOptions>
  (): <Verdict~2>
historyOf:
  (1): <historyOf(1)>
  (): <History>
historyOf(1):
  "[class]": Iterable
  "[Iterable 1]": <HistoryEntry>
  "[Iterable 2]": unknown
  "[Iterable 3]": unknown
parseHistory:
  (1): string
  (2)?: <parseHistory(2)>
  (): <History>
parseHistory(2):
  name?: string
  order?: '"index" | "lines" | "time"'
ClockStorePlace:
  cluster: string
  folder: string
  node: string
MakeClockStore:
  (1): <ClockStorePlace>
  (): <MakeClockStore()> | <VectorClockStore>
MakeClockStore():
  "[class]": Promise
  "[Promise 1]": <VectorClockStore>
VectorClockStore:
  close: <VectorClockStore.close>
  delete: <VectorClockStore.delete>
  has: <VectorClockStore.has>
  load: <VectorClockStore.load>
  save: <VectorClockStore.save>
VectorClockStore.close:
  (): <VectorClockStore.close()> | unknown
VectorClockStore.close():
  "[class]": Promise
  "[Promise 1]": unknown
VectorClockStore.delete:
  (1): string
  (): <VectorClockStore.close()> | unknown
VectorClockStore.has:
  (1): string
  (): <VectorClockStore.has()> | boolean
VectorClockStore.has():
  "[class]": Promise
  "[Promise 1]": boolean
VectorClockStore.load:
  (1): string
  (): <AddedSlide.events> | <VectorClockStore.load()> | null
VectorClockStore.load():
  "[class]": Promise
  "[Promise 1]": <AddedSlide.events> | null
VectorClockStore.save:
  (1): string
  (2): <AddedSlide.events>
  (): <VectorClockStore.close()> | unknown
MeasuredStore:
  close: <VectorClockStore.close>
  delete: <VectorClockStore.delete>
  has: <VectorClockStore.has>
  load: <VectorClockStore.load>
  measures: <MeasuredStore.measures>
  save: <VectorClockStore.save>
MeasuredStore.measures:
  delete: <MeasuredStore.measures.delete>
  has: <MeasuredStore.measures.delete>
  load: <MeasuredStore.measures.delete>
  save: <MeasuredStore.measures.delete>
MeasuredStore.measures.delete:
  count: number
  errors: number
  seconds: number
class VectorClockStoreError:
  new(1): '"closed" | "corrupt" | "invalid" | "io" | "locked"'
  new(2): string
  new(3)?: unknown
  new(): <class VectorClockStoreError.new()>
class VectorClockStoreError.new():
  kind: '"closed" | "corrupt" | "invalid" | "io" | "locked"'
batched:
  (1): <VectorClockStore>
  (): <VectorClockStore>
compare:
  (1): <AddedSlide.events>
  (2): <AddedSlide.events>
  (): '"after" | "before" | "concurrent" | "equal"'
fileStore:
  (1): string
  (): <VectorClockStore>
logged:
  (1): <VectorClockStore>
  (2): <AlgorithmNode.cancel>
  (): <VectorClockStore>
measured:
  (1): <VectorClockStore>
  (): <MeasuredStore>
memoryStore:
  (): <VectorClockStore>
merge:
  (1): <AddedSlide.events>
  (2): <AddedSlide.events>
  (): <AddedSlide.events>
retrying:
  (1): <VectorClockStore>
  (2)?: <retrying(2)>
  (): <VectorClockStore>
retrying(2):
  attempts?: number
  firstWaitMs?: number
  longestWaitMs?: number
tick:
  (1): <AddedSlide.events>
  (2): string
  (): <AddedSlide.events>
CallContext:
  node: string
  now: number
  random: <AlgorithmNode.now>
Committed:
  at: number
  clock: <AddedSlide.events>
  mutations: <Committed.mutations>
  position: number
  versions: <AddedSlide.events> | null
Committed.mutations:
  "[]": <Mutation>
Mutation:
  from?: <Provenance>
  key: string
  module: string
  row: <Mutation.row> | <Row> | boolean | null | number | string | undefined
  table: string
Provenance:
  index: number
  op: string
  origin: string
  replicas: <call partition.make.groups[]>
  term: number
Mutation.row:
  "[]": <Mutation.row> | <Row> | boolean | null | number | string
Row:
  "[string]": <Mutation.row> | <Row> | boolean | null | number | string | undefined
Log:
  append: <Log.append>
  close: <Lab.close>
  last: number
  read: <Log.read>
Log.append:
  (1): <Committed.mutations>
  (): number
Log.read:
  (1)?: number
  (): <Log.read()>
Log.read():
  "[class]": Iterable
  "[Iterable 1]": <Committed>
  "[Iterable 2]": unknown
  "[Iterable 3]": unknown
class LogError:
  new(1): '"closed" | "compacted" | "damaged" | "foreign" | "invalid" | "io" | "newer_format"'
  new(2): string
  new(3)?: <class LogError.new(3)>
  new(4)?: unknown
  new(): <class LogError.new()>
class LogError.new(3):
  "[]": <NodeStorage.log.damage[]>
class LogError.new():
  damage: <class LogError.new(3)>
  kind: '"closed" | "compacted" | "damaged" | "foreign" | "invalid" | "io" | "newer_format"'
LogOptions:
  segmentBytes?: number
  sync?: boolean
Migration:
  about: string
  migrate: <Migration.migrate>
  to: number
Migration.migrate:
  (1): <Mutation>
  (): <Committed.mutations>
Module:
  combine?: <Module.combine>
  deleting?: <call partition.make.groups[]>
  migrations: <Module.migrations>
  name: string
  queries: <Module.queries>
  reducers: <Module.reducers>
  tables: <call partition.make.groups[]>
  version: number
Module.combine:
  (1): string
  (2): <Mutation.row> | <Row> | boolean | null | number | string
  (3): <Mutation.row> | <Row> | boolean | null | number | string
  (): <Mutation.row> | <Row> | boolean | null | number | string | undefined
Module.migrations:
  "[]": <Migration>
Module.queries:
  "[string]": <Query>
Query:
  run: <Query.run>
  takes: <call partition.make.groups[]>
Query.run:
  (1): <TableReader>
  (2): unknown
  (): <Mutation.row> | <Row> | boolean | null | number | string
TableReader:
  get: <TableReader.get>
  rows: <TableReader.rows>
TableReader.get:
  (1): string
  (2): string
  (): <Mutation.row> | <Row> | boolean | null | number | string | undefined
TableReader.rows:
  (1): string
  (): <TableReader.rows()>
TableReader.rows():
  "[class]": Iterable
  "[Iterable 1]": <TableReader.rows()[Iterable 1]>
  "[Iterable 2]": unknown
  "[Iterable 3]": unknown
TableReader.rows()[Iterable 1]:
  "[0]": string
  "[1]": <Mutation.row> | <Row> | boolean | null | number | string
Module.reducers:
  "[string]": <Reducer>
Reducer:
  run: <Reducer.run>
  takes: <call partition.make.groups[]>
Reducer.run:
  (1): <TableWriter>
  (2): unknown
  (3): <CallContext>
  (): <Mutation.row> | <Row> | boolean | null | number | string | undefined
TableWriter:
  delete: <AlgorithmNode.explain>
  get: <TableReader.get>
  put: <TableWriter.put>
  rows: <TableReader.rows>
TableWriter.put:
  (1): string
  (2): string
  (3): <Mutation.row> | <Row> | boolean | null | number | string
  (): unknown
class ReducerError:
  new(1): string
  new(2): string
  new(): <class ReducerError.new()>
class ReducerError.new():
  code: string
Report:
  cluster: null | string
  files: <Report.files>
  inUse: boolean
  node: null | string
  path: string
  remarks: <call partition.make.groups[]>
  verdict: '"damaged" | "sound" | "unknown"'
Report.files:
  "[]": <FileReport>
FileReport:
  bytes: number
  contents: string
  damage: <FileReport.damage>
  file: string
  remarks: <call partition.make.groups[]>
  verdict: '"damaged" | "sound" | "unknown"'
  what: '"clock" | "database" | "log segment" | "log table" | "session" | "snapshot"'
FileReport.damage:
  "[]": <Finding>
Finding:
  advice: string
  after: null | number
  before: null | number
  file: string
  kind: '"bad-header" | "checksum" | "content" | "corrupt" | "database" | "gap" | "missing-segment" | "stale" | "torn-tail" | "truncated" | "unreadable"'
  length: null | number
  meaning: string
  message: string
  offset: null | number
Runtime:
  call: <Runtime.call>
  close: <Lab.close>
  query: <Runtime.call>
Runtime.call:
  (1): string
  (2): string
  (3)?: <Mutation.row> | <Row> | boolean | null | number | string
  (): <Mutation.row> | <Row> | boolean | null | number | string
class SchemaError:
  new(1): '"migration_failed" | "newer" | "too_old" | "unknown_module"'
  new(2): string
  new(3)?: unknown
  new(): <class SchemaError.new()>
class SchemaError.new():
  kind: '"migration_failed" | "newer" | "too_old" | "unknown_module"'
openLog:
  (1): string
  (2)?: <LogOptions>
  (): <Log>
openRuntime:
  (1): string
  (2): <openRuntime(2)>
  (3)?: <LogOptions>
  (): <Runtime>
openRuntime(2):
  "[]": <Module>
query:
  (1): generic Types
  (2): <query(2)>
  (): <Query>
query(2):
  (1): <TableReader>
  (2): <ArgumentsOf>
  (): <Mutation.row> | <Row> | boolean | null | number | string | undefined
ArgumentsOf:
  "[string]": "Types[string] extends `${infer Type extends keyof TypesByName}?` ? TypesByName[Type]|undefined : TypesByName[Types[string] & keyof TypesByName]"
readLog:
  (1): string
  (): <readLog()>
readLog():
  "[class]": Promise
  "[Promise 1]": <readLog()[Promise 1]>
readLog()[Promise 1]:
  "[]": <Committed>
  "[push]": "true"
reducer:
  (1): generic Types
  (2): <reducer(2)>
  (): <Reducer>
reducer(2):
  (1): <TableWriter>
  (2): <ArgumentsOf>
  (3): <CallContext>
  (): <Mutation.row> | <Row> | boolean | null | number | string | unknown
replay:
  (1): <Log.read()>
  (2): <Module>
  (): <TableReader>
validate:
  (1): string
  (): <validate()>
validate():
  "[class]": Promise
  "[Promise 1]": <Report>
Answer:
  outcome: '"ok"'
  value: <Json~3> | <Json~4> | boolean | null | number | string
Json~3:
  "[]": <Json~3> | <Json~4> | boolean | null | number | string
Json~4:
  "[string]": <Json~3> | <Json~4> | boolean | null | number | string
Answer~2:
  error: string
  outcome: '"fail" | "unknown"'
  value?: never
Outcome:
  evidence: <Outcome.evidence>
  folder: null | string
  page: null | string
  text: string
  verdict: '"holds" | "unknown" | "violated"'
Outcome.evidence:
  "[]": <Evidence>
RunOptions:
  keep?: boolean
  out?: <RunOptions.out> | string
  seed?: number
  signal?: <DriverLab.signal>
RunOptions.out:
  "[class]": URL
ScenarioOptions:
  allowCode?: boolean
  keep?: boolean
  out?: <RunOptions.out> | string
  seed?: number
  signal?: <DriverLab.signal>
  simulate?: boolean
System~2:
  add: <System~2.add>
  address: <System~2.address>
  call: <System~2.call>
  clock: <System~2.clock>
  clog: <System~2.clog>
  close: <System~2.close>
  cut: <System~2.clog>
  disk: <System~2.disk>
  endRule: <System~2.add>
  flap: <System~2.flap>
  heal: <System~2.heal>
  isolate: <System~2.add>
  isolateLeader: <System~2.isolateLeader>
  isolateZone: <System~2.add>
  kill: <System~2.add>
  killLeader: <System~2.isolateLeader>
  killZone: <System~2.add>
  link: <System~2.link>
  loseAnswers: <System~2.loseAnswers>
  nodes: <call partition.make.groups[]>
  note: <System~2.add>
  oldDisk: <System~2.oldDisk>
  partition: <System~2.partition>
  pause: <System~2.add>
  pauseLeader: <System~2.isolateLeader>
  pauseZone: <System~2.add>
  remove: <System~2.add>
  reset: <System~2.reset>
  restart: <System~2.restart>
  restartZone: <System~2.add>
  resume: <System~2.add>
  resumeZone: <System~2.add>
  rule: <System~2.rule>
  stop: <System~2.add>
  verify: <System~2.verify>
  wait: <System~2.wait>
  waitFor: <System~2.waitFor>
  wipe: <System~2.add>
System~2.add:
  (1)?: <System~2.add(1)>
  (): <VectorClockStore.close()>
System~2.add(1):
  "[0]": string
System~2.address:
  (1): string
  (2): string
  (): <DriverLab.address()[Promise 1]>
System~2.call:
  (1): string
  (2): string
  (3)?: <System~2.call(3)>
  (): <System~2.call()>
System~2.call(3):
  client?: string
  key?: string
  value?: <Json~3> | <Json~4> | boolean | null | number | string
System~2.call():
  "[class]": Promise
  "[Promise 1]": <Answer> | <Answer~2>
System~2.clock:
  (1)?: <System~2.clock(1)>
  (): <VectorClockStore.close()>
System~2.clock(1):
  "[0]": <System~2.clock(1)[0]>
System~2.clock(1)[0]:
  drift?: number
  node: string
  offset: number | string
System~2.clog:
  (1)?: <System~2.clog(1)>
  (): <VectorClockStore.close()>
System~2.clog(1):
  "[0]": <call links.set.links[]>
System~2.close:
  (): <VectorClockStore.close()>
System~2.disk:
  (1)?: <System~2.disk(1)>
  (): <VectorClockStore.close()>
System~2.disk(1):
  "[0]": <System~2.disk(1)[0]>
System~2.disk(1)[0]:
  fail?: <System~2.disk(1)[0].fail>
  full?: boolean
  node: string
  rot?: number
  slow?: number | string
  tear?: boolean
  untilDown?: boolean
System~2.disk(1)[0].fail:
  lasts?: '"always" | "once"'
  nth?: number
  operation: '"rename" | "sync" | "write"'
System~2.flap:
  (1)?: <System~2.flap(1)>
  (): <VectorClockStore.close()>
System~2.flap(1):
  "[0]": <System~2.flap(1)[0]>
System~2.flap(1)[0]:
  down: number | string
  from: string
  to: string
  up: number | string
System~2.heal:
  (1)?: <System~2.heal(1)>
  (): <VectorClockStore.close()>
System~2.heal(1):
  "[0]": '"all" | "cuts"'
System~2.isolateLeader:
  (1)?: <System~2.isolateLeader(1)>
  (): <VectorClockStore.close()>
System~2.isolateLeader(1):
  "[0]": <System~2.isolateLeader(1)[0]> | undefined
System~2.isolateLeader(1)[0]:
  for?: number | string
  group?: number
System~2.link:
  (1)?: <System~2.link(1)>
  (): <VectorClockStore.close()>
System~2.link(1):
  "[0]": <System~2.link(1)[0]> | undefined
System~2.link(1)[0]:
  bandwidth?: null | number | string
  blocked?: boolean
  duplicate?: number
  from?: string
  latency?: <System~2.link(1)[0].latency> | <System~2.link(1)[0].latency~2> | null | number | string
  loss?: number
  reorder?: number
  to?: string
System~2.link(1)[0].latency:
  max: number | string
  min: number | string
System~2.link(1)[0].latency~2:
  mean: number | string
System~2.loseAnswers:
  (1)?: <System~2.loseAnswers(1)>
  (): <VectorClockStore.close()>
System~2.loseAnswers(1):
  "[0]": <CommandParams.answers.lose> | undefined
System~2.oldDisk:
  (1)?: <System~2.oldDisk(1)>
  (): <VectorClockStore.close()>
System~2.oldDisk(1):
  "[0]": <System~2.oldDisk(1)[0]>
System~2.oldDisk(1)[0]:
  node: string
  of: string
System~2.partition:
  (1)?: <System~2.partition(1)>
  (): <VectorClockStore.close()>
System~2.partition(1):
  "[0]": <System~2.partition(1)[0]>
System~2.partition(1)[0]:
  groups: <CommandParams.partition.make.groups>
  partial?: boolean
System~2.reset:
  (1)?: <System~2.reset(1)>
  (): <VectorClockStore.close()>
System~2.reset(1):
  "[0]": <call link.reset> | undefined
System~2.restart:
  (1)?: <System~2.restart(1)>
  (): <VectorClockStore.close()>
System~2.restart(1):
  "[0]": <System~2.restart(1)[0]> | string
System~2.restart(1)[0]:
  clock?: '"keep" | "lose"'
  node: string
System~2.rule:
  (1)?: <System~2.rule(1)>
  (): <VectorClockStore.close()>
System~2.rule(1):
  "[0]": <System~2.rule(1)[0]>
System~2.rule(1)[0]:
  by?: number | string
  do: '"delay" | "drop" | "duplicate" | "hold"'
  from?: string
  key?: string
  message?: string
  name?: string
  nth?: number
  times?: number
  to?: string
System~2.verify:
  (): <System~2.verify()>
System~2.verify():
  "[class]": Promise
  "[Promise 1]": <Outcome>
System~2.wait:
  (1): number | string
  (): <VectorClockStore.close()>
System~2.waitFor:
  (1): <WrittenCondition> | <WrittenCondition~2> | <scenario.steps[].when{calm}> | <scenario.steps[].when{idle}>
  (2)?: <System~2.waitFor(2)>
  (): <VectorClockStore.close()>
WrittenCondition:
  role: <WrittenCondition.role>
WrittenCondition.role:
  count?: number
  is: string
  node?: <SessionInfo.conditions> | string
WrittenCondition~2:
  event: <WrittenCondition~2.event>
WrittenCondition~2.event:
  about?: string
  detail?: <DriverLab.settings>
  key?: string
  name?: string
  node?: string
  nth?: number
  op?: '"consensus" | "delete" | "get" | "internal" | "lab" | "membership" | "put"'
  peer?: string
  status?: '"alive" | "dead" | "left" | "suspect"'
  text?: string
  type?: '"local" | "lost" | "receive" | "send"'
System~2.waitFor(2):
  within?: number | string
SystemOptions:
  calm?: number | string
  expect?: <SystemOptions.expect>
  keep?: boolean
  load?: <SystemOptions.load>
  name?: string
  network?: <WrittenNetwork>
  nodes?: <call partition.make.groups[]> | number
  out?: <RunOptions.out> | string
  seed?: number
  settings?: <Json~4>
  signal?: <DriverLab.signal>
  storm?: <WrittenStorm>
  system: <RunOptions.out> | string
SystemOptions.expect:
  "[]": <WrittenExpectation> | <WrittenExpectation~2> | <WrittenExpectation~3>
WrittenExpectation:
  check: <WrittenExpectation.check>
WrittenExpectation.check:
  consistency?: <WrittenExpectation.check.consistency>
  is?: '"invalid" | "valid"'
  model: '"bank" | "broadcast" | "causal" | "counter" | "echo" | "g-counter" | "g-set" | "kafka" | "kv" | "kv-append" | "lin-kv" | "list-append" | "mutex" | "pn-counter" | "queue" | "register" | "register-cas" | "session" | "set" | "set-full" | "txn-list-append" | "txn-rw-register" | "unique-ids" | "workload"'
  only?: '"strong"'
WrittenExpectation.check.consistency:
  "[]": '"monotonic-atomic-view" | "read-atomic" | "read-committed" | "read-uncommitted" | "repeatable-read" | "serializable" | "snapshot-isolation" | "strict-serializable" | "strong-serializable" | "strong-session-serializable" | "strong-session-snapshot-isolation" | "strong-snapshot-isolation"'
  "[push]": "true"
WrittenExpectation~2:
  event: <WrittenExpectation~2.event>
WrittenExpectation~2.event:
  about?: string
  at-least?: number
  at-most?: number
  count?: number
  detail?: <DriverLab.settings>
  key?: string
  name?: string
  node?: string
  nth?: number
  op?: '"consensus" | "delete" | "get" | "internal" | "lab" | "membership" | "put"'
  peer?: string
  status?: '"alive" | "dead" | "left" | "suspect"'
  text?: string
  type?: '"local" | "lost" | "receive" | "send"'
WrittenExpectation~3:
  operations: <WrittenExpectation~3.operations>
WrittenExpectation~3.operations:
  as?: string
  at-least?: number
  at-most?: number
  client?: string
  count?: number
  error?: string
  f?: string
  key?: string
  node?: string
  outcome?: '"fail" | "ok" | "unknown"'
  result?: <Json~3> | <Json~4> | boolean | null | number | string
  share?: number
  value?: string
  values?: <SessionInfo.conditions>
SystemOptions.load:
  actions?: <SystemOptions.load.actions>
  client?: <SystemOptions.load.client>
  clients?: number
  consistency?: '"any" | "causal" | "eventual" | "strong"'
  contexts?: number
  for?: number | string
  keys?: number
  minOperations?: number
  mix?: <SystemOptions.load.mix>
  n?: number
  prefixes?: <SessionInfo.conditions>
  r?: '"any" | number'
  rate?: number
  replay?: <SystemOptions.load.replay>
  retries?: number
  sloppy?: '"any" | boolean'
  stick?: boolean
  w?: '"any" | number'
  workload?: <RunOptions.out> | string
SystemOptions.load.actions:
  "[string]": <SystemOptions.load.actions[string]>
SystemOptions.load.actions[string]:
  nodes?: <SessionInfo.conditions>
  times?: number
  values?: '"unique" | <SystemOptions.load.actions[string].values>'
SystemOptions.load.actions[string].values:
  "[]": <Json~3> | <Json~4> | boolean | null | number | string
  "[push]": "true"
SystemOptions.load.client:
  backoff?: number | string
  budget?: number
  deadline?: number | string
  idempotent?: boolean
  keys?: '"uniform" | "zipfian"'
  retries?: number
  retryOn?: '"other-node" | "same-node"'
  timeout?: number | string
SystemOptions.load.mix:
  add?: number
  append?: number
  cas?: number
  delete?: number
  get?: number
  mint?: number
  put?: number
  read?: number
SystemOptions.load.replay:
  "[]": <SystemOptions.load.replay[]>
  "[push]": "true"
SystemOptions.load.replay[]:
  after?: <AddedSlide.marked>
  at: number | string
  client: number
  draws?: <AddedSlide.marked>
  f: string
  id: number
  key?: number | string
  picks?: <AddedSlide.marked>
  uses?: <AddedSlide.marked>
  value?: <Json~3> | <Json~4> | boolean | null | number | string
WrittenNetwork:
  bandwidth?: null | number | string
  blocked?: boolean
  duplicate?: number
  latency?: <System~2.link(1)[0].latency> | <System~2.link(1)[0].latency~2> | null | number | string
  loss?: number
  reorder?: number
WrittenStorm:
  crashes?: number
  every?: number | string
  faults: <WrittenStorm.faults>
  for: number | string
  kinds?: number
  longest?: number | string
  restarts?: boolean
  traitors?: number
WrittenStorm.faults:
  "[]": '"campaign" | "clock" | "clog" | "crash" | "delay" | "disk-error" | "duplicate" | "flap" | "isolate" | "isolate-leader" | "join" | "kill" | "kill-leader" | "leave" | "lose-answers" | "lose-clock" | "lose-disk" | "lose-node" | "lose-owners" | "loss" | "one-way" | "partition" | "pause" | "pause-leader" | "recover" | "reorder" | "replace" | "reset" | "rot" | "settings" | "slow-disk" | "slow-leave" | "slow-link" | "stop" | "stop-all" | "stop-several" | "tear" | "transfer" | "voters" | "wipe"'
  "[push]": "true"
class VerdictError:
  new(1): <Outcome>
  new(): <class VerdictError.new()>
class VerdictError.new():
  name: string
  outcome: <Outcome>
startSystem:
  (1): <SystemOptions>
  (): <startSystem()>
startSystem():
  "[class]": Promise
  "[Promise 1]": <System~2>
verifyScenario:
  (1): <RunOptions.out> | string
  (2)?: <ScenarioOptions>
  (): <System~2.verify()>

# yaml-language-server: $schema=../scenario.schema.json
name: A failover of Redis with Sentinel, with the fix
lesson: 46
about: >
  The same partition, but after each write the client sends WAIT 1, and counts the write as done only when a replica has
  confirmed it. There are still two masters, and the old one's write still vanishes, but its client was never told that
  it had succeeded. This is not a guarantee: the sentinels can promote a replica that lacks a confirmed write.
cluster:
  kind: redis-sentinel
  nodes: [A, B, C]
  settings: { wait: 1, successor: next }
steps:
  - do: { call: { node: A, client: at A, request: { kind: add, value: x }, as: before } }
  - when: { event: { type: receive, name: SADD, nth: 2 } }
    do: { isolate: A }
  # The sentinels of B and C have agreed on B, and C follows it.
  - when: { event: { name: log, detail: { note: +switch-master }, nth: 2 } }
    within: 40s
    do: { call: { node: B, client: at B, request: { kind: add, value: y }, as: during } }
    repeat: { times: 10, every: 250ms, until: ok }
  - when: { role: { is: master, count: 2 } }
    do: { call: { node: A, client: at A, request: { kind: add, value: z }, as: cut off } }
  - do: { heal: cuts }
  - when: { role: { is: replica, node: A } }
    within: 40s
    do: { call: { node: A, client: at A, request: { kind: read }, as: after } }
    repeat: { times: 10, every: 250ms, until: ok }
expect:
  - event: { node: B, name: role, detail: { role: master } }
  - operations: { as: before, outcome: ok, count: 1 }
  - operations: { as: during, outcome: ok, count: 1 }
  - operations: { as: cut off, outcome: unknown, count: 1 }
  - operations: { as: after, outcome: ok, count: 1 }
  - check: { model: set-full, is: valid }

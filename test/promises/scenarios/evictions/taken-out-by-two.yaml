# yaml-language-server: $schema=../../../../assets/scenario.schema.json
name: Two nodes begin to take the same node out, each without the other
about: >
  Both raise the record of D to the same version, so their epochs are equal although their records differ. B has the
  record that counts, and hears the other one before A has got it.
cluster: { nodes: [A, B, C, D], n: 3, r: 2, w: 2 }
steps:
  - do: { fill: { node: A, keys: 10 } }
  - do:
      - rule: { do: drop, message: TOPOLOGY, from: A, name: first }
      - rule: { do: drop, message: TOPOLOGY, from: B, name: second }
      - rule: { do: drop, from: A, to: B, name: there }
      - rule: { do: drop, from: B, to: A, name: back }
      - kill: C
      - kill: D
  - { after: 5s, do: { remove: D } }
  - { after: 3s, do: [{ end-rule: there }, { end-rule: back }] }
  - { after: 3s, do: { end-rule: first } }
  - { after: 5s, do: { end-rule: second } }
  - { after: 10s, do: { get: { node: A, key: key-1 } } }
expect:
  - event: { name: move, node: A, detail: { phase: given up }, count: 1 }
  - explained-reads: true

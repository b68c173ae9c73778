# Three nodes, and a lab that joins them. docs/containers.md says how to make the three files in ./secrets.
name: lightcone

x-container: &container
  build: .
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped

x-node: &node
  <<: *container
  command: [node]
  secrets: [secret, tokens]
  stop_grace_period: 1m

x-settings: &settings
  LIGHTCONE_SEED_NODE: node-1:8081,node-2:8081,node-3:8081
  LIGHTCONE_AUTO_CLEANUP: "true"
  LIGHTCONE_SECRET_FILE: /run/secrets/secret
  LIGHTCONE_TOKENS_FILE: /run/secrets/tokens
  # To let the lab pause nodes, block their links and slow their disks, uncomment this line.
  # LIGHTCONE_ALLOW_FAULTS: "true"

services:
  node-1:
    <<: *node
    environment: { <<: *settings, LIGHTCONE_NODE_ID: node-1, LIGHTCONE_ADVERTISE: "node-1:8081" }
    ports: ["127.0.0.1:8081:8081"]
    volumes: ["node-1:/data"]

  node-2:
    <<: *node
    environment: { <<: *settings, LIGHTCONE_NODE_ID: node-2, LIGHTCONE_ADVERTISE: "node-2:8081" }
    ports: ["127.0.0.1:8082:8081"]
    volumes: ["node-2:/data"]

  node-3:
    <<: *node
    environment: { <<: *settings, LIGHTCONE_NODE_ID: node-3, LIGHTCONE_ADVERTISE: "node-3:8081" }
    ports: ["127.0.0.1:8083:8081"]
    volumes: ["node-3:/data"]

  lab:
    <<: *container
    command:
      - lab
      - --join=node-1:8081
      - --token-file=/run/secrets/token
      - --listen=0.0.0.0
      - --port=4747
      - --no-open
    depends_on:
      node-1: { condition: service_healthy }
      node-2: { condition: service_healthy }
      node-3: { condition: service_healthy }
    # Both numbers must be the same: the lab answers only to the address that it prints.
    ports: ["127.0.0.1:4747:4747"]
    secrets: [token]
    tmpfs: [/tmp]
    volumes: ["lab:/data"]

secrets:
  secret: { file: ./secrets/secret }
  tokens: { file: ./secrets/tokens }
  token: { file: ./secrets/token }

volumes:
  node-1:
  node-2:
  node-3:
  lab:

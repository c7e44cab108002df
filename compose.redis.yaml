# Three nodes in place of one Redis container: docs/install.md#three-nodes-with-compose

x-node: &node
  image: quorate-redis:local
  command: redis-server --appendonly yes
  restart: unless-stopped
  read_only: true
  stop_grace_period: 30s
  healthcheck:
    test: ["CMD-SHELL", "redis-cli ping | grep PONG"]
    interval: 5s
  # Applications connect to "redis", which resolves to the nodes that are running.
  networks: { default: { aliases: [redis] } }

x-settings: &settings
  QUORATE_JOIN: http://node1:8000,http://node2:8000,http://node3:8000
  QUORATE_SECRET: ${SECRET:?}
  QUORATE_PASSWORD: ${PASSWORD:?}
  # For the commands quorate and redis-cli in the container.
  PASSWORD: ${PASSWORD:?}
  REDISCLI_AUTH: ${PASSWORD:?}

services:
  node1:
    <<: *node
    environment: { <<: *settings, QUORATE_ADDRESS: "http://node1:8000" }
    volumes: ["node1:/data"]

  node2:
    <<: *node
    environment: { <<: *settings, QUORATE_ADDRESS: "http://node2:8000" }
    volumes: ["node2:/data"]

  node3:
    <<: *node
    environment: { <<: *settings, QUORATE_ADDRESS: "http://node3:8000" }
    volumes: ["node3:/data"]

volumes:
  node1:
  node2:
  node3:

# Adds the ports for Sentinel and Redis Cluster clients:
#   docker compose -f compose.yaml -f compose.redis.yaml up -d

x-redis: &redis
  # For clients outside this network, the host at which they reach the published ports.
  ADVERTISE_REDIS: ${ADVERTISE_REDIS:-}
  REDIS_DATABASE: ${REDIS_DATABASE:-}
  REDELIVER: ${REDELIVER:-}
  SENTINEL_MASTERS: ${SENTINEL_MASTERS:-}

services:
  controller:
    environment:
      PARTITIONER: ${PARTITIONER:-}

  worker1:
    environment: { <<: *redis, SENTINEL_PORT: "27001", CLUSTER_PORT: "28001", REPLICA_PORT: "29001" }
    ports: ["127.0.0.1:27001:27001", "127.0.0.1:28001:28001", "127.0.0.1:29001:29001"]

  worker2:
    environment: { <<: *redis, SENTINEL_PORT: "27002", CLUSTER_PORT: "28002", REPLICA_PORT: "29002" }
    ports: ["127.0.0.1:27002:27002", "127.0.0.1:28002:28002", "127.0.0.1:29002:29002"]

  worker3:
    environment: { <<: *redis, SENTINEL_PORT: "27003", CLUSTER_PORT: "28003", REPLICA_PORT: "29003" }
    ports: ["127.0.0.1:27003:27003", "127.0.0.1:28003:28003", "127.0.0.1:29003:29003"]

  worker4:
    environment: { <<: *redis, SENTINEL_PORT: "27004", CLUSTER_PORT: "28004", REPLICA_PORT: "29004" }
    ports: ["127.0.0.1:27004:27004", "127.0.0.1:28004:28004", "127.0.0.1:29004:29004"]

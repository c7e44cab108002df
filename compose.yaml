# A controller and four workers: docker compose up -d --build
version: "3.7"

x-process: &process
  image: quorate:local
  restart: unless-stopped
  read_only: true
  # Native libraries are unpacked there.
  tmpfs: ["/tmp:exec,mode=1777"]

x-worker: &worker
  <<: *process
  command: ["worker"]
  stop_grace_period: 15s
  depends_on:
    - controller

x-worker-environment: &worker-environment
  CONTROLLER: http://controller:8000
  # For Sentinel and Redis Cluster clients outside this network: ADVERTISE_REDIS=127.0.0.1 docker compose up -d
  ADVERTISE_REDIS: ${ADVERTISE_REDIS:-}

services:
  controller:
    <<: *process
    build: .
    command: ["controller"]
    stop_grace_period: 10s
    environment:
      ID: c1
      PORT: "8000"
      REPLICAS: "3"
      WRITE_QUORUM: "2"
      ALLOWED_HOSTS: controller
    ports:
      - "8000:8000"
    volumes:
      - controller_data:/app/data

  worker1:
    <<: *worker
    environment:
      <<: *worker-environment
      ID: w1
      ADDRESS: http://worker1:8001
      SENTINEL_PORT: "27001"
      CLUSTER_PORT: "28001"
    ports: ["8001:8001", "7001:7001", "27001:27001", "28001:28001"]
    volumes: ["worker1_data:/app/data"]

  worker2:
    <<: *worker
    environment:
      <<: *worker-environment
      ID: w2
      ADDRESS: http://worker2:8002
      SENTINEL_PORT: "27002"
      CLUSTER_PORT: "28002"
    ports: ["8002:8002", "7002:7002", "27002:27002", "28002:28002"]
    volumes: ["worker2_data:/app/data"]

  worker3:
    <<: *worker
    environment:
      <<: *worker-environment
      ID: w3
      ADDRESS: http://worker3:8003
      SENTINEL_PORT: "27003"
      CLUSTER_PORT: "28003"
    ports: ["8003:8003", "7003:7003", "27003:27003", "28003:28003"]
    volumes: ["worker3_data:/app/data"]

  worker4:
    <<: *worker
    environment:
      <<: *worker-environment
      ID: w4
      ADDRESS: http://worker4:8004
      SENTINEL_PORT: "27004"
      CLUSTER_PORT: "28004"
    ports: ["8004:8004", "7004:7004", "27004:27004", "28004:28004"]
    volumes: ["worker4_data:/app/data"]

volumes:
  controller_data:
  worker1_data:
  worker2_data:
  worker3_data:
  worker4_data:

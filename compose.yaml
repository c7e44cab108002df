# A demonstration with a controller and four workers: docker compose up -d --build
# There is no password, so the ports are published only on this machine's loopback address.
version: "3.7"

x-process: &process
  image: quorate:local
  restart: unless-stopped
  read_only: true
  # Native libraries are unpacked there.
  tmpfs: ["/tmp:exec,mode=1777"]

x-worker-settings: &settings
  CONTROLLER: http://controller:8000
  PROTECTED_MODE: "no"

x-worker: &worker
  <<: *process
  command: ["worker"]
  stop_grace_period: 15s
  depends_on:
    - controller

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
      PROTECTED_MODE: "no"
    ports:
      - "127.0.0.1:8000:8000"
    volumes:
      - controller_data:/app/data

  worker1:
    <<: *worker
    environment: { <<: *settings, ID: w1, ADDRESS: "http://worker1:8001" }
    ports: ["127.0.0.1:8001:8001", "127.0.0.1:7001:7001"]
    volumes: ["worker1_data:/app/data"]

  worker2:
    <<: *worker
    environment: { <<: *settings, ID: w2, ADDRESS: "http://worker2:8002" }
    ports: ["127.0.0.1:8002:8002", "127.0.0.1:7002:7002"]
    volumes: ["worker2_data:/app/data"]

  worker3:
    <<: *worker
    environment: { <<: *settings, ID: w3, ADDRESS: "http://worker3:8003" }
    ports: ["127.0.0.1:8003:8003", "127.0.0.1:7003:7003"]
    volumes: ["worker3_data:/app/data"]

  worker4:
    <<: *worker
    environment: { <<: *settings, ID: w4, ADDRESS: "http://worker4:8004" }
    ports: ["127.0.0.1:8004:8004", "127.0.0.1:7004:7004"]
    volumes: ["worker4_data:/app/data"]

volumes:
  controller_data:
  worker1_data:
  worker2_data:
  worker3_data:
  worker4_data:

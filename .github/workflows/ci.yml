# Tests every change, and publishes a release for a tag such as v0.7.0: docs/install.md#publishing-a-release
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  CONTAINER_REGISTRY: ${{ vars.CONTAINER_REGISTRY }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    # The tests install Debian's packages, and create namespaces and mounts.
    container:
      image: debian:12
      options: --privileged --init
    steps:
      - name: Install what the build needs
        run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates e2fsprogs gcc git libc6-dev openssl procps
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with: { fetch-depth: 0, persist-credentials: false }
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25, cache: maven }
      - uses: stCarolas/setup-maven@v5
        with: { maven-version: 3.10.3 }
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      - if: github.ref_type == 'tag'
        run: .ci/release check
      - run: .ci/run ${{ github.ref_type == 'tag' && '--all' || '' }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: |
            */target/*-reports
            acceptance/target/clusters/*/*.txt

  # Each architecture has its own machine, because the runtime and the AOT cache are made by running the JVM.
  build:
    if: github.ref_type == 'tag'
    needs: test
    strategy:
      matrix:
        include:
          - { architecture: amd64, machine: ubuntu-24.04 }
          - { architecture: arm64, machine: ubuntu-24.04-arm }
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25 }
      - uses: stCarolas/setup-maven@v5
        with: { maven-version: 3.10.3 }
      - run: ./quorate package
      - run: .ci/release images target/release ${{ matrix.architecture }}
      - uses: actions/upload-artifact@v4
        with:
          name: release-${{ matrix.architecture }}
          path: target/release
          if-no-files-found: error

  # Only this job can write, and it runs nothing that was built.
  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/download-artifact@v5
        with: { pattern: "release-*", path: target }
      - run: .ci/release publish target/release-amd64 target/release-arm64
        env:
          GH_TOKEN: ${{ github.token }}

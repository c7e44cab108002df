# Tests every change, runs all tests every night, and publishes a release for a tag such as v0.7.0: CONTRIBUTING.md#publishing-a-release
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  CONTAINER_REGISTRY: ${{ vars.CONTAINER_REGISTRY }}
  ALL_TESTS: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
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
      - run: .ci/run ${{ (github.ref_type == 'tag' || env.ALL_TESTS == 'true') && '--all' || '' }}
      - name: Run the long tests
        if: env.ALL_TESTS == 'true'
        run: ./quorate test -DexcludedGroups='!long'
      - name: Run the randomized tests with new seeds
        if: env.ALL_TESTS == 'true'
        run: ./quorate explore --minutes 30
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: |
            */target/*-reports
            acceptance/target/clusters/*/*.txt
            target/explore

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

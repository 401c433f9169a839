name: Verify

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  verify:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        # macos-15 has Apple silicon.
        os: [ubuntu-24.04, macos-15]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # Cassandra needs 17. The last one is the default.
          java-version: |
            17
            25
          cache: maven
      # What the README tells users of a Mac to install, besides the JDK.
      - if: runner.os == 'macOS'
        run: brew install valkey
      - run: ./mvnw --batch-mode --no-transfer-progress -Plint verify
      - name: Test the fast path with narrower vectors
        run: ./mvnw --batch-mode --no-transfer-progress -Dbuilt -Plong test -pl worker-node/simd -am
      - name: Test the models of released versions
        run: >-
          ./mvnw --batch-mode --no-transfer-progress -Dbuilt -Plong verify -Dit.test=RecordedModelsIT
          -Dtest=none

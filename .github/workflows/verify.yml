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
        os: [ubuntu-24.04]
        java: [17, 21, 25]
        include:
          # Apple silicon
          - os: macos-15
            java: 17
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      # What the README tells users of a Mac to install, besides the JDK.
      - if: runner.os == 'macOS'
        run: brew install valkey
      - run: ./mvnw --batch-mode --no-transfer-progress -Plint verify
      - name: Test the fast path with narrower vectors
        run: ./mvnw --batch-mode --no-transfer-progress -Dbuilt -Plong test -pl worker-node/simd -am
      - name: Test the models of released versions
        if: matrix.java == 17
        run: >-
          ./mvnw --batch-mode --no-transfer-progress -Dbuilt -Plong verify -Dit.test=RecordedModelsIT
          -Dtest=none

name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  check:
    name: ${{ matrix.script }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        # the gate for each change; the parts of the full suite at night and on request
        script: >-
          ${{ fromJSON((github.event_name == 'push' || github.event_name == 'pull_request')
            && '["run"]'
            || '["full faults", "full faults-older", "full database", "full rows", "full rows-faults", "full rows-guest", "full entities", "full transactions", "full messages", "full tls", "full versions", "full applications", "full brokers", "full deployments", "full simulation", "full stores", "full guest", "full guest-mysql", "full tutorial", "full app", "staged"]') }}
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # .ci/release builds the last release from the history
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: | # the last one is the default
            25
            17
      - uses: actions/cache@v4
        with:
          path: ~/.m2
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - if: matrix.script == 'full guest-mysql'
        uses: mamba-org/setup-micromamba@v2
      # as root, because the fault tests create network namespaces
      - name: Run .ci/${{ matrix.script }}
        env:
          SCRIPT: ${{ matrix.script }}
        run: |
          read -r script part <<<"$SCRIPT"
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "MODERN_JAVA_HOME=$JAVA_HOME_25_X64" \
            "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" bash ".ci/$script" ${part:+"$part"}
      - if: always()
        run: sudo chown -R "$USER" . ~/.m2
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-${{ strategy.job-index }}
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports
            tests/multi-jvm-tests/target/faults/**/*.log
            tests/multi-jvm-tests/target/faults/*.txt

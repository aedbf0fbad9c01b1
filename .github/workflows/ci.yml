name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      mysql-servers:
        description: '"all" before a release, or some of mariadb, mysql and mysql-8. Otherwise they take turns.'
        required: false

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # the gate for each change; the parts of the full suite at night and on request
  plan:
    runs-on: ubuntu-24.04
    outputs:
      scripts: ${{ steps.list.outputs.scripts }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - id: list
        run: |
          case $GITHUB_EVENT_NAME in
            push | pull_request) scripts='["run"]' ;;
            *) scripts=$(bash .ci/full --list | jq -cRn '["full " + inputs, "staged"]') ;;
          esac
          echo "scripts=$scripts" >>"$GITHUB_OUTPUT"

  check:
    needs: plan
    name: ${{ matrix.script }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        script: ${{ fromJSON(needs.plan.outputs.scripts) }}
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
      - if: startsWith(matrix.script, 'full mysql') || matrix.script == 'full availability'
        uses: mamba-org/setup-micromamba@v2
      # as root, because the fault tests create network namespaces
      - name: Run .ci/${{ matrix.script }}
        env:
          SCRIPT: ${{ matrix.script }}
          MYSQL_SERVERS: ${{ inputs.mysql-servers }}
        run: |
          read -r script part <<<"$SCRIPT"
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "MODERN_JAVA_HOME=$JAVA_HOME_25_X64" "MYSQL_SERVERS=$MYSQL_SERVERS" \
            "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" bash ".ci/$script" ${part:+"$part"}
      - if: always()
        run: sudo chown -R "$USER" . ~/.m2
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-${{ strategy.job-index }}
          include-hidden-files: true
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports
            tests/multi-jvm-tests/target/faults/**/*.log
            tests/multi-jvm-tests/target/faults/*/*.txt
            tests/multi-jvm-tests/target/faults/*.txt
            .ci/failed-seeds

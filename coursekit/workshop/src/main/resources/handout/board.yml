# Runs the tests on every push and shows the progress board as the job summary.
name: board

on:
  push:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: board-${{ github.ref }}
  cancel-in-progress: true

jobs:
  board:
    # This release of Ubuntu has Redis 7.0, which some tests compare with.
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Install Redis
        run: |
          command -v redis-server || { sudo apt-get update -q && sudo apt-get install -y -q redis-server; }
      - name: Run the tests
        run: |
          # Maven fails until every core exercise is done, so the next step decides the result.
          # Without CI, a test that needs a missing program is skipped instead of failing.
          env -u CI mvn -B test 2>&1 | tee "$RUNNER_TEMP/board.txt" || true
      - name: Show the board
        run: |
          {
            echo '## Progress board'
            echo '~~~~text'
            # A job summary is limited to 1 MiB.
            grep -v '^\[INFO\]' "$RUNNER_TEMP/board.txt" | tail -c 900000
            echo '~~~~'
          } >>"$GITHUB_STEP_SUMMARY"
          status=0
          for module in week*/ exercises/ exercises/project/; do
            if [ ! -f "${module}target/board.json" ]; then
              echo "::error::The tests of $module did not run. The job summary says why."
              status=1
            fi
          done
          exit "$status"

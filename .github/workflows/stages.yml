# Runs every stage of .ci/run, nightly and before a release. CONTRIBUTING.md describes them.
name: stages

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  stage:
    # Forks and copies do not inherit this variable.
    if: vars.REDISCOVER_UPSTREAM == 'true'
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        # WorkflowsTest keeps this list equal to the one in .ci/stages.sh.
        stage:
          - test
          - lint
          - server
          - course
          - journeys
          - project
          - proofs
          - long
          - acceptance
          - grading
          - mutants
          - compatibility
          - publishing
        include:
          # The book shows the report of the mutants proof, which must come from the same checkout.
          - stage: publishing
            after: mutants
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
        with:
          # The tests update clones of earlier releases.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@v3
      - name: Let root and the tests' unprivileged users read the checkout
        run: |
          sudo git config --system --add safe.directory '*'
          chmod a+x "$HOME"
      # The container tests and the image build need root.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run --all ${{ matrix.after }} ${{ matrix.stage }}

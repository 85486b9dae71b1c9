# Tests the reference solutions and the server. A learner's copy does not inherit the variable
# REDISCOVER_UPSTREAM, so its pushes start no job. A pull request from a fork may not see it either.
name: verify

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  verify:
    if: >-
      vars.REDISCOVER_UPSTREAM == 'true' ||
      (github.event_name == 'pull_request' && github.event.pull_request.head.repo.full_name != github.repository)
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-latest, windows-latest]
        java: ["25"]
        include:
          # Homebrew's Maven runs on the newest JDK.
          - os: ubuntu-24.04
            java: latest
          # Maven runs on the last JDK of the list, and must find JDK 25 itself.
          - os: ubuntu-24.04
            java: |-
              25
              17
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          # The lint stage compares the tests with those of the last release.
          fetch-depth: 0
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - if: endsWith(matrix.java, '17')
        name: Put JDK 25 where a package would install it
        run: sudo ln -s "$JAVA_HOME_25_X64" /usr/lib/jvm/setup-java-25
      - if: runner.os == 'Linux'
        uses: mamba-org/setup-micromamba@v3
      - if: runner.os == 'Linux'
        name: Install the Redis releases and run mvn verify
        run: .ci/run test
      - if: runner.os != 'Linux'
        run: mvn -B verify
        env:
          # With CI=true, a test that compares with Redis fails if none is installed. The
          # properties still get fixed seeds, because GITHUB_ACTIONS is set.
          CI: "false"
      - if: ${{ !cancelled() && runner.os == 'Linux' && matrix.java == '25' }}
        run: .ci/run lint
      - if: ${{ !cancelled() && matrix.java == 'latest' }}
        name: Run the slow tests of the weeks, the drills and the designs
        run: .ci/run proofs
      - if: ${{ !cancelled() }}
        name: Follow START-HERE.md with ./serve and ./course
        run: |
          git config --global core.longpaths true
          mvn -B test -Pacceptance -pl acceptance -Dtest=PowerShellSessionTest "-Dacceptance.standalone"

  container:
    if: >-
      vars.REDISCOVER_UPSTREAM == 'true' ||
      (github.event_name == 'pull_request' && github.event.pull_request.head.repo.full_name != github.repository)
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    env:
      COMPOSE_FILE: deploy/single.yaml
    steps:
      - uses: actions/checkout@v7
      - run: sudo apt-get update -q && sudo apt-get install -y -q redis-tools
      - run: deploy/make-secrets
      - name: Write a key, replace the container and read the key
        run: |
          docker compose up -d --wait
          redis-cli PING | grep NOAUTH
          REDISCLI_AUTH=$(cat deploy/secrets/password)
          export REDISCLI_AUTH
          test "$(redis-cli SET greeting hello)" = OK
          docker compose up -d --wait --force-recreate
          test "$(redis-cli GET greeting)" = hello
      - if: failure()
        run: docker compose logs

# Turns a version tag into a release. docs/releasing.md lists the variables and secrets.
name: release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

# The build sees no secret. Each upload is a job of its own, so a failed one can be run again.
jobs:
  test:
    uses: ./.github/workflows/stages.yml

  build:
    # Forks and copies do not inherit this variable.
    if: vars.REDISCOVER_UPSTREAM == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - run: mkdir -p target/release
      - run: distribution/release/notes "$GITHUB_REF_NAME" >target/release/notes.md
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-python@v6
        with:
          python-version: "3.12"
      - run: python -m pip install build 'setuptools>=77' twine
      - run: distribution/release/build
      - run: distribution/release/package ~/.m2/repository target/release
      - run: sudo distribution/release/build-image target/release
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: target/release
          retention-days: 7

  github:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: target/release
      - run: distribution/release/upload github target/release
        env:
          GH_TOKEN: ${{ github.token }}

  maven:
    needs: github
    if: vars.CENTRAL_URL != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: target/release
      - run: distribution/release/upload maven target/release
        env:
          CENTRAL_URL: ${{ vars.CENTRAL_URL }}
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
          SIGNING_PASSPHRASE: ${{ secrets.SIGNING_PASSPHRASE }}

  python:
    needs: github
    if: vars.TWINE_REPOSITORY != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    # With trusted publishing, PyPI exchanges this job's identity token for an upload token.
    environment: pypi
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: target/release
      - run: pipx install 'twine>=6.2'
      - run: distribution/release/upload python target/release
        env:
          TWINE_REPOSITORY: ${{ vars.TWINE_REPOSITORY }}
          TWINE_PASSWORD: ${{ secrets.TWINE_PASSWORD }}

  image:
    needs: github
    if: vars.IMAGE != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: target/release
      - run: distribution/release/upload image target/release
        env:
          IMAGE: ${{ vars.IMAGE }}
          IMAGE_USERNAME: ${{ secrets.IMAGE_USERNAME }}
          IMAGE_PASSWORD: ${{ secrets.IMAGE_PASSWORD }}

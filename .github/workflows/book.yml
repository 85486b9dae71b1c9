# Publishes the book to GitHub Pages. docs/releasing.md explains how to enable it.
name: book

on:
  push:
    branches: [main]
  workflow_dispatch:

concurrency: book

jobs:
  build:
    # Forks and copies do not inherit this variable.
    if: vars.REDISCOVER_UPSTREAM == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: mamba-org/setup-micromamba@v3
      - name: Run the mutants, whose failure messages and traces the book shows
        run: .ci/run mutants
      - id: pages
        uses: actions/configure-pages@v6
      - run: distribution/release/build-book "$BASE_PATH"
        env:
          BASE_PATH: ${{ steps.pages.outputs.base_path }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: book/target/site
          # The book shows files from folders such as .ci.
          include-hidden-files: true

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      id-token: write
      pages: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5

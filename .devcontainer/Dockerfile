# The project's toolchains, in the versions of exercises/project/README.md. Node also runs the book.
FROM node:22-bookworm-slim AS node
FROM golang:1.26-bookworm AS go
FROM rust:1.95-slim-bookworm AS rust
RUN cp -a "$(rustc --print sysroot)" /toolchain

# Ubuntu 24.04 (noble) has Python 3.12, and Redis 7.0, which the tests compare with.
FROM maven:3.9-eclipse-temurin-25-noble
COPY --from=node /usr/local/ /usr/local/
COPY --from=go /usr/local/go/ /usr/local/go/
COPY --from=rust /toolchain/ /usr/local/
ENV PATH=$PATH:/usr/local/go/bin
# Rust needs a linker.
RUN apt-get update -q \
    && apt-get install -y -q --no-install-recommends git less netcat-openbsd redis-server \
        python3 gcc libc6-dev \
    && rm -rf /var/lib/apt/lists/*

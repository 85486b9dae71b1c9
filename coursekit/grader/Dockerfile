# The grader, for machines that cannot create its sandbox. There, ./course grade prints the commands.
# The image contains the reference solutions, so do not publish it.

# The project's toolchains, in the versions of exercises/project/README.md. Ubuntu's are older.
FROM node:22-bookworm-slim AS node
FROM golang:1.26-bookworm AS go
FROM rust:1.95-slim-bookworm AS rust
# The sandbox hides rustup's settings, so the image has the toolchain without rustup.
RUN cp -a "$(rustc --print sysroot)" /toolchain

# Ubuntu 24.04 (noble) has Python 3.12, and Redis 7.0, which the tests compare with.
FROM maven:3.9-eclipse-temurin-25-noble
COPY --from=node /usr/local/ /usr/local/
COPY --from=go /usr/local/go/ /usr/local/go/
COPY --from=rust /toolchain/ /usr/local/
ENV PATH=$PATH:/usr/local/go/bin
# The sandbox needs ip, and Rust needs a linker.
RUN apt-get update -q \
    && apt-get install -y -q --no-install-recommends git iproute2 redis-server \
        python3 gcc libc6-dev \
    && rm -rf /var/lib/apt/lists/*
WORKDIR /course
COPY . .
# By this history, the grader tells the course's commits in a student's clone from the student's.
RUN git --git-dir=.git rev-list --all --quiet \
    || { echo "Build the image in a clone with a .git folder, not in a worktree or a download."; exit 1; }
# Builds the grader, so that each run can start at once.
RUN ./course grade 1 --gradescope /tmp/autograder.zip && rm /tmp/autograder.zip
ENTRYPOINT ["sh", "coursekit/grader/entrypoint.sh"]

# The grader, for machines that cannot create its sandbox. There, ./course grade prints the commands.
# The image contains the reference solutions, so do not publish it.
FROM maven:3.9-eclipse-temurin-25-noble
# The sandbox needs ip, and the tests compare with Redis 7.0. The rest builds the project's starters.
RUN apt-get update -q \
    && apt-get install -y -q --no-install-recommends git iproute2 redis-server \
        python3 nodejs golang-go cargo gcc libc6-dev \
    && rm -rf /var/lib/apt/lists/*
WORKDIR /course
COPY . .
# Builds the grader, so that each run can start at once.
RUN ./course grade 1 --gradescope /tmp/autograder.zip && rm /tmp/autograder.zip
# The container runs as root, but the reports belong to the instructor.
ENTRYPOINT ["sh", "-c", "./course \"$@\"; status=$?; chown -R --reference=/submissions /report; exit $status", "sh"]

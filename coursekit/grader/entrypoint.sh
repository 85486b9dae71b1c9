#!/bin/sh
# Runs ./course in the grading image.

# As process 1, the shell receives only the signals that it traps. It runs a trap only while it
# waits for a background job, and such a job ignores SIGINT, so the job gets SIGTERM.
trap 'kill "${!:-}"' INT TERM
./course "$@" &
wait $!
status=$?
# A trap ends the first wait before the grader has stopped.
wait

# The container runs as root, but the reports belong to the instructor.
chown -R --reference=/submissions /report
exit $status

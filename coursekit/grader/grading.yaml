# What solutions are worth: copy this file, change it, and name it with --grading FILE.
# Everything may be left out. Points may change after a run: the stored test results are reused.

# What an exercise is worth, where it isn't what the course says.
points:
  "1.3": 3
  # When a week is graded by its number, an optional exercise counts only if it is listed here.
  # "1.6": 2
  # An optional stage of the project track counts if it is listed here.
  # p9.1: 1

# How often a week's points count in the total. Add `project: 1` to grade the project track as well.
weights:
  week01: 1

# How much of an exercise's points (in percent) its tests earn one by one. 0: all tests or nothing.
partial: 50

# The deadline, with its time zone. Times in rosters, extensions and Blackboard's file names are read in
# that zone. To follow daylight saving time, name it: 2027-02-01T23:59:00+01:00[Europe/Berlin].
due: 2027-02-01T23:59:00+01:00

late:
  free-days: 1
  percent-per-day: 10
  # How to read 3/2/2027 in a CSV file: day-first or month-first. Without this, such a date is an error.
  # date-order: day-first
  # Many zips have local times without a zone. Set this if every student works in the zone of `due`.
  # one-time-zone: true
  # How many days late all of a student's work is, whatever the files say. See also --extensions FILE.
  days:
    ann: 0

# Exports a held-back row as it was graded. The points must be those on the class page.
# accept:
#   abe: 5.8

# For Classroom 50's result.json. The assignment is also the column name in the gradebook files.
classroom: rediscover
assignment: week-1

# What a submission may take: the seconds of one test and of all tests of a week; its memory,
# its threads and what it writes; and how often a test that has threads runs.
limits:
  test-seconds: 30
  total-seconds: 900
  memory-mb: 1024
  threads: 1000
  disk-mb: 1024
  runs: 3

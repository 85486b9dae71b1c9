# shellcheck shell=bash disable=SC2034,SC2154
# Collects the results and times that run prints at its end.

# Prints the first lines of each failure in a test report. A project stage's message begins with a
# transcript and Node's with the passed tests, so the verdict and the failed tests are printed too.
describe_failures() {
  awk -F'"' '
    /<testcase / { test = $4 "#" $2 }
    /^ *<(failure|error) / {
      print test
      count = split($2, lines, "&#10;")
      for (i = 1; i <= count; i++)
        if (i <= 10 || lines[i] ~ /^(  (expected|got|rule|seed)|✖) /)
          print "  " substr(lines[i], 1, 300)
    }' "$1" | sed "s/&lt;/</g; s/&gt;/>/g; s/&quot;/\"/g; s/&apos;/'/g; s/&amp;/\&/g"
}

# Runs a command, and notes its result and the test reports that it wrote.
always() {
  local reports
  : >"$scratch/start"
  "$@" || result=failed
  reports=$(find . -maxdepth 5 -path '*/target/surefire-reports/TEST-*.xml' -newer "$scratch/start")
  for report in $reports; do
    sed -nE '/<testsuite /{s/.* name="([^"]*)" time="([^"]*)".*/\2 \1/p;q;}' "$report" >>"$scratch/times"
    describe_failures "$report" >>"$scratch/failures"
  done
}

add_row() {
  printf '%-12s %-24s %3d:%02d\n' "$1" "$2" $(($3 / 60)) $(($3 % 60)) >>"$scratch/table"
}

print_summary() {
  printf '\n%-12s %-24s %6s\n' Stage Result Time
  cat "$scratch/table"
  if [ -s "$scratch/times" ]; then
    printf '\nThe slowest test classes, in seconds:\n'
    tr -d , <"$scratch/times" | LC_ALL=C sort -rn | LC_ALL=C awk 'NR <= 20 { printf "%7.1f  %s\n", $1, $2 }'
  fi
  if [ -s "$scratch/failures" ]; then
    printf '\nThe failed tests, up to 200 lines:\n'
    head -n 200 "$scratch/failures"
  fi
  if [ ${#failed_steps[@]} -gt 0 ]; then
    printf '\nThe failed steps:\n'
    printf '  %s\n' "${failed_steps[@]}"
  fi
}

# shellcheck shell=bash disable=SC2034,SC2154 source=/dev/null
# Reads the table in steps.sh, and selects each step's files and tests.

step() { steps+=("$1") && stage_of[$1]=$2; }
paths() { paths_of[${steps[-1]}]+="$* "; }
in_checkout() { in_checkout_of[${steps[-1]}]=yes; }
tests() { tests_of[${steps[-1]}]+="$* "; }
proofs() { proofs_of[${steps[-1]}]=$*; }
runs() { runs_of[${steps[-1]}]=$*; }

read_table() {
  steps=()
  declare -gA stage_of=() paths_of=() in_checkout_of=() tests_of=() proofs_of=() runs_of=()
  . "$1"
}
read_table .ci/steps.sh

# Keeps the lines of standard input whose last tab-separated field is an input of step $1.
select_inputs() {
  awk -F'\t' -v paths="${paths_of[$1]}" '
    BEGIN {
      gsub(/\./, "[.]", paths)
      gsub(/\*/, ".*", paths)
      count = split(paths, patterns, " ")
      for (i = 1; i <= count; i++) is_input[i] = !sub(/^!/, "", patterns[i])
    }
    { line[NR] = $0; path[NR] = $NF }
    END {
      for (i = 1; i <= count; i++)
        for (n = 1; n <= NR; n++) if (path[n] ~ "^" patterns[i] "(/|$)") keep[n] = is_input[i]
      for (n = 1; n <= NR; n++) if (keep[n]) print line[n]
    }'
}

# Prints each test that mvn verify leaves out, as PATH or PATH#method. File $1 lists all paths,
# and $2 is slow-tests.txt.
slow_tests() {
  awk -F/src/test/java/ '
    BEGIN { is_slow_module["acceptance"] }
    pass == 1 { sub(/\r$/, ""); split($0, part, "#"); entries[part[1]] = entries[part[1]] " " $0 }
    pass == 2 && sub(/\/smoke-tests\.txt$/, "") { is_slow_module[$0] }
    pass == 3 && $2 ~ /(Test|Properties)\.java$/ {
      count = split($1 in is_slow_module ? $2 : entries[$2], listed, " ")
      for (i = 1; i <= count; i++) print $1 FS listed[i]
    }' pass=1 "$2" pass=2 "$1" pass=3 "$1"
}

# Prints "STEP MODULE TEST" for each test on standard input. A solution runs its exercises' tests.
assign_tests() {
  local name
  awk '
    NR == FNR { for (i = 2; i <= NF; i++) step_of["/" $i "/"] = $1; next }
    {
      path = "/" $0
      sub(/\.java.*/, "/", path)
      deepest = 0
      for (word in step_of) {
        depth = index(path, word) ? index(path, word) + length(word) : 0
        if (depth > deepest) { deepest = depth; step = step_of[word] }
      }
      if (!deepest) { print "No step of .ci/steps.sh runs " $0 >"/dev/stderr"; exit 1 }
      split($0, part, "/src/test/java/")
      if (part[1] ~ /^(week|exercises)/) sub(/^(.*\/)?/, "solutions/", part[1])
      print step, part[1], part[2]
    }' <(for name in "${steps[@]}"; do echo "$name ${tests_of[$name]:-}"; done) -
}

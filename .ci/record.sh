# shellcheck shell=bash disable=SC2154
# The record of steps that have passed on this machine. It holds one empty file for each pass, named
# after a hash of the step's inputs. Sourced by run, which sets scratch, machine and use_record.

record=${XDG_CACHE_HOME:-$HOME/.cache}/rediscover-ci/passed

# Indexes the working tree, untracked files included, and the last commit. The repository's own
# index is left alone.
index_files() {
  cp -p "$(git rev-parse --git-path index)" "$scratch/working"
  GIT_INDEX_FILE=$scratch/working git add --all
  GIT_INDEX_FILE=$scratch/committed git read-tree HEAD
}

# Prints the mode, hash and path of each input of step $1 in index $2.
list_inputs() {
  inputs_of "$1"
  GIT_INDEX_FILE=$scratch/$2 git ls-files --stage -- . ${ignores[@]+"${ignores[@]/#/:!}"}
  GIT_INDEX_FILE=$scratch/$2 git ls-files --stage -- "${reads[@]}"
}

# Sets key to the hash of everything that the result of step $1 depends on.
compute_key() {
  {
    printf '%s\n' "$1" "$machine"
    slow_tests_of "$1"
    list_inputs "$1" working
    if [ "$clones" = yes ]; then list_inputs "$1" committed; fi
  } >"$scratch/inputs"
  key=$(git hash-object --no-filters "$scratch/inputs")
}

# Sorts the given steps into the arrays due and skipped.
select_steps() {
  local step
  due=()
  skipped=()
  index_files
  for step; do
    compute_key "$step"
    echo "$key" >"$scratch/key-$step"
    if [ "$use_record" = yes ] && [ -e "$record/$key" ]; then
      skipped+=("$step")
    else
      # A step that fails now must not be skipped next time.
      rm -f "$record/$key"
      due+=("$step")
    fi
  done
}

# Records that the given steps have passed, except those whose inputs changed while they ran.
record_steps() {
  local step
  mkdir -p "$record"
  index_files
  for step; do
    compute_key "$step"
    if [ "$key" = "$(cat "$scratch/key-$step")" ]; then : >"$record/$key"; fi
  done
}

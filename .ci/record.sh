# shellcheck shell=bash disable=SC2034,SC2154
# The record of steps that have passed on this machine. It holds one file for each pass, named after a
# hash of the step's inputs. Sourced by run, which sets scratch, machine and since.

record=${XDG_CACHE_HOME:-$HOME/.cache}/rediscover-ci/passed
# Holds a file with the name of each step that has not passed since it was last due on this machine.
unpassed=${record%/*}/unpassed

mark_unpassed() {
  mkdir -p "$unpassed"
  : >"$unpassed/$1"
}

# Runs Git on a private index, which leaves the repository's own index alone.
with_index() {
  GIT_INDEX_FILE=$scratch/index git -c core.quotePath=false "$@"
}

# Puts the working tree, untracked files included, in the private index, and sets tree to its hash.
index_working_tree() {
  cp -p "$(git rev-parse --git-path index)" "$scratch/index"
  with_index add --all
  tree=$(with_index write-tree)
}

list_tree() {
  with_index ls-tree -r "$@"
}

# Lists the inputs of step $1 in $scratch/inputs and its tests in $scratch/tests, and sets key to
# the hash of all that it depends on. $2 is the working tree, and $3 the commit that a clone gets.
hash_step() {
  list_tree --name-only "$2" >"$scratch/files"
  list_tree "$2" | select_inputs "$1" >"$scratch/inputs"
  slow_tests "$scratch/files" <(git show "$2:coursekit/testkit/slow-tests.txt") | assign_tests |
    sed -n "s/^$1 //p" >"$scratch/tests"
  key=$({
    printf '%s\n' "$1" "$machine" "${proofs_of[$1]:-}" "${runs_of[$1]:-}"
    if [ -n "${in_checkout_of[$1]:-}" ]; then list_tree "$3" | select_inputs "$1"; fi
    cat "$scratch/inputs" "$scratch/tests"
  } | git hash-object --stdin)
}

compute_key() {
  index_working_tree
  hash_step "$1" "$tree" HEAD
}

# Succeeds if key is also that of step $1 in the commit $since, by the table of that commit,
# unless the step has failed here: that commit may be the one on which it failed.
is_unchanged() (
  [ -n "$since" ] && [ ! -e "$unpassed/$1" ] || exit
  now=$key
  scratch=$(mktemp -d -p "$scratch")
  read_table <(git show "$since:.ci/steps.sh")
  hash_step "$1" "$since" "$since"
  [ "$key" = "$now" ]
) 2>/dev/null

# shellcheck shell=bash disable=SC2034,SC2154
# The record of steps that have passed on this machine. It holds one empty file for each pass, named
# after a hash of the step's inputs. Sourced by run, which sets scratch and machine.

record=${XDG_CACHE_HOME:-$HOME/.cache}/rediscover-ci/passed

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

# Lists the inputs of step $1 in $scratch/inputs and its tests in $scratch/tests, and sets key to
# the hash of all that it depends on.
compute_key() {
  index_working_tree
  with_index ls-files >"$scratch/files"
  with_index ls-files --stage | select_inputs "$1" >"$scratch/inputs"
  slow_tests "$scratch/files" | assign_tests | sed -n "s/^$1 //p" >"$scratch/tests"
  key=$({
    printf '%s\n' "$1" "$machine" "${proofs_of[$1]:-}" "${runs_of[$1]:-}"
    if [ -n "${clones_of[$1]:-}" ]; then git rev-parse 'HEAD^{tree}'; fi
    cat "$scratch/inputs" "$scratch/tests"
  } | git hash-object --stdin)
}

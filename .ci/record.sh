# shellcheck shell=bash disable=SC2034,SC2154
# The record of steps that have passed on this machine. It holds one empty file for each pass, named
# after a hash of the step's inputs. Sourced by run, which sets scratch and machine.

record=${XDG_CACHE_HOME:-$HOME/.cache}/rediscover-ci/passed

# Runs Git on a private index, which leaves the repository's own index alone.
with_index() {
  GIT_INDEX_FILE=$scratch/index git "$@"
}

# Lists the inputs of step $1 in $scratch/files, untracked files included, and sets key to the hash
# of everything that its result depends on. A step that runs in the checkout may clone the last commit.
compute_key() {
  inputs_of "$1"
  cp -p "$(git rev-parse --git-path index)" "$scratch/index"
  with_index add --all
  printf '%s\n' "$1" "$machine" >"$scratch/inputs"
  if [ ${#ignores[@]} -gt 0 ]; then
    with_index ls-files -z -- "${ignores[@]}" "${reads[@]/#/:!}" >"$scratch/ignored"
    with_index update-index -z --force-remove --stdin <"$scratch/ignored"
  else
    git rev-parse 'HEAD^{tree}' >>"$scratch/inputs"
  fi
  with_index ls-files >"$scratch/files"
  with_index write-tree >>"$scratch/inputs"
  key=$(git hash-object --no-filters "$scratch/inputs")
}

# Copies the files that compute_key has hashed into directory $1.
copy_inputs() {
  with_index checkout-index --all --prefix="$1/"
}

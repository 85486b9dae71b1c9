# shellcheck shell=bash disable=SC2154
# Copies a step's inputs, so that its result cannot depend on any other file. All copies start from
# one build. They use the same folder in turn, because the compiler records absolute paths.

# Copies the inputs that compute_key has listed into the new folder $1.
copy_inputs() {
  local build=$scratch/build-$tree
  if [ ! -d "$build" ]; then
    if [ -d "$scratch/verified-$tree" ]; then
      mv "$scratch/verified-$tree" "$1"
    else
      with_index checkout-index --all --prefix="$1/"
    fi && build "$1" -T2 test-compile && mv "$1" "$build" || return
  fi
  mkdir "$1" &&
    (cd "$build" && { cut -f2 "$scratch/inputs" && compiled_inputs; } | xargs -d '\n' cp -a --parents -t "$1")
}

# Lets the shared build start from the one in the current folder, by rewriting the recorded paths.
share_build() {
  cp -a . "$scratch/verified-$tree" &&
    find "$scratch/verified-$tree" -path '*/target/maven-status/*.lst' \
      -exec sed -i "s|$PWD/|$scratch/copy/|" {} +
}

# Clones the indexed working tree into the new folder $1, with a binary .DS_Store in every folder.
copy_with_finder_files() {
  local folder
  git clone --quiet --shared --no-checkout . "$1" && git -C "$1" read-tree HEAD &&
    with_index checkout-index --all --prefix="$1/" || return
  find "$1" -name .git -prune -o -type d -print | while read -r folder; do
    printf '\0\0\0\1Bud1\377' >"$folder/.DS_Store"
  done
}

# Prints the compiler's output for each source root that has inputs. If some of its sources are
# missing, Maven compiles it again. Resources are left out, because Maven would not delete them.
compiled_inputs() {
  local status module
  find . -path '*/target/maven-status' -printf '%P\n' | while read -r status; do
    module=${status%/target/*}
    echo "$status"
    if grep -q $'\t'"$module/src/main/java/" "$scratch/inputs"; then
      find "$module/target" -path '*/target/classes/*.class'
    fi
    # A solution compiles the tests of the learner's module of the same name.
    if grep -q "${module##*/}/src/test/java/" "$scratch/inputs"; then
      find "$module/target" -path '*/target/test-classes/*.class'
    fi
  done
}

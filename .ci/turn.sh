# Sourced by .ci/run and .ci/faults.

# Prints the line of the input whose turn it is at this commit.
in_turn() {
  local lines
  mapfile -t lines
  echo "${lines[$(git rev-list --count HEAD) % ${#lines[@]}]}"
}

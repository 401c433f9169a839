#!/bin/bash
# Usage: rotating-backup.sh FOLDER COUNT
# Writes a backup into FOLDER. Only if that succeeds, deletes all but the newest COUNT backups of this script there.
set -euo pipefail

if [[ $# -ne 2 || ! -d $1 || ! $2 =~ ^[1-9][0-9]*$ ]]; then
  echo "Give a folder that exists, and the number of backups to keep, which is at least 1." >&2
  exit 2
fi

# In UTC, so that the names sort by age, also when the clocks change.
new=$1/nightly-$(date -u +%FT%H%M%SZ).zip
trainyard backup "$new"

backups=("$1"/nightly-????-??-??T??????Z.zip)
for ((old = 0; old < ${#backups[@]} - $2; old++)); do
  # After a jump of the clock, the new file can have the oldest name.
  [ "${backups[old]}" = "$new" ] || rm -v -- "${backups[old]}"
done

#!/bin/bash
# Copies the data and the secrets of the stopped cluster as a .tar.gz file:
#   save     writes it to standard output
#   restore  reads it from standard input
# The working folder has the volumes, under the names of their services, and ../secrets is the folder of the host.
set -euo pipefail

volumes=(*)

fail() {
  echo "$1" >&2
  exit 1
}

# Docker resolves only the names of running services.
require_stopped() {
  for service in "${volumes[@]}"; do
    if getent hosts "$service" >/dev/null; then
      fail "The service $service runs. Stop the cluster first: docker-compose --profile more --profile share down"
    fi
  done
}

has_data() { [ -n "$(find "${volumes[@]}" -mindepth 1 -print -quit)" ]; }

save() {
  has_data || fail "The cluster has no data."
  [ -s ../secrets/token ] || fail "The folder of the secrets has no token. With an installed package, set SECRETS_DIR."
  # Kafka's index files are mostly holes. Most other data is compressed already.
  tar --create --sparse --numeric-owner --exclude=secrets/.gitignore "${volumes[@]}" -C .. secrets | gzip -1
}

restore() {
  if has_data; then
    fail "The cluster has data. Save it to another file, then delete it: docker-compose --profile more --profile share down --volumes"
  fi
  if ! tar --extract --gzip --numeric-owner || [ ! -s secrets/token ]; then
    find "${volumes[@]}" -mindepth 1 -delete
    fail "The file is damaged, or is no backup of a cluster in containers. Nothing was restored."
  fi
  # On another computer, the user can have another number.
  chown -R --reference=../secrets secrets/*
  # Without a certificate, the sharing ends. The next start replaces the secrets that other computers know.
  if [ -e ../secrets/certificate ]; then
    rm -rf ../secrets/{certificate,token,service-password}
  fi
  # The backup does not know which secrets were replaced since, or which tokens were revoked.
  rm -rf secrets/{certificate,token,auth-header,service-password,kafka-client.properties} master/token-history
  touch master/restored
  find secrets -mindepth 1 -maxdepth 1 -exec mv -t ../secrets {} +
}

case "$*" in
  save | restore)
    require_stopped
    "$1"
    ;;
  *) fail "Give save or restore; see Backup in docs/operate/compose.md." ;;
esac

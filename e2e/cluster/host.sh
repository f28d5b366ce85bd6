#!/usr/bin/env bash
# Runs a program on a host of its own in the pods' network, beside the nodes: it reaches pods, Services, DNS and API server as a pod does,
# and can be cut off as one (cut.sh). There is one such host.
#
#   host.sh COMMAND...     the program takes this process's place
#   host.sh --address      prints the host's address
set -euo pipefail
# shellcheck source=SCRIPTDIR/place.sh
. "$(dirname "$0")/place.sh"
# shellcheck source=SCRIPTDIR/processes.sh
. "$cluster/processes.sh"
if [ "${1:-}" = --address ]; then
  echo "$host_address"
  exit
fi
[ "$#" -gt 0 ] || die "host.sh takes a command"
started kube-apiserver >/dev/null || die "there is no cluster here ($run): start it with make cluster"
# The mount is the program's own: ip gives it a mount namespace.
# shellcheck disable=SC2016
exec ip netns exec "$host" sh -c 'mount --bind "$0" /etc/resolv.conf && exec "$@"' "$run/resolv.conf" "$@"

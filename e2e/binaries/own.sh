# Our own small programs: the cluster's (../cluster), each built from its sources and the modules that it needs, and the checker of
# histories (../histories), the clients with a lock (../lock, ../steady) and the judge of health (../health), modules with their sums. Read by ensure.sh.
# shellcheck shell=bash disable=SC2154,SC2164

source_of() { # source_of NAME
  case "$1" in
    check-history) echo "$here/../histories" ;;
    lock | steady | health) echo "$here/../$1" ;;
    *) echo "$here/../cluster/$1" ;;
  esac
}

requirements_of() { # requirements_of NAME: MODULE@VERSION each
  local client="v0.${KUBERNETES_VERSION#1.}"
  case "$1" in
    coredns) echo "github.com/coredns/coredns@v$COREDNS_VERSION" ;;
    volumes)
      printf '%s@%s\n' k8s.io/api "$client" k8s.io/apimachinery "$client" k8s.io/client-go "$client" \
        sigs.k8s.io/sig-storage-lib-external-provisioner/v11 "v$PROVISIONER_LIBRARY_VERSION"
      ;;
    cert-manager) echo "github.com/cert-manager/cert-manager@v$CERT_MANAGER_VERSION" ;;
  esac
}

ensure_own() { # ensure_own NAME: built again if its source or a requirement changed
  local name=$1 source is
  local -a program
  source=$(source_of "$name")
  mapfile -t program < <(echo "$name" && requirements_of "$name")
  is=$({ cat "$source"/*.go "$source"/go.* 2>/dev/null || true; echo "${program[*]}"; } | sha256sum | cut -d ' ' -f 1)
  [ -x "$bin/$name" ] && [ "$(cat "$bin/$name.source" 2>/dev/null)" = "$is" ] && return
  need_go "$name" "it is a program of our own" ""
  alone
  say "building $name from its Go module (once: 10 to 90 s, cert-manager 3 to 5 minutes)"
  with_progress "$name" build_own "$source" "${program[@]}"
  mv "$work/$name" "$bin/$name"
  echo "$is" >"$bin/$name.source"
}

build_own() { # build_own SOURCE NAME REQUIREMENT...; what has a go.mod is built from exactly the modules in its go.sum
  local source=$1 name=$2 modules=readonly
  cd "$source"
  if [ ! -f go.mod ]; then
    modules=mod
    module "${@:2}"
    cp "$source"/*.go .
    [ "$name" != cert-manager ] || definitions_of "$3"
  fi
  go build "-mod=$modules" -trimpath -ldflags "-s -w" -o "$work/$name" .
}

definitions_of() { # definitions_of MODULE@VERSION: its CustomResourceDefinitions, for the program to embed
  local source
  source=$(go mod download -json "$1" | sed -n 's/.*"Dir": "\(.*\)".*/\1/p')
  rm -rf crds
  mkdir crds
  install -m 644 "$source"/deploy/crds/cert-manager.io_*.yaml crds
}

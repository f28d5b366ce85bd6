# The ways to get Patroni and PostgreSQL, which are more than one file. They stay where they are installed, and $work/NAME is a link to
# the program. Read by ensure.sh.
# shellcheck shell=bash disable=SC2154

from_pypi() {
  [ "$1" = patroni ] && command -v python3 >/dev/null || return 1
  local environment=$cache/pypi/$1-$2
  with_progress "an environment of Python" python3 -m venv --clear "$environment" || return 1
  with_progress "$1 $2 from PyPI" "$environment/bin/pip" install "patroni[etcd3,psycopg2-binary]==$2" || return 1
  ln -s "$environment/bin/$1" "$work/$1"
}

installed_postgres() { # as Debian and Ubuntu install it, in any version
  [ "$1" = postgres ] || return 1
  local program
  for program in /usr/lib/postgresql/*/bin/postgres; do
    [ ! -x "$program" ] || ln -sf "$program" "$work/$1"
  done
  [ -x "$work/$1" ]
}

postgres_from_conda() {
  [ "$1" = postgres ] && [ -n "$conda" ] || return 1
  local environment=$cache/conda/$1-$2
  rm -rf "$environment"
  with_progress "postgresql $2 from conda-forge" env HOME="$work" CONDA_PKGS_DIRS="$work/packages" timeout 600 \
    "$conda" create -y -p "$environment" --override-channels -c conda-forge "postgresql=$2" || return 1
  ln -s "$environment/bin/$1" "$work/$1"
}

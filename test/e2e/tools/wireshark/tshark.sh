#!/usr/bin/env bash
# Runs tshark with a Lua plugin: the installed one, or the newest of Debian, which other releases can't install.
#
#   tshark.sh fetch                              download the newest one
#   tshark.sh installed|newest DIR FILE [ARG...] read DIR/FILE, with the plugin DIR/kwire.lua and the key log DIR/keys
#
# The newest one is 200 MB in ~/.cache/kwire/tshark. It runs as nobody, because as root it ignores plugins without a word.
set -euo pipefail

cache=${XDG_CACHE_HOME:-$HOME/.cache}/kwire/tshark
root=$cache/root
sudo=()
[ "$(id -u)" -eq 0 ] || sudo=(sudo)

# Gets tshark and all that it needs with apt, without installing anything.
fetch() {
  [ -e "$cache/complete" ] && return
  rm -rf "$cache"
  mkdir -p "$cache"/apt/{lists,archives}/partial "$root/tmp" "$root/dev"
  : >"$cache/apt/status"
  # The mirror that this machine uses. apt knows it once it has lists.
  local mirror targets=(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Label: Debian')
  [ -n "$("${targets[@]}")" ] || "${sudo[@]}" apt-get update
  mirror=$("${targets[@]}" | head -n 1)
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror sid main" >"$cache/apt/sources.list"
  local apt=(
    apt-get -o "Dir::State=$cache/apt" -o "Dir::State::status=$cache/apt/status" -o "Dir::Cache=$cache/apt"
    -o "Dir::Etc::sourcelist=$cache/apt/sources.list" -o Dir::Etc::sourceparts=/dev/null
    -o APT::Sandbox::User=root -o Acquire::Languages=none
  )
  "${apt[@]}" update
  "${apt[@]}" install -y --no-install-recommends --download-only tshark
  for package in "$cache"/apt/archives/*.deb; do dpkg-deb -x "$package" "$root"; done
  for name in bin lib lib64; do [ -e "$root/$name" ] || ln -s "usr/$name" "$root/$name"; done
  rm -rf "$cache/apt"
  touch "$root/dev/null" "$cache/complete"
}

case ${1:-} in
  fetch) fetch >&2 ;;
  installed)
    exec tshark -X "lua_script:$2/kwire.lua" -o "tls.keylog_file:$2/keys" -r "$2/$3" "${@:4}"
    ;;
  newest)
    # Only files inside the new root can be read.
    work=$(mktemp -d "$root/tmp/XXXXXX")
    trap 'rm -rf "$work"' EXIT
    cp -r "$2"/. "$work"
    chmod -R a+rX "$work"
    "${sudo[@]}" env HOME=/tmp chroot --userspec=nobody "$root" /bin/tshark \
      -X "lua_script:/tmp/${work##*/}/kwire.lua" -o "tls.keylog_file:/tmp/${work##*/}/keys" -r "/tmp/${work##*/}/$3" "${@:4}"
    ;;
  *) sed -n '2,/^set -euo/{/^set/d;s/^# \{0,1\}//;p}' "$0" >&2; exit 2 ;;
esac

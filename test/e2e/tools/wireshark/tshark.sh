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

case ${1:-} in
  fetch) exec "$(dirname "$0")/../../fetch-debian.sh" "$cache" sid tshark >&2 ;;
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

#!/usr/bin/env bash
# Unpacks packages of another Debian release into FOLDER/root, with all that they need. It installs nothing.
#
#   fetch-debian.sh FOLDER RELEASE PACKAGE...
set -euo pipefail

cache=$1
release=$2
root=$cache/root
sudo=()
[ "$(id -u)" -eq 0 ] || sudo=(sudo)

[ ! -e "$cache/complete" ] || exit 0
rm -rf "$cache"
mkdir -p "$cache"/apt/{lists,archives}/partial "$root/tmp" "$root/dev"
: >"$cache/apt/status"
# The mirror that this machine uses. apt knows it once it has lists.
targets=(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Label: Debian')
[ -n "$("${targets[@]}")" ] || "${sudo[@]}" apt-get update
mirror=$("${targets[@]}" | head -n 1)
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $release main" >"$cache/apt/sources.list"
apt=(
  apt-get -o "Dir::State=$cache/apt" -o "Dir::State::status=$cache/apt/status" -o "Dir::Cache=$cache/apt"
  -o "Dir::Etc::sourcelist=$cache/apt/sources.list" -o Dir::Etc::sourceparts=/dev/null
  -o APT::Sandbox::User=root -o Acquire::Languages=none
)
"${apt[@]}" update
"${apt[@]}" install -y --no-install-recommends --download-only "${@:3}"
for archive in "$cache"/apt/archives/*.deb; do dpkg-deb -x "$archive" "$root"; done
for name in bin lib lib64; do [ -e "$root/$name" ] || ln -s "usr/$name" "$root/$name"; done
rm -rf "$cache/apt"
touch "$root/dev/null" "$cache/complete"

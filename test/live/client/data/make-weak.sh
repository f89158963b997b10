#!/usr/bin/env bash
# Writes weak/ with OpenSSL 3. Each file has a key and its chain, for a broker or a client. The keys protect nothing.
# roots.pem has the two root CAs. `root` signs itself with SHA-1, which is no weakness.
set -euo pipefail
cd "$(dirname "$0")"
rm -rf weak && mkdir weak && cd weak

EC="ec -pkeyopt ec_paramgen_curve:P-256"
certificate() { # NAME KEY-TYPE ISSUER HASH EXTENSION [OPTION]
  local issuer=()
  [ "$3" = self ] || issuer=(-CA "$3.crt" -CAkey "$3.key")
  # shellcheck disable=SC2086
  openssl req -x509 -config /dev/null -newkey $2 -nodes -days 36500 -subj "/CN=$1" -keyout "$1.key" -out "$1.crt" \
    "${issuer[@]}" "-$4" -addext "$5" "${@:6}" 2>/dev/null
  [ "$3" = self ] || cat "$3.crt" >>"$1.crt"
}
ca() { certificate "$@" basicConstraints=critical,CA:true; }
leaf() {
  certificate "${@:1:4}" subjectAltName=IP:127.0.0.1 "${@:5}"
  cat "$1.key" "$1.crt" >"$1.pem"
}
ca root rsa:2048 self sha1
ca small-root rsa:1024 self sha256
ca small-middle rsa:1024 root sha256
ca sha1-middle "$EC" root sha1
cat root.crt small-root.crt >roots.pem

leaf strong "$EC" root sha256
leaf rsa-1024 rsa:1024 root sha256
leaf rsa-1016 rsa:1016 root sha256
leaf rsa-512 rsa:512 root sha256
leaf p-192 "${EC/256/192}" root sha256
leaf sha1 "$EC" root sha1
leaf md5 "$EC" root md5
leaf rsa-1024-sha1 rsa:1024 small-root sha1
leaf rsa-1024-md5 rsa:1024 root md5
leaf of-small-root "$EC" small-root sha256
leaf of-small-middle "$EC" small-middle sha256
leaf of-sha1-middle "$EC" sha1-middle sha256
# OpenSSL refuses this one for another reason, for which Node has no code either.
leaf odd-extension "$EC" root sha256 -addext 1.2.3.4=critical,ASN1:NULL
rm ./*.key ./*.crt

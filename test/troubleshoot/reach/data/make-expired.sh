#!/usr/bin/env bash
# Writes expired.pem with Java's keytool and OpenSSL: a self-signed certificate of 2020, and its key, which protects nothing.
set -euo pipefail
cd "$(dirname "$0")"
keytool -genkeypair -keyalg EC -dname CN=old -ext san=ip:127.0.0.1 -startdate '2020/01/01 00:00:00' -validity 366 \
  -J-Duser.timezone=UTC -keystore expired.p12 -storepass store-secret
openssl pkcs12 -in expired.p12 -passin pass:store-secret -nodes | sed -n '/^-----BEGIN/,/^-----END/p' >expired.pem
rm expired.p12

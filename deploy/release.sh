#!/bin/sh
# Builds a release from its tagged commit into dist/: the archive, the list of its packages (SBOM), and checksums.
set -eu
cd "$(dirname "$0")/.."
# What was released is never changed: docs/decisions/0018-perbarui.md
if ! sha256sum migrations/*.sql | cmp -s - deploy/dirilis.sha256; then
  echo "First: sha256sum migrations/*.sql >deploy/dirilis.sha256, and commit it." >&2
  exit 1
fi
version=$(node -p 'require("./package.json").version')
if ! git diff --quiet HEAD || ! git tag --points-at HEAD | grep -qx "v$version"; then
  echo "First: commit everything, and git tag v$version." >&2
  exit 1
fi
name=setara-$version
mkdir -p dist
git archive --format=tar.gz --prefix="$name/" -o "dist/$name.tar.gz" HEAD
npm sbom --omit=dev --package-lock-only --sbom-format=cyclonedx >"dist/$name.sbom.json"
cd dist
sha256sum "$name.tar.gz" "$name.sbom.json" >"$name.sha256"
cat "$name.sha256"

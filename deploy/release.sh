#!/bin/sh
# Builds a release from its tagged commit into dist/: the archive, the npm package, the list of the archive's packages
# (SBOM), and checksums.
set -eu
cd "$(dirname "$0")/.."
version=$(node -p 'require("./package.json").version')
if ! git diff --quiet HEAD || ! git tag --points-at HEAD | grep -qx "v$version"; then
  echo "First: commit everything, and git tag v$version." >&2
  exit 1
fi
# What was released is never changed: docs/decisions/0018-perbarui.md
last=$(awk '/^[0-9a-f]/ { commit = $1 } END { print commit }' deploy/releases.txt)
if ! git diff --quiet --no-renames --diff-filter=MD "$last" HEAD -- migrations; then
  echo "A migration of $last was changed or removed, or this clone lacks that commit." >&2
  exit 1
fi
name=setara-$version
mkdir -p dist
git archive --format=tar.gz --prefix="$name/" -o "dist/$name.tar.gz" HEAD
npm sbom --omit=dev --package-lock-only --sbom-format=cyclonedx >"dist/$name.sbom.json"
cd dist
# Packed from the archive, so that no untracked file gets in, with the lock file's versions of what the package bundles.
tar -xzf "$name.tar.gz"
(cd "$name" && npm ci --omit=dev --ignore-scripts --silent)
npm pack --silent "./$name" >/dev/null
rm -r "$name"
sha256sum "$name.tar.gz" "$name.tgz" "$name.sbom.json" >"$name.sha256"
cat "$name.sha256"
echo "Now add this line to deploy/releases.txt: $(git rev-parse HEAD) 2 $version"

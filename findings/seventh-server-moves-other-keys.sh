#!/usr/bin/env bash
# Cache servers of equal weight share 20,000 keys on a consistent hash ring. One server is removed. How many keys move
# from one of the remaining servers to another?
#
# Expected: None, for any number of servers. Moving only the removed server's keys is the point of consistent hashing.
# Observed: With hashring 3.2.0, none do when the ring shrinks from 9 servers to 8, or from 6 to 5. But more than 1% of
#           all keys do when it shrinks from 8 to 7, or from 7 to 6. The package rounds each server's share of the ring
#           down, and in floating point, a seventh comes out just short. So on a ring of seven, every server has 156
#           positions instead of 160.
#
# Installs the package in a temporary folder.
# Exits with 0 if the finding still reproduces, or 1 if the behavior has changed.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm init --yes >/dev/null
npm install --silent --no-audit --no-fund hashring@3.2.0

cat >ring.mjs <<'JS'
import HashRing from "hashring";

const keys = Array.from({ length: 20_000 }, (_, i) => `user:${i}`);
for (const count of [9, 8, 7, 6]) {
  const servers = Array.from({ length: count }, (_, i) => `cache${i}:11211`);
  const ring = new HashRing(servers);
  const owners = keys.map((key) => ring.get(key));
  const removed = servers.at(-1);
  ring.remove(removed);
  const moved = keys.filter((key, i) => owners[i] !== removed && ring.get(key) !== owners[i]);
  const positions = ring.size / (count - 1);
  console.log(`${count} to ${count - 1}: ${positions} positions each, ${moved.length} other keys moved`);
}
JS

cat >expected.txt <<'TEXT'
9 to 8: 160 positions each, 0 other keys moved
8 to 7: 156 positions each, 284 other keys moved
7 to 6: 160 positions each, 230 other keys moved
6 to 5: 160 positions each, 0 other keys moved
TEXT

node ring.mjs | tee seen.txt
diff expected.txt seen.txt && echo "The finding still reproduces."

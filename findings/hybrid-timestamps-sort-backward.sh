#!/usr/bin/env bash
# A node receives a hybrid logical timestamp from a peer whose clock is a minute fast. It then stamps twelve writes, and
# a last-writer-wins store keeps the one with the greatest timestamp. Which write does it keep?
#
# Expected: The twelfth. The package is meant for ordering messages, its timestamps are strings, and it has no function
#           that compares them, so the strings themselves should sort in the order in which they were issued.
# Observed: With @tpp/hybrid-logical-clock 1.0.0, it keeps the eighth. The counter isn't padded, so 10 sorts before 9.
#           A test with synchronized clocks is unlikely to notice, because the counter starts over every millisecond. Once
#           a peer's clock is ahead, the counter keeps growing until the local clock catches up.
#
# Installs the package in a temporary folder.
# Exits with 0 if the finding still reproduces, or 1 if the behavior has changed.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm init --yes >/dev/null
npm install --silent --no-audit --no-fund @tpp/hybrid-logical-clock@1.0.0

cat >clock.mjs <<'JS'
import clock from "@tpp/hybrid-logical-clock";

clock.recv(`${Date.now() + 60_000}:0:peer`);
const stamps = Array.from({ length: 12 }, () => clock.nxt());
const sorted = stamps.toSorted();
const counters = (list) => list.map((stamp) => stamp.split(":")[1]).join(" ");
console.log("counters as issued:", counters(stamps));
console.log("counters as sorted:", counters(sorted));
console.log("the store keeps write", stamps.indexOf(sorted.at(-1)) + 1);
JS

cat >expected.txt <<'TEXT'
counters as issued: 2 3 4 5 6 7 8 9 10 11 12 13
counters as sorted: 10 11 12 13 2 3 4 5 6 7 8 9
the store keeps write 8
TEXT

node clock.mjs | tee seen.txt
diff expected.txt seen.txt && echo "The finding still reproduces."

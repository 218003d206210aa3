#!/usr/bin/env bash
# An architecture diagram in Mermaid declares a service with the ID "Redis" or "LB". Does it parse?
#
# Expected: Yes. An ID can start with any letter.
# Observed: Mermaid 11.17.2 raises a parse error for an ID that starts with a capital L, R, T, or B. It reads that
#           letter as the side of a box (left, right, top, or bottom). Lowercase IDs and other capitals parse.
# Start IDs with a lowercase letter. The Sandbox's importer gives this advice when it meets the error.
#
# Installs the packages in a temporary folder.
# Exits with 0 if the finding still reproduces, or 1 if the behavior has changed.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm init --yes >/dev/null
npm install --silent --no-audit --no-fund mermaid@11.17.2 jsdom@26.1.0

cat >parse.mjs <<'JS'
import { JSDOM } from "jsdom";

globalThis.window = new JSDOM().window;
const { default: mermaid } = await import("mermaid");

for (const id of ["Cache", "redis", "Redis", "LB", "Tracker", "Billing"]) {
  const result = await mermaid.parse(`architecture-beta\n  service ${id}(server)[A service]\n`).then(
    () => "parses",
    (error) => /Expecting.*`/.exec(error.message)[0],
  );
  console.log(`${id}: ${result}`);
}
JS

cat >expected.txt <<'TEXT'
Cache: parses
redis: parses
Redis: Expecting token of type 'ID' but found `R`
LB: Expecting token of type 'ID' but found `L`
Tracker: Expecting token of type 'ID' but found `T`
Billing: Expecting token of type 'ID' but found `B`
TEXT

node parse.mjs | tee seen.txt
diff expected.txt seen.txt && echo "The finding still reproduces."

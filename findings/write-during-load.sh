#!/usr/bin/env bash
# After a cache miss, a reader starts loading the value from the database. Meanwhile, someone updates the database and
# writes the new value to the cache, as write-through caching requires. What do the reader and the cache end up with?
#
# Expected: The cache keeps the new value, because that write came last. The reader gets either value.
# Observed: cache-manager 7.2.9 overwrites the new value with the old one when the load finishes. Without a TTL, it
#           stays forever. lru-cache 11.6.2 keeps the new value, but the reader gets a "replaced" error even though a
#           valid value is cached.
# With cache-manager, a write needs a version or a lease (as in Nishtala 2013) to win. With lru-cache, a read needs a
# retry.
#
# Installs both packages in a temporary folder.
# Exits with 0 if the finding still reproduces, or 1 if the behavior has changed.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm init --yes >/dev/null
npm install --silent --no-audit --no-fund cache-manager@7.2.9 lru-cache@11.6.2

cat >caches.mjs <<'JS'
import { createCache } from "cache-manager";
import { LRUCache } from "lru-cache";

const sleep = (ms) => new Promise((done) => setTimeout(done, ms));

async function race(read, write, look) {
  let database = "old";
  const load = async () => {
    const value = database;
    await sleep(200);
    return value;
  };
  const reader = read(load).then(
    (value) => `reader gets ${value}`,
    (error) => `reader gets an error: ${error.message}`,
  );
  await sleep(50);
  database = "new";
  await write(database);
  return `${await reader}; the cache has ${await look()}`;
}

const managed = createCache();
console.log(
  "cache-manager:",
  await race(
    (load) => managed.wrap("x", load),
    (value) => managed.set("x", value),
    () => managed.get("x"),
  ),
);

let loading;
const recent = new LRUCache({ max: 10, fetchMethod: () => loading() });
console.log(
  "lru-cache:    ",
  await race(
    (load) => {
      loading = load;
      return recent.fetch("x");
    },
    (value) => recent.set("x", value),
    () => recent.get("x"),
  ),
);
JS

cat >expected.txt <<'TEXT'
cache-manager: reader gets old; the cache has old
lru-cache:     reader gets an error: replaced; the cache has new
TEXT

node caches.mjs | tee seen.txt
diff expected.txt seen.txt && echo "The finding still reproduces."

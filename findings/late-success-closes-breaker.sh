#!/usr/bin/env bash
# A server goes down. A circuit breaker opens after three failures, and 100 ms later it's half-open and waiting for a
# trial call. Then a slow call that started before the outage succeeds. What does the breaker do?
#
# Expected: It stays half-open. Only a call that started after the failures says anything about the server's current
#           health.
# Observed: opossum 10.0.0 closes. While it's half-open, any success counts, no matter when the call started. Breakers
#           exist for slow services, yet a slow service can close its breaker without a trial, and the next calls go to
#           a dead server.
#
# Installs the package in a temporary folder.
# Exits with 0 if the finding still reproduces, or 1 if the behavior has changed.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm init --yes >/dev/null
npm install --silent --no-audit --no-fund opossum@10.0.0

cat >breaker.mjs <<'JS'
import { setTimeout as sleep } from "node:timers/promises";
import CircuitBreaker from "opossum";

let up = true;
let began = 0;
async function ask(milliseconds) {
  began++;
  const accepted = up;
  await sleep(milliseconds);
  if (!accepted) throw new Error("the server is down");
}

const breaker = new CircuitBreaker(ask, { timeout: false, resetTimeout: 100, volumeThreshold: 3 });
const state = () => (breaker.closed ? "closed" : breaker.halfOpen ? "half-open" : "open");

const slow = breaker.fire(400);
up = false;
for (let i = 0; i < 3; i++) await breaker.fire(1).catch(() => {});
console.log("after three failures:      ", state());
await sleep(200);
const before = began;
console.log("200 ms later:              ", state());
await slow;
console.log("after the old call's answer:", state());
console.log("trial calls since:          ", began - before);
breaker.shutdown();
JS

cat >expected.txt <<'TEXT'
after three failures:       open
200 ms later:               half-open
after the old call's answer: closed
trial calls since:           0
TEXT

node breaker.mjs | tee seen.txt
diff expected.txt seen.txt && echo "The finding still reproduces."

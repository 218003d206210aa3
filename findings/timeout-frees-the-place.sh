#!/usr/bin/env bash
# A service takes 300 ms per request. A client library allows two concurrent calls, each with a 50 ms timeout. If the
# client makes twelve calls, how many does the service work on at the same time?
#
# Expected: Two. That's the purpose of the limit, and a slow service needs it most.
# Observed: Twelve, in p-queue 9.3.5, bottleneck 2.19.5, and cockatiel 3.2.1 with the timeout inside the bulkhead. A
#           call that times out frees its slot for the next one, but the service isn't notified and keeps working on
#           it. With cockatiel's timeout outside the bulkhead, it's two.
# The limit stops working exactly when the service is overloaded, and the abandoned requests keep it overloaded. Make
# the limit count the work in progress: put the timeout outside, or cancel the work.
#
# Installs the packages in a temporary folder.
# Exits with 0 if the finding still reproduces, or 1 if the behavior has changed.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm init --yes >/dev/null
npm install --silent --no-audit --no-fund p-queue@9.3.5 bottleneck@2.19.5 cockatiel@3.2.1

cat >limits.mjs <<'JS'
import Bottleneck from "bottleneck";
import { bulkhead, timeout, TimeoutStrategy, wrap } from "cockatiel";
import PQueue from "p-queue";

const LIMIT = 2;
const PATIENCE = 50;
const sleep = (ms) => new Promise((done) => setTimeout(done, ms));

async function mostAtOnce(call) {
  let running = 0;
  let most = 0;
  const work = async () => {
    most = Math.max(most, ++running);
    await sleep(300);
    running--;
  };
  await Promise.allSettled(Array.from({ length: 12 }, () => call(work)));
  while (running > 0) await sleep(50);
  return most;
}

const queue = new PQueue({ concurrency: LIMIT, timeout: PATIENCE });
console.log("p-queue:                             ", await mostAtOnce((work) => queue.add(work)));

const limiter = new Bottleneck({ maxConcurrent: LIMIT });
const limited = (work) => limiter.schedule({ expiration: PATIENCE }, work);
console.log("bottleneck:                          ", await mostAtOnce(limited));

const places = () => bulkhead(LIMIT, 100);
const patience = () => timeout(PATIENCE, TimeoutStrategy.Aggressive);
const inside = wrap(places(), patience());
console.log("cockatiel, timeout inside bulkhead:  ", await mostAtOnce((work) => inside.execute(work)));
const outside = wrap(patience(), places());
console.log("cockatiel, timeout outside bulkhead: ", await mostAtOnce((work) => outside.execute(work)));
JS

cat >expected.txt <<'TEXT'
p-queue:                              12
bottleneck:                           12
cockatiel, timeout inside bulkhead:   12
cockatiel, timeout outside bulkhead:  2
TEXT

timeout 60 node limits.mjs | tee seen.txt
diff expected.txt seen.txt && echo "The finding still reproduces."

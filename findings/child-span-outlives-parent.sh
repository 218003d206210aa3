#!/usr/bin/env bash
# In one thread with one clock, a program starts a span and then a child span. It ends the child and then the parent.
# Is the child contained in its parent?
#
# Expected: Always. Timestamps are in ns, and there's no second clock that could be wrong.
# Observed: In @opentelemetry/sdk-trace-base 2.12.2, about a third of the children end after their parent (178 of 500,
#           with spans of 0.3 and 0.6 ms), by less than a millisecond. Every span starts on a whole millisecond, and
#           only its duration is measured precisely, so each span is shifted earlier by a different fraction of a
#           millisecond.
# Timestamps can't order spans that are less than a millisecond apart, even within one service. Use parents and links
# instead.
#
# Installs the packages in a temporary folder.
# Exits with 0 if the finding still reproduces, or 1 if the behavior has changed.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm init --yes >/dev/null
npm install --silent --no-audit --no-fund @opentelemetry/api@1.9.1 @opentelemetry/sdk-trace-base@2.12.2

cat >spans.mjs <<'JS'
import { ROOT_CONTEXT, trace } from "@opentelemetry/api";
import { BasicTracerProvider } from "@opentelemetry/sdk-trace-base";

const PAIRS = 500;
const tracer = new BasicTracerProvider().getTracer("spans");
const nanos = ([seconds, rest]) => BigInt(seconds) * 1_000_000_000n + BigInt(rest);
function work(ms) {
  const until = performance.now() + ms;
  while (performance.now() < until);
}

let outside = 0;
let whole = 0;
for (let i = 0; i < PAIRS; i++) {
  const parent = tracer.startSpan("parent");
  work(0.3);
  const child = tracer.startSpan("child", {}, trace.setSpan(ROOT_CONTEXT, parent));
  work(0.3);
  child.end();
  parent.end();
  if (nanos(child.endTime) > nanos(parent.endTime)) outside++;
  if (nanos(child.startTime) % 1_000_000n === 0n) whole++;
}
console.error(`(${outside} of ${PAIRS} children end after their parent)`);
console.log("more than a tenth end after their parent:", outside > PAIRS / 10);
console.log("all start on a whole millisecond:        ", whole === PAIRS);
JS

cat >expected.txt <<'TEXT'
more than a tenth end after their parent: true
all start on a whole millisecond:         true
TEXT

timeout 60 node spans.mjs | tee seen.txt
diff expected.txt seen.txt && echo "The finding still reproduces."

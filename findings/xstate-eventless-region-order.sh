#!/usr/bin/env bash
# A statechart has two parallel regions, "first" and "second". Each has an eventless transition, and one event enables
# both. Which region's actions run first?
#
# Expected: Always those of "first". SCXML selects eventless transitions in document order (W3C Recommendation,
#           appendix D), and XState does the same for transitions on an event.
# Observed: xstate 5.33.3 takes eventless transitions in the order in which the regions' states were entered. After
#           "first" leaves its state and returns, "second" goes first. As a result, two snapshots with the same state
#           and context can handle an event differently, and a restored snapshot can behave differently from the
#           original.
#
# Installs the package in a temporary folder.
# Exits with 0 if the finding still reproduces, or 1 if the behavior has changed.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm init --yes >/dev/null
npm install --silent --no-audit --no-fund xstate@5.33.3

cat >regions.mjs <<'JS'
import { assign, createActor, createMachine } from "xstate";

const log = (name) => assign({ order: ({ context }) => [...context.order, name] });
const region = (name) => ({
  initial: "waiting",
  states: {
    waiting: {
      always: { guard: ({ context }) => context.ready, target: "finished", actions: log(name) },
      on: { [`${name} leaves`]: "away", both: { actions: log(name) } },
    },
    away: { on: { [`${name} returns`]: "waiting" } },
    finished: {},
  },
});
const machine = createMachine({
  type: "parallel",
  context: { ready: false, order: [] },
  on: { ready: { actions: assign({ ready: true }) } },
  states: { first: region("first"), second: region("second") },
});

function after(events, snapshot) {
  const actor = createActor(machine, { snapshot }).start();
  for (const type of events) actor.send({ type });
  return actor;
}
const order = (actor) => actor.getSnapshot().context.order.join(", ");
const detour = ["first leaves", "first returns"];

console.log("on an event, after a detour:  ", order(after([...detour, "both"])));
console.log("eventless, no detour:         ", order(after(["ready"])));
console.log("eventless, after a detour:    ", order(after([...detour, "ready"])));
console.log("the same, restored in between:", order(after(["ready"], after(detour).getPersistedSnapshot())));
JS

cat >expected.txt <<'TEXT'
on an event, after a detour:   first, second
eventless, no detour:          first, second
eventless, after a detour:     second, first
the same, restored in between: first, second
TEXT

node regions.mjs | tee seen.txt
diff expected.txt seen.txt && echo "The finding still reproduces."

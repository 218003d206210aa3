#!/usr/bin/env bash
# A statechart has two parallel regions, "first" and "second". Each has an eventless transition, and one event enables both. Whose
# actions run first?
#
# The bet:  those of "first", always. SCXML selects eventless transitions in document order (W3C Recommendation, appendix D), and
#           XState does so for transitions on an event.
# Observed: xstate 5.33.3 takes eventless transitions in the order in which the regions' states were entered. After "first" has
#           made a detour, "second" comes first. So two snapshots with the same state and context answer one event differently, and
#           a snapshot that is persisted and restored answers differently from the one that it was made from.
#
# Installs the package in a temporary folder. Exit code 0: still so. 1: the behaviour has changed.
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
diff expected.txt seen.txt && echo "Still so."

#!/usr/bin/env bash
# Two people edit the same key of a shared map while offline. One writes it once, and then the other writes it ten
# times. Which value wins after they sync?
#
# Expected: The tenth edit, in every library. It's the latest by the clock and by any count of edits.
# Observed: yjs 13.6.33 keeps the single, older write whenever its writer has the higher client ID. Client IDs are
#           random, so the winner is random too. @automerge/automerge 3.5.0 keeps the tenth edit regardless of IDs,
#           because it compares operation counters first.
# The same history can end with different values. If the last edit must win, put a timestamp in the value or let users
# choose.
#
# Installs both packages in a temporary folder.
# Exits with 0 if the finding still reproduces, or 1 if the behavior has changed.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm init --yes >/dev/null
npm install --silent --no-audit --no-fund yjs@13.6.33 @automerge/automerge@3.5.0

cat >offline.mjs <<'JS'
import * as Automerge from "@automerge/automerge";
import * as Y from "yjs";

function yjs(onceId, tenTimesId) {
  const once = new Y.Doc();
  const tenTimes = new Y.Doc();
  once.clientID = onceId;
  tenTimes.clientID = tenTimesId;
  once.getMap("page").set("title", "written once");
  for (let i = 1; i <= 10; i++) tenTimes.getMap("page").set("title", `edit ${i}`);
  Y.applyUpdate(once, Y.encodeStateAsUpdate(tenTimes));
  Y.applyUpdate(tenTimes, Y.encodeStateAsUpdate(once));
  return [once, tenTimes].map((doc) => doc.getMap("page").get("title"));
}

function automerge(onceId, tenTimesId) {
  const write = (title) => (page) => {
    page.title = title;
  };
  const once = Automerge.change(Automerge.init({ actor: onceId }), write("written once"));
  let tenTimes = Automerge.init({ actor: tenTimesId });
  for (let i = 1; i <= 10; i++) tenTimes = Automerge.change(tenTimes, write(`edit ${i}`));
  return [Automerge.merge(Automerge.clone(once), tenTimes), Automerge.merge(tenTimes, once)].map(
    (page) => page.title,
  );
}

console.log("yjs, the single write has the higher ID:      ", yjs(2, 1).join(" | "));
console.log("yjs, the ten edits have the higher ID:        ", yjs(1, 2).join(" | "));
console.log("automerge, the single write has the higher ID:", automerge("bb", "aa").join(" | "));
console.log("automerge, the ten edits have the higher ID:  ", automerge("aa", "bb").join(" | "));
JS

cat >expected.txt <<'TEXT'
yjs, the single write has the higher ID:       written once | written once
yjs, the ten edits have the higher ID:         edit 10 | edit 10
automerge, the single write has the higher ID: edit 10 | edit 10
automerge, the ten edits have the higher ID:   edit 10 | edit 10
TEXT

node offline.mjs | tee seen.txt
diff expected.txt seen.txt && echo "The finding still reproduces."

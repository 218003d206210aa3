#!/usr/bin/env bash
# Two people edit a shared document offline and then sync. Three CRDT libraries all guarantee that both people end up
# with the same document. Is it the same document in every library?
#
# Expected: Yes, for edits this simple. An add wins over a concurrent remove, and nobody's text is interleaved.
# Observed: yjs 13.6.33, @automerge/automerge 3.5.0, and loro-crdt 1.17.1 all converge, but to different documents.
#           - Setting a key to its current value isn't an edit in Automerge (for `true` and numbers) or in Loro, so a
#             concurrent delete wins.
#           - In Yjs, setting and then deleting a key can also delete the other person's value, depending on their
#             random IDs. In Loro it always does, and a delete beats a concurrent new value if its ID is higher.
#           - Automerge interleaves entries that two people prepend to a list. The others keep each person's entries
#             together.
#           - Yjs applies an update to one key before someone else's earlier update that its author had seen.
#           - Undoing your own write after someone overwrote it removes their value in Loro, but not in Yjs.
# Each row runs with both orders of IDs and shows “a / b” if the results differ. The CRDT lesson shows the table. The
# number of writes to a key also matters (see concurrent-map-writes.sh); that row is repeated here to cover Loro.
#
# Installs the packages in a temporary folder.
# Exits with 0 if the finding still reproduces, or 1 if the behavior has changed.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm init --yes >/dev/null
npm install --silent --no-audit --no-fund yjs@13.6.33 @automerge/automerge@3.5.0 loro-crdt@1.17.1

cat >offline.mjs <<'JS'
import * as Automerge from "@automerge/automerge";
import { LoroDoc, LoroMap, UndoManager } from "loro-crdt";
import * as Y from "yjs";

// These adapters give the three libraries a common interface. Each edit returns the update that it made.
function yjs(id) {
  const doc = new Y.Doc();
  doc.clientID = id;
  const map = doc.getMap("map");
  const undo = new Y.UndoManager(map, { captureTimeout: 0 });
  const edit = (change) => {
    const before = Y.encodeStateVector(doc);
    change();
    return Y.encodeStateAsUpdate(doc, before);
  };
  return {
    set: (key, value) => edit(() => map.set(key, value)),
    remove: (key) => map.delete(key),
    addTask: () => map.set("task", new Y.Map([["done", false]])),
    tick: () => map.get("task").set("done", true),
    type: (at, letter) => doc.getText("text").insert(at, letter),
    onTop: (entry) => doc.getArray("list").insert(0, [entry]),
    undo: () => undo.undo(),
    all: () => Y.encodeStateAsUpdate(doc),
    take: (update) => Y.applyUpdate(doc, update, "remote"),
    read: () => ({ map: map.toJSON(), text: doc.getText("text").toString(), list: doc.getArray("list").toJSON() }),
  };
}

const empty = Automerge.save(Automerge.from({ map: {}, text: "", list: [] }, { actor: "00" }));
function automerge(id) {
  let doc = Automerge.load(empty, { actor: `0${id}` });
  const edit = (change) => {
    doc = Automerge.change(doc, (draft) => void change(draft));
    return [Automerge.getLastLocalChange(doc)];
  };
  return {
    set: (key, value) => edit(({ map }) => (map[key] = value)),
    remove: (key) => edit(({ map }) => delete map[key]),
    addTask: () => edit(({ map }) => (map.task = { done: false })),
    tick: () => edit(({ map }) => (map.task.done = true)),
    type: (at, letter) => edit((draft) => Automerge.splice(draft, ["text"], at, 0, letter)),
    onTop: (entry) => edit(({ list }) => list.unshift(entry)),
    all: () => Automerge.getAllChanges(doc),
    take: (changes) => void ([doc] = Automerge.applyChanges(doc, changes)),
    read: () => Automerge.toJS(doc),
  };
}

function loro(id) {
  const doc = new LoroDoc();
  doc.setPeerId(id);
  const map = doc.getMap("map");
  const undo = new UndoManager(doc, { mergeInterval: 0 });
  const edit = (change) => {
    const from = doc.oplogVersion();
    change();
    doc.commit();
    return doc.export({ mode: "update", from });
  };
  return {
    set: (key, value) => edit(() => map.set(key, value)),
    remove: (key) => edit(() => map.delete(key)),
    addTask: () => edit(() => map.setContainer("task", new LoroMap()).set("done", false)),
    tick: () => edit(() => map.get("task").set("done", true)),
    type: (at, letter) => edit(() => doc.getText("text").insert(at, letter)),
    onTop: (entry) => edit(() => doc.getList("list").insert(0, entry)),
    undo: () => undo.undo(),
    all: () => doc.export({ mode: "update" }),
    take: (update) => doc.import(update),
    read: () => ({ map: map.toJSON(), text: doc.getText("text").toString(), list: doc.getList("list").toJSON() }),
  };
}

function exchange(a, b) {
  const [ofA, ofB] = [a.all(), b.all()];
  a.take(ofB);
  b.take(ofA);
}

/** Both replicas start from the state that `before` creates, make their edits offline, and then sync. */
const apart = (before, one, other, look) => (a, b) => {
  before(a);
  exchange(a, b);
  one(a);
  other(b);
  exchange(a, b);
  const [here, there] = [look(a.read()), look(b.read())];
  return here === there ? here : `NOT EQUAL: ${here}, ${there}`;
};
const nothing = () => {};
const title = ({ map }) => map.title ?? "gone";
const milk = ({ map }) => ("milk" in map ? "in" : "out");
const again = (value) =>
  apart((a) => a.set("milk", value()), (a) => a.remove("milk"), (b) => b.set("milk", value()), milk);
const types = (word) => (who) => [...word].forEach((letter, at) => who.type(at, letter));
const putsOnTop = (word) => (who) => [...word].reverse().forEach((entry) => who.onTop(entry));

const rows = {
  "both set the title once": apart(nothing, (a) => a.set("title", "A"), (b) => b.set("title", "B"), title),
  "A sets it three times, B once": apart(nothing, (a) => ["1", "2", "A"].forEach((each) => a.set("title", each)), (b) => b.set("title", "B"), title),
  "A removes milk, B sets it again: true": again(() => true),
  "the same with a number": again(() => 1),
  "the same with a text": again(() => "1 l"),
  "the same with an object": again(() => ({ litres: 1 })),
  "A adds and removes milk, B adds it": apart(nothing, (a) => (a.set("milk", true), a.remove("milk")), (b) => b.set("milk", true), milk),
  "A deletes the title, B sets a new one": apart((a) => a.set("title", "old"), (a) => a.remove("title"), (b) => b.set("title", "B"), title),
  "A deletes a task, B ticks it off": apart((a) => a.addTask(), (a) => a.remove("task"), (b) => b.tick(), ({ map }) => (map.task ? "there" : "gone")),
  "A types abc, B xyz at the same place": apart(nothing, types("abc"), types("xyz"), ({ text }) => text),
  "A puts c, b, a on top, B z, y, x": apart(nothing, putsOnTop("abc"), putsOnTop("xyz"), ({ list }) => list.join("")),
  "B's answer comes before A's question": (a, b, third) => {
    b.take(a.set("question", "?"));
    third.take(b.set("answer", "!"));
    return "answer" in third.read().map ? "shown" : "waits";
  },
  "A undoes its title after B's": (a, b) => {
    if (!a.undo) return "no undo";
    a.set("title", "old");
    a.set("title", "A");
    exchange(a, b);
    b.set("title", "B");
    exchange(a, b);
    a.undo();
    exchange(a, b);
    return title(b.read());
  },
};

const line = (first, cells) => console.log((first.padEnd(40) + cells.map((cell) => cell.padEnd(18)).join("")).trimEnd());
line("A has the higher ID / B has", ["yjs", "automerge", "loro"]);
for (const [name, play] of Object.entries(rows))
  line(name, [yjs, automerge, loro].map((replica) => {
    const ends = [[2, 1], [1, 2]].map(([a, b]) => play(replica(a), replica(b), replica(3)));
    return [...new Set(ends)].join(" / ");
  }));
JS

cat >expected.txt <<'TEXT'
A has the higher ID / B has             yjs               automerge         loro
both set the title once                 A / B             A / B             A / B
A sets it three times, B once           A / B             A                 A
A removes milk, B sets it again: true   in                out               out
the same with a number                  in                out               out
the same with a text                    in                in                out
the same with an object                 in                in                out
A adds and removes milk, B adds it      out / in          in                out
A deletes the title, B sets a new one   B                 B                 gone / B
A deletes a task, B ticks it off        gone              gone              gone
A types abc, B xyz at the same place    xyzabc / abcxyz   abcxyz / xyzabc   xyzabc / abcxyz
A puts c, b, a on top, B z, y, x        xyzabc / abcxyz   axbycz / xaybzc   xyzabc / abcxyz
B's answer comes before A's question    shown             waits             waits
A undoes its title after B's            B                 no undo           old
TEXT

node offline.mjs | tee seen.txt
diff expected.txt seen.txt && echo "The finding still reproduces."

import { expect, test } from "vitest";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { layOut } from "./layout.ts";
import { pairsOf, pathsOf } from "./link-paths.ts";
import type { RenderFrame } from "./renderer.ts";
import { isSequence, visibleTrails } from "./trails.ts";

/** Parses trails such as `ask 0 10`, which has a label and the times of sending and arrival. */
const parse = (texts: readonly string[]) =>
  texts.map((text) => {
    const [label, sentAt, arrivedAt] = text.split(" ");
    return { label: label!, sentAt: Number(sentAt), arrivedAt: Number(arrivedAt) };
  });

test.each([
  ["a request and its reply", ["ask 0 10", "yes 10 20"], true],
  ["a reply before the slowest request has arrived", ["ask 0 10", "ask 0 50", "yes 10 20"], true],
  ["one label for two steps", ["book 0 10", "done 10 20", "book 20 30"], false],
  ["messages that cross", ["Oslo 0 10", "Rome 1 11"], false],
  ["a message that overtakes another", ["question 0 30", "answer 10 20"], false],
])("numbers %s only if they happened in turn", (_, trails, expected) => {
  expect(isSequence(parse(trails))).toBe(expected);
});

test.each([
  ["Friday?", ["Where?"]],
  ["Where?", []],
])("while “%s” is in flight, its link has the trails %j", (label, expected) => {
  const way = { from: "a", to: "b" };
  const nodes = ["a", "b"].map((id, x) => ({ id, kind: "server", place: { x, y: 0.5 } }));
  const layout = layOut(nodes, 800, 400, false);
  const paths = pathsOf(pairsOf({ nodes, links: [way] } as unknown as Manifest), layout);
  const frame = {
    scene: { trails: [{ ...way, label: "Where?" }], highlight: null, arrows: [] },
    plan: { layout, paths, states: new Map() },
    marks: [{ ...way, label }],
    ghosts: [],
  } as unknown as RenderFrame;
  expect(visibleTrails(frame).map((trail) => trail.label)).toEqual(expected);
});

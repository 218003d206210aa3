import { expect, test } from "vitest";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { layOut } from "./layout.ts";
import { pairsOf, pathsOf } from "./link-paths.ts";
import type { RenderFrame } from "./renderer.ts";
import { isSequence, messagesUnderWay, visibleTrails } from "./trails.ts";

/** Parses trails such as `ask 0 10`, which has a label, the times of sending and arrival, and optionally a receiver. */
const parse = (texts: readonly string[]) =>
  texts.map((text) => {
    const [label, sentAt, arrivedAt, to = label] = text.split(" ");
    return { label: label!, to: to!, sentAt: Number(sentAt), arrivedAt: Number(arrivedAt) };
  });

test.each([
  ["a request and its reply", ["ask 0 10", "yes 10 20"], true],
  ["a reply before the slowest request has arrived", ["ask 0 10", "ask 0 50", "yes 10 20"], true],
  ["one label for two steps", ["book 0 10", "done 10 20", "book 20 30"], false],
  ["a reply that a third node gets first", ["ask 0 10 b", "ask 0 50 c", "yes 10 20 c"], false],
  ["messages that cross", ["Oslo 0 10", "Rome 1 11"], false],
  ["a message that overtakes another", ["question 0 30", "answer 10 20"], false],
])("numbers %s only if they happened in turn", (_, trails, expected) => {
  expect(isSequence(parse(trails))).toBe(expected);
});

/** Returns a paused frame of servers that are linked to the first one, with the trails and the messages given as `a>b label`. */
function frameOf(
  trails: readonly string[],
  messages: readonly string[],
  ids = ["a", "b"],
): RenderFrame {
  const way = (text: string, i: number) => {
    const [from, to, label] = text.split(/[> ]/);
    return { from, to, label, pill: {}, waits: null, progress: 0.1 * (i + 1) };
  };
  const nodes = ids.map((id, i) => ({
    id,
    kind: "server",
    place: { x: Math.min(i, 1), y: i > 1 ? 1 : 0.5 },
  }));
  const layout = layOut(nodes, 800, 400, false);
  const links = ids.slice(1).map((to) => ({ from: "a", to }));
  const paths = pathsOf(pairsOf({ nodes, links } as unknown as Manifest), layout);
  return {
    scene: { trails: trails.map(way), highlight: null, arrows: [] },
    plan: { layout, paths, states: new Map() },
    marks: messages.map(way),
    ghosts: [],
  } as unknown as RenderFrame;
}

test.each([
  ["Friday?", ["Where?"]],
  ["Where?", []],
])("while “%s” is in flight, its link has the trails %j", (label, expected) => {
  const frame = frameOf(["a>b Where?"], [`a>b ${label}`]);
  expect(visibleTrails(frame).map((trail) => trail.label)).toEqual(expected);
});

test("the leading message in each direction gets a dotted arrow, but not during playback", () => {
  const frame = frameOf([], ["a>b second", "a>b first", "b>a reply"]);
  expect(messagesUnderWay(frame).map(({ label }) => label)).toEqual(["first", "reply"]);
  const { trails: _, ...playing } = frame.scene;
  expect(messagesUnderWay({ ...frame, scene: playing })).toEqual([]);
});

test("an exercise draws dotted arrows only for a message or two, so that heartbeats get none", () => {
  const frame = frameOf([], ["a>b ping", "b>a ping", "a>c ping"], ["a", "b", "c"]);
  expect(messagesUnderWay(frame)).toHaveLength(3);
  expect(messagesUnderWay({ ...frame, scene: { ...frame.scene, isExercise: true } })).toEqual([]);
});

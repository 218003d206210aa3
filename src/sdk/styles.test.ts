/** Tests building a renderer and a legend from a small protocol's style tables. */
import { expect, test } from "vitest";
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type MessageStyles,
} from "./styles.ts";

interface Vote {
  readonly type: "Vote";
  readonly granted: boolean;
}

const follower = { role: "follower", tone: "follower", shape: "circle" } as const;
const stateStyles = {
  up: { ...follower, legend: "follower" },
  "up.leading": {
    role: "leader",
    tone: "leader",
    shape: "hexagon",
    isLeader: true,
    legend: "leader",
  },
  starting: follower,
} as const;
const messages: MessageStyles<Vote> = {
  Vote: {
    glyph: "ring",
    tone: "plain",
    label: ({ granted }) => (granted ? "yes" : "no"),
    legend: "vote",
    varies: ({ granted }) => (granted ? {} : { glyph: "cross" }),
  },
};
const renderer = createRenderer<{ term: number }, { term: number }>({
  body: "server",
  room: {},
  stateStyles,
  logEvents: {},
  help: { term: "The latest term." },
  message: createMessageRenderer(messages),
  view: ({ term }) => ({ fields: onDisk({ term }) }),
  down: ({ term = 0 }) => ({ fields: onDisk(["term", term, "What is left."]) }),
});
const viewIn = (value: unknown) => renderer.view({ value, context: { term: 2 } }, { id: "n1" });
const viewOf = (type: string, fields: object) => renderer.message({ type, ...fields });

test("a substate inherits its parent's style unless it has its own", () => {
  expect(viewIn({ up: "waiting" })).toMatchObject(follower);
  expect(viewIn({ up: "leading" })).toMatchObject({ role: "leader", isLeader: true });
});

test("a row's help text is looked up by name unless the row has its own", () => {
  expect(viewIn("starting").fields).toEqual([
    { name: "term", value: "2", durable: true, help: "The latest term." },
  ]);
  expect(renderer.down({}).fields).toMatchObject([{ value: "0", help: "What is left." }]);
});

test("a row is omitted only when its value is null", () => {
  expect(inMemory({ votes: 0, leader: null }, ["voted", false])).toEqual([
    { name: "votes", value: "0", durable: false },
    { name: "voted", value: "false", durable: false },
  ]);
});

test("a message's view depends on its type and contents", () => {
  expect(viewOf("Vote", { granted: true })).toEqual({
    glyph: "ring",
    tone: "plain",
    label: "yes",
    fields: [{ name: "granted", value: "true" }],
  });
  expect(viewOf("Vote", { granted: false })).toMatchObject({ glyph: "cross", label: "no" });
});

test.each([
  ["done", { ok: true }],
  ["x = 1", { ok: true, reads: "x", value: 1 }],
  ["refused", { ok: false, reason: "full" }],
  ["ask n2", { ok: false, leader: "n2" }],
  ["not the leader", { ok: false, leader: null }],
])("a client reply has a default style: %s", (label, reply) => {
  expect(viewOf("ClientReply", reply).label).toBe(label);
});

test("the legend lists each entry once, with nodes before messages", () => {
  const labels = createLegend([stateStyles, stateStyles], messages).map(({ label }) => label);
  expect(labels).toEqual(["follower", "leader", "down", "vote"]);
});

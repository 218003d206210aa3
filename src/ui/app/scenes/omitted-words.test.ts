import { expect, test } from "vitest";
import { sceneOf } from "../pages/kit/sample-scene.ts";
import { omittedWords } from "./omitted-words.ts";

const stalled = { caption: "stalled", severity: "bad" } as const;
const { manifest, nodes } = sceneOf(
  {
    title: "",
    text: "",
    nodes: [
      { id: "idle", body: "server", view: { caption: "waiting" } },
      { id: "silent", body: "server", room: { status: 0 }, view: { caption: "never drawn" } },
      { id: "s1", body: "server", view: stalled },
      { id: "s2", body: "server", view: stalled },
      { id: "s3", body: "server", frame: { status: "crashed" } },
      {
        id: "broker",
        body: "broker",
        view: {
          tapes: [
            {
              label: "P0",
              first: 4,
              entries: [],
              readers: [{ name: "s3", node: "s3", offset: 0 }],
            },
          ],
        },
      },
      { id: "c1", body: "user", view: { caption: "read x …" } },
    ],
  },
  false,
);
const listed = (child: boolean) =>
  omittedWords(manifest.nodes, nodes, child).map(
    ({ subjects, text }) => `${subjects.join()}: ${text}`,
  );

test("lists bubbles, then bad news, and merges nodes that say the same thing", () => {
  expect(listed(false)).toEqual(["c1: read x …", "s1,s2: stalled", "P0: s3 down · lag 4"]);
  expect(omittedWords(manifest.nodes.slice(0, 2), nodes, false)).toMatchObject([
    { text: "waiting" },
  ]);
});

test("gives a child plain words and no status lines", () => {
  expect(listed(true)).toEqual(["c1: read x …", "P0: s3 asleep · 4 to go"]);
});

test("a user says the latest answer, unless its room asks for its own words", () => {
  const view = { caption: "canceled and completed" };
  const latest = { service: "degraded", text: "canceled" } as const;
  const frame = { outcomes: { latest, recent: [latest.service], ops: [1] } };
  const scene = sceneOf(
    {
      title: "",
      text: "",
      nodes: [
        { id: "c1", body: "user", view, frame },
        { id: "c2", body: "user", room: { ownWords: true }, view, frame },
      ],
    },
    false,
  );
  expect(omittedWords(scene.manifest.nodes, scene.nodes, false).map(({ text }) => text)).toEqual([
    "canceled",
    "canceled and completed",
  ]);
});

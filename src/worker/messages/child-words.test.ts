import { expect, test } from "vitest";
import type { Manifest } from "./manifest.ts";
import { namesAt } from "./names.ts";

const manifest = {
  nodes: [{ id: "n1" }],
  names: { n1: "A" },
  childNames: { n1: "Owl", CP: "careful", x: "plan", "web server": "kid", stale: "moldy" },
} as unknown as Manifest;

test.each([
  ["down", "asleep"],
  ["steps down", "steps down"],
  ["CP mode", "careful mode"],
  ["one web server", "one kid"],
  ["web servers", "web servers"],
  ["Refused", "Not now"],
  ["stale", "moldy"],
  ["Saved x = Park", "Saved: Park"],
  ["write x Park …", "Saving Park…"],
  ["read menu …", "read menu …"],
])("a child sees “%s” as “%s,” and a student sees it unchanged", (text, plain) => {
  expect(namesAt(manifest, "five")!.reword(text)).toBe(plain);
  expect(namesAt(manifest, "student")!.reword(text)).toBe(text);
});

test("a key can have a display name, which a child sees too", () => {
  const menu = { ...manifest, keys: ["k1", "k2"], names: { n1: "A", k1: "apple" } };
  expect(namesAt(menu, "student")!.rename("n1 has k1 and k2")).toBe("A has apple and k2");
  expect(namesAt(menu, "five")!.rename("n1 has k1")).toBe("Owl has apple");
});

test("only a child sees faces, which come from the cast or from an animal’s name", () => {
  const story = {
    ...manifest,
    nodes: ["n1", "n2", "n3"].map((id) => ({ ...manifest.nodes[0]!, id })),
    childNames: { n1: "Owl", n2: "Rosa", n3: "Fridge" },
    childFaces: { girl: ["Rosa"] },
  };
  const { faceOf } = namesAt(story, "five")!;
  expect(story.nodes.map(({ id }) => faceOf!(id))).toEqual(["owl", "girl", undefined]);
  expect(namesAt(story, "student")!.faceOf).toBeUndefined();
});

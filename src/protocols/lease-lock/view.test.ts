import { expect, test } from "vitest";
import { serviceRenderer, withoutTokens } from "./view.ts";

test("a crashed lock service keeps its token hidden", () => {
  const disk = { lastToken: 33, lease: { client: "alice", token: 33 } };
  expect(serviceRenderer.down(disk).lock).toEqual({ holder: "alice", token: 33 });
  expect(withoutTokens(serviceRenderer).down(disk).lock).toEqual({ holder: "alice" });
});

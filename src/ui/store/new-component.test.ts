import { describe, expect, it } from "vitest";
import { CHALLENGES, challengeScript } from "../../sandbox/content/challenges.ts";
import { STARTER_DESIGN } from "../../sandbox/content/starter.ts";
import { EMPTY_DESIGN, type Design } from "../../sandbox/design/design.ts";
import { applyEdit } from "../../sandbox/design/edit.ts";
import { KINDS, type Kind } from "../../sandbox/design/kinds.ts";
import { designIn } from "./design-scripts.ts";
import { nameFor, wiringFor } from "./new-component.ts";
import type { DesignPart } from "./slices/sandbox.ts";

function add(design: Design, kind: Kind, selected: DesignPart | null = null): Design {
  const { name } = nameFor(design, kind);
  const lines = [`add ${name} ${kind}`, ...(wiringFor(design, kind, name, selected)?.lines ?? [])];
  return lines.reduce((one, line) => applyEdit(one, line), design);
}

const wiresOf = ({ wires }: Design) => wires.map(({ from, to }) => `${from}>${to}`).toSorted();
const STARTER = designIn(STARTER_DESIGN);

describe("a component from the palette", () => {
  it.each([null, "users", "api", "db"])("puts a gateway in front while %s is selected", (name) => {
    const design = add(STARTER, "gateway", name === null ? null : { type: "component", name });
    expect(wiresOf(design)).toEqual(["api>db", "gateway>lb", "lb>api", "users>gateway"]);
  });

  it("keeps a CDN ahead of a gateway, and the users’ settings on their own wire", () => {
    const design = add(add(applyEdit(STARTER, "set users>lb.retries 2"), "cdn"), "gateway");
    expect(wiresOf(design)).toEqual(["api>db", "cdn>gateway", "gateway>lb", "lb>api", "users>cdn"]);
    expect(design.wires.find(({ from }) => from === "users")!.values).toEqual({ retries: "2" });
  });

  it("goes into the selected wire", () => {
    const design = add(STARTER, "gateway", { type: "wire", from: "api", to: "db" });
    expect(wiresOf(design)).toEqual(["api>gateway", "gateway>db", "lb>api", "users>lb"]);
  });

  it("builds a working system with nothing selected, and leaves a second store unwired", () => {
    const kinds = ["users", "balancer", "service", "cache", "sql", "raft"] as const;
    const design = kinds.reduce((one, kind) => add(one, kind), EMPTY_DESIGN);
    expect(wiresOf(design)).toEqual(["api>cache", "api>db", "lb>api", "users>lb"]);
    expect(wiresOf(add(STARTER, "cache"))).toContain("api>cache");
  });

  it.each(CHALLENGES)("is never rejected in $id, whatever is selected", ({ id }) => {
    const design = designIn(challengeScript(id)!);
    const parts: (DesignPart | null)[] = [
      null,
      ...design.components.map(({ name }) => ({ type: "component", name }) as const),
      ...design.wires.map(({ from, to }) => ({ type: "wire", from, to }) as const),
    ];
    for (const kind of Object.keys(KINDS) as Kind[])
      for (const part of parts) expect(() => add(design, kind, part)).not.toThrow();
  });
});

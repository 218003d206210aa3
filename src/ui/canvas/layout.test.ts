import { describe, expect, it } from "vitest";
import type { NetworkFrame } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { boxesOverlap, distanceToBox, grow, placeBox, union } from "./geometry.ts";
import { linkName } from "./handles.ts";
import { layOut, repaintBox } from "./layout.ts";
import { pathsOf, pointOn, distanceToPath, scriptName, pairsOf, statesOf } from "./link-paths.ts";

const SERVER_ROOM = { role: true, cells: 1, status: 2 } as const;

const ids = ["n1", "n2", "n3", "n4", "n5", "c1", "c2"];
const around: Manifest["nodes"] = ids.map((id, i) => ({
  id,
  kind: id.startsWith("c") ? "client" : "server",
  room: id.startsWith("c") ? {} : SERVER_ROOM,
  place: {
    x: 0.5 + 0.4 * Math.cos((i / 7) * 2 * Math.PI),
    y: 0.5 + 0.4 * Math.sin((i / 7) * 2 * Math.PI),
  },
}));

function network(more: Partial<NetworkFrame> = {}): NetworkFrame {
  return {
    cut: [],
    held: [],
    holdAll: false,
    holdTimers: false,
    partition: null,
    conditions: [],
    ...more,
  };
}

const LINKS = ["n1", "n2", "n3"].flatMap((from) =>
  ["n1", "n2", "n3"].filter((to) => to !== from).map((to) => ({ from, to })),
);

function row(): Manifest {
  const nodes = [0.1, 0.5, 0.9].map((x, i) => ({
    id: `n${i + 1}`,
    kind: "server",
    room: SERVER_ROOM,
    place: { x, y: 0.5 },
  }));
  return { nodes, links: LINKS } as unknown as Manifest;
}

describe("the layout", () => {
  for (const [width, height] of [
    [360, 420],
    [1010, 450],
    [1280, 720],
  ] as const)
    it(`keeps the nodes apart and inside ${width}×${height}`, () => {
      const { positions } = layOut(around, width, height, false);
      for (const a of positions.values()) {
        expect(a.x - a.ring).toBeGreaterThanOrEqual(0);
        expect(a.x + a.ring).toBeLessThanOrEqual(width);
        expect(a.y - a.ring).toBeGreaterThanOrEqual(0);
        expect(a.y + a.ring).toBeLessThanOrEqual(height);
        const others = [...positions.values()].filter((b) => b !== a);
        for (const b of others)
          expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(a.ring + b.ring);
      }
    });

  it("stays legible on a phone", () => {
    expect(layOut(around, 360, 420, false).r).toBeGreaterThan(19);
  });

  it("keeps nodes clear of the insets", () => {
    const { positions } = layOut(around, 1010, 450, false, { insets: { top: 60, bottom: 40 } });
    for (const position of positions.values()) {
      expect(position.y - position.ring).toBeGreaterThanOrEqual(60);
      expect(position.y + position.ring).toBeLessThanOrEqual(410);
    }
  });

  it("enlarges nodes in presenter mode if there is room", () => {
    const plain = layOut(around, 1280, 720, false);
    expect(layOut(around, 1280, 720, true).r).toBeGreaterThan(plain.r);
    // In presenter mode, nodes keep growing with the screen, even on a very large one.
    expect(layOut(around, 3816, 1640, true).r).toBeGreaterThan(120);
  });
});

describe("a lesson's scene", () => {
  it("spreads out cramped hints and enlarges its nodes", () => {
    const nodes = [0.1, 0.3, 0.5, 0.7, 0.9].map((x, i) => ({
      id: `n${i}`,
      kind: "server",
      room: { status: 0 as const },
      place: { x, y: i % 2 ? 0.2 : 0.5 },
    }));
    const { scale, positions } = layOut(nodes, 1040, 400, true, { exact: true });
    expect(scale).toBeGreaterThan(1.3);
    expect(positions.get("n0")!.y - positions.get("n1")!.y).toBeGreaterThan(160);
  });

  it.each([700, 850, 1000])(
    "keeps a row level while it makes room above it, %d px wide",
    (width) => {
      // The fourth node is too close to the first. The third is a little off, as a hint typed by hand can be.
      const places = [
        { x: 0.1, y: 0.6 },
        { x: 0.5, y: 0.6 },
        { x: 0.9, y: 0.605 },
        { x: 0.15, y: 0.45 },
        { x: 0.7, y: 0.95 },
      ];
      const nodes = places.map((place, i) => ({
        id: `n${i}`,
        kind: "server",
        room: SERVER_ROOM,
        place,
      }));
      const positions = [...layOut(nodes, width, 600, true, { exact: true }).positions.values()];
      expect(new Set(positions.slice(0, 3).map(({ y }) => y)).size).toBe(1);
      for (const a of positions)
        expect(positions.filter((b) => boxesOverlap(a.footprint, b.footprint))).toEqual([a]);
    },
  );
});

describe("a column of logs in a lesson", () => {
  const nodes = ["n1", "n2", "n3", "c1", "c2"].map((id, i) => ({
    id,
    kind: i < 3 ? "server" : "client",
    ...(i < 3 && { body: "database" as const, room: { tapes: { count: 1, entries: 4 } } }),
    place: { x: 0.5, y: i / 5 },
  }));
  const positionsAt = (height: number) =>
    layOut(nodes, 990, height, true, { exact: true, insets: { top: 44, bottom: 0 } }).positions;

  it("is enlarged on the low canvas of one of two runs", () => {
    expect(positionsAt(350).get("n1")!.scale).toBeGreaterThan(1);
  });

  it("keeps the users out of its aisle", () => {
    const positions = positionsAt(470);
    expect(positions.get("c2")!.x).toBe(positions.get("c1")!.x);
  });
});

describe("links", () => {
  it.each([620, 1040])("stay in the aisle beside a column of logs, %d px wide", (width) => {
    const nodes = ids.map((id, i) => ({
      id,
      kind: i < 5 ? "server" : "client",
      room: i < 5 ? { status: 0 as const, tapes: { count: 1, entries: 4 } } : {},
      place: { x: 0.5, y: i / 7 },
    }));
    const links = ids.flatMap((from, i) =>
      ids.slice(0, Math.min(i, 5)).map((to) => ({ from, to })),
    );
    const layout = layOut(nodes, width, 640, true, { exact: true });
    for (const path of pathsOf(pairsOf({ nodes, links } as unknown as Manifest), layout).listed)
      for (const { id, solid, footprint, client } of layout.positions.values()) {
        if (id === path.pair.a || id === path.pair.b) continue;
        for (let t = 0; t <= 1; t += 0.02)
          expect(distanceToBox(pointOn(path, t), client ? footprint : solid)).toBeGreaterThan(0);
      }
  });

  it("curve around a node that is in the way", () => {
    const manifest = row();
    const layout = layOut(manifest.nodes, 1000, 400, false);
    const path = pathsOf(pairsOf(manifest), layout).get("n1-n3")!;
    const middle = layout.positions.get("n2")!;
    expect(path.bent).toBe(true);
    expect(distanceToPath(middle, path)).toBeGreaterThan(middle.ring);
  });

  it("have names that say which directions are cut", () => {
    const manifest = row();
    const pairs = pairsOf(manifest);
    const paths = pathsOf(pairs, layOut(manifest.nodes, 1000, 400, false));
    const path = paths.get("n1-n2")!;
    const name = (more: Partial<NetworkFrame>): string =>
      linkName(path, statesOf(pairs, network(more)).get("n1-n2"));
    expect(name({})).toBe("Link n1 to n2");
    expect(name({ cut: [{ from: "n1", to: "n2" }] })).toBe("Link n1 to n2, cut from n1 to n2 only");
    expect(
      name({
        cut: [
          { from: "n1", to: "n2" },
          { from: "n2", to: "n1" },
        ],
      }),
    ).toBe("Link n1 to n2, cut");
    expect(name({ holdAll: true })).toBe("Link n1 to n2, held");
  });

  it("show the conditions that the user has changed", () => {
    const manifest = row();
    const pairs = pairsOf(manifest);
    const delay = { middle: 50_000, jitter: 10_000, tail: false };
    const usual = { latency: "40ms..60ms", delay, loss: 0, duplication: 0, order: "any" as const };
    const conditions = LINKS.map((link) =>
      link.from === "n1" && link.to === "n3"
        ? { ...link, ...usual, loss: 0.5, usual }
        : { ...link, ...usual, usual: null },
    );
    const states = statesOf(pairs, network({ conditions }));
    expect([...states].map(([key, state]) => [key, state.altered])).toEqual([
      ["n1-n3", "to n3: 50% loss"],
    ]);
  });

  it("are named by their direction if they are one-way", () => {
    const manifest = { ...row(), links: [{ from: "n2", to: "n1" }] };
    expect(pairsOf(manifest).map(scriptName)).toEqual(["n2>n1"]);
  });
});

describe("a node's repaint area", () => {
  it.each([360, 700, 1280, 3816])(
    "includes a user's speech bubble on a canvas %d wide",
    (width) => {
      const user = layOut(around, width, width * 0.6 + 250, true).positions.get("c1")!;
      const bubble = placeBox(user.anatomy!.slots.bubble!, user, user.scale);
      expect(union([repaintBox(user), bubble])).toEqual(union([repaintBox(user)]));
    },
  );
});

describe("footprints", () => {
  const piled = around.map((node) => ({ ...node, place: { x: 0.5, y: 0.5 } }));

  it.each([
    [360, 420],
    [1040, 360],
    [1280, 720],
  ])("never overlap on a canvas of %d × %d, even if the hints do", (width, height) => {
    for (const nodes of [around, piled]) {
      const { positions, dots } = layOut(nodes, width, height, false);
      const boxes = [...positions.values()].map(({ footprint }) => grow(footprint, -1));
      expect(dots).toBe(false);
      expect(boxes.filter((a) => boxes.some((b) => a !== b && boxesOverlap(a, b)))).toEqual([]);
    }
  });

  it("make room for a long name", () => {
    const { positions } = layOut(row().nodes, 1000, 400, false, {
      nameOf: () => "Recommendations",
    });
    expect(positions.get("n1")!.box.width).toBeGreaterThan(170);
  });

  it("turn a row into a column on a phone, unless the scenario has a portrait layout", () => {
    const xs = (nodes: Manifest["nodes"]) =>
      new Set([...layOut(nodes, 360, 600, false).positions.values()].map(({ x }) => x)).size;
    expect(xs(row().nodes)).toBe(1);
    expect(
      xs(row().nodes.map((node) => ({ ...node, portrait: { x: node.place.x, y: node.place.x } }))),
    ).toBe(3);
  });

  it("stand in one column if they have tapes", () => {
    const room = { tapes: { count: 1, entries: 6 } };
    const { positions } = layOut(
      row().nodes.map((node) => ({ ...node, room })),
      1000,
      500,
      false,
    );
    expect(new Set([...positions.values()].map(({ x }) => x)).size).toBe(1);
  });

  it("shrink to dots with 100 nodes", () => {
    const grid = Array.from({ length: 100 }, (_, i) => ({
      id: `n${i}`,
      kind: "server",
      place: { x: (i % 10) / 9, y: Math.floor(i / 10) / 9 },
    }));
    expect(layOut(grid, 1280, 720, false).dots).toBe(true);
  });

  it("keep the body of the only database or person among dots, if it has space", () => {
    const grid = Array.from({ length: 100 }, (_, i) => ({
      id: `n${i}`,
      kind: "server",
      room: {},
      place: { x: (i % 10) / 18, y: Math.floor(i / 10) / 9 },
    }));
    const bodiesWith = (x: number) => {
      const db = { id: "db", kind: "database", room: { rows: 1 }, place: { x, y: 0.5 } };
      const { positions } = layOut([...grid, db], 1280, 720, false);
      return [...positions.values()].filter(({ anatomy }) => anatomy).map(({ id }) => id);
    };
    expect(bodiesWith(0.9)).toEqual(["db"]);
    expect(bodiesWith(0.2)).toEqual([]);
    const withAlice = (x: number) => {
      const db = { id: "db", kind: "database", place: { x: 0.9, y: 0.1 } };
      const alice = { id: "alice", kind: "client", place: { x, y: 0.8 } };
      const { positions } = layOut([...grid, db, alice], 1280, 720, false);
      return [...positions.values()].filter(({ anatomy }) => anatomy).map(({ id }) => id);
    };
    expect([0.9, 0.2].map(withAlice)).toEqual([["db", "alice"], ["db"]]);
  });
});

describe("a user's link", () => {
  it.each([
    ["bubble", { x: 0.75, y: 0.1 }],
    ["outcomes", { x: 0.5, y: 0.9 }],
  ] as const)("stays out of the %s", (part, place) => {
    const nodes = [
      { id: "c1", kind: "client", place: { x: 0.5, y: 0.45 } },
      { id: "n1", kind: "server", room: SERVER_ROOM, place },
    ];
    const layout = layOut(nodes, 900, 520, false, { exact: true });
    const manifest = { nodes, links: [{ from: "c1", to: "n1" }] } as unknown as Manifest;
    const [path] = pathsOf(pairsOf(manifest), layout).listed;
    const user = layout.positions.get("c1")!;
    const box = grow(placeBox(user.anatomy!.slots[part]!, user, user.scale), -2);
    for (let t = 0; t <= 1; t += 0.02)
      expect(distanceToBox(pointOn(path!, t), box)).toBeGreaterThan(0);
  });
});

it("keeps a person's links into a field of dots on the canvas", () => {
  const servers = Array.from({ length: 60 }, (_, i) => ({
    id: `n${i}`,
    kind: "server",
    place: { x: 0.4 + 0.08 * (i % 8), y: 0.05 + 0.125 * Math.floor(i / 8) },
  }));
  const person = { id: "c1", kind: "client", room: { photos: 1 }, place: { x: 0.08, y: 0.5 } };
  const nodes = [person, ...servers];
  const links = servers.map(({ id }) => ({ from: "c1", to: id }));
  const paths = pathsOf(
    pairsOf({ nodes, links } as unknown as Manifest),
    layOut(nodes, 980, 400, false),
  );
  const heights = paths.listed.map((path) => pointOn(path, 0.5).y);
  expect(heights.filter((y) => y < 0 || y > 400)).toEqual([]);
});

import { describe, expect, test } from "vitest";
import { open, playTo } from "../sandbox/testing/play.ts";
import { scenario } from "../sandbox/scenario.ts";
import { MILLISECOND, SECOND } from "../sim/time.ts";
import { Host } from "./host.ts";
import type { Frame, NodeFrame, PacketFrame, Status, TraceRow } from "./messages/frame.ts";
import type { Reply, Request } from "./messages/index.ts";

const SHOP = `add web users rate=1000/s writes=5%
add api service instances=2 threads=200 work=2ms
add db raft threads=50 work=1ms
wire web api latency=40ms
wire api db
at 0.9s crash api.1
at 1.1s set web.rate 500/s`;
const END = 1_500_000;

/** Holds what the page would hold. */
class Page {
  private readonly host: Host;
  frame!: Frame;
  status!: Status;
  rows: TraceRow[] = [];
  readonly nodes = new Map<string, NodeFrame>();
  readonly packets = new Map<number, PacketFrame>();
  readonly losses = new Set<string>();

  /** @param isSlow - Whether the device runs out of time whenever the worker checks. */
  constructor(isSlow = false) {
    this.host = new Host({ ids: [], load: () => Promise.resolve(scenario) }, () => () => isSlow);
  }

  open(lines: string): Promise<Reply> {
    return this.request({ type: "open", script: `scenario sandbox\nseed 1\n${lines}` });
  }

  async play(to: number, step: number): Promise<void> {
    while (this.frame.time < to)
      await this.request({ type: "advance", to: Math.min(to, this.frame.time + step) });
  }

  async request(request: Request): Promise<Reply> {
    const reply = await this.host.answer(request);
    if (!("frame" in reply)) return reply;
    const { whole, nodes, packets, landed, rows, status } = (this.frame = reply.frame);
    if (whole) this.packets.clear();
    for (const node of nodes) this.nodes.set(node.id, node);
    for (const packet of packets) this.packets.set(packet.id, packet);
    for (const { id, lost } of landed) {
      if (lost) this.losses.add(`${lost.reason} ${this.packets.get(id)!.to}`);
      this.packets.delete(id);
    }
    if (rows) this.rows = [...this.rows.filter(({ id }) => id < rows.from), ...rows.added];
    this.status = status ?? this.status;
    return reply;
  }
}

describe("a design's frames", () => {
  test("show the same result at any playback speed, on any device, and after a seek", async () => {
    const run = open(SHOP);
    const status = playTo(run, END / SECOND);
    const shown = async (page: Page, play: () => Promise<unknown>) => {
      await page.open(SHOP);
      await play();
      await page.request({ type: "advance", to: END });
      await page.request({ type: "refresh" });
      expect(page.frame.hash).toBe(run.hash());
      expect(page.status).toEqual(status);
      return { nodes: page.nodes, rows: page.rows, caption: page.frame.caption };
    };
    const [sought, fast, slow, weak] = [new Page(), new Page(), new Page(), new Page(true)];
    const expected = await shown(sought, () => sought.request({ type: "seek", to: END }));
    expect(await shown(fast, () => fast.play(END, 133 * MILLISECOND))).toEqual(expected);
    expect(await shown(slow, () => slow.play(END, 2_083))).toEqual(expected);
    expect(await shown(weak, () => weak.play(END, 16_667))).toEqual(expected);

    const election = expected.rows.find(
      ({ stateName, name }) => !stateName && name?.includes("elect"),
    );
    expect(election!.node).toMatch(/^db\./);
    expect(expected.rows.length).toBeLessThan(100);
    expect(expected.caption!.time).toBe(1_100_000);
  });

  test("draw a queue's jobs until they're acknowledged", async () => {
    const page = new Page();
    await page.open(
      "add web users rate=20/s writes=100%\nadd q queue\nadd w worker work=2s timing=fixed threads=100\nwire web q\nwire q w timeout=9s",
    );
    await page.request({ type: "seek", to: END });
    const { caption, tapes } = page.nodes.get("q")!.view;
    expect(caption).toMatch(/^\d\d jobs$/);
    expect(tapes![0]!.entries.map(({ state }) => state)).toEqual(Array(4).fill("pending"));
  });

  test("carry a small sample of the messages that are really in flight", async () => {
    const lines =
      "add web users rate=5000/s\nadd api service\nwire web api latency=100ms\nat 0.3s crash api";
    const [page, run] = [new Page(), open(lines)];
    await page.open(lines);
    for (let time = 100_000; time < 400_000; time += 20_000) {
      await page.play(time, SECOND);
      run.seek(time);
      expect(run.world.packets.size).toBeGreaterThan(400);
      expect(page.packets.size).toBeGreaterThan(10);
      expect(page.packets.size).toBeLessThan(80);
      expect([...page.packets.keys()].filter((id) => !run.world.packets.has(id))).toEqual([]);
      expect(page.nodes.get("web")!.waitingSince!.length).toBeLessThanOrEqual(40);
    }
    expect([...page.losses]).toEqual([`crashed ${run.world.nodes[1]!.spec.id}`]);
  });

  test("list the links that carry messages, and any other link that the user cuts", async () => {
    const page = new Page();
    const reply = await page.open(SHOP);
    const links =
      reply.type === "opened" && reply.manifest.links !== "all" ? reply.manifest.links : [];
    const listed = new Set(links.map(({ from, to }) => `${from}>${to}`));
    const run = open(SHOP);
    run.seek(SECOND);
    const sends = run.allEvents().filter(({ type }) => type === "send");
    expect(sends.filter(({ node, peer }) => !listed.has(`${node}>${peer}`))).toEqual([]);
    expect(listed).not.toContain("web>db.1");
    await page.request({ type: "act", text: "cut web>db.1" });
    expect(page.frame.network!.cut).toEqual([{ from: "web", to: "db.1" }]);
  });
});

test("after a rewind, the users show the answers from that moment", async () => {
  const [rewound, direct] = [new Page(), new Page()];
  await rewound.open(`${SHOP}\nuntil 1.2s`);
  await rewound.request({ type: "seek", to: 800_000 });
  await direct.open(`${SHOP}\nuntil 0.8s`);
  expect(direct.nodes.get("web")!.outcomes!.recent).toHaveLength(40);
  expect(rewound.nodes.get("web")).toEqual(direct.nodes.get("web"));
});

test("a design's trace can be exported only while it fits in memory", async () => {
  const page = new Page();
  await page.open("add web users rate=20000/s\nadd api service\nwire web api\nuntil 0.1s");
  expect(await page.request({ type: "export", as: "trace" })).toMatchObject({ type: "export" });
  await page.request({ type: "seek", to: 2 * SECOND });
  for (const as of ["trace", "shiviz"] as const)
    expect(await page.request({ type: "export", as })).toMatchObject({
      why: expect.stringMatching(/^this run has [\d,]+ events, and at most 200,000 can be listed/),
    });
});

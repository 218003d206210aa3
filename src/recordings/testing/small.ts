/** Builds a recording's text from its lines. The fields in `header` are added to a default header. */
export function recordingText(lines: readonly unknown[], header: object = {}): string {
  const head = {
    netsplit: "recording",
    version: 1,
    product: "etcd",
    nodes: ["n1", "n2", "n3"],
    clients: { c1: "n1" },
    ...header,
  };
  return [head, ...lines].map((line) => JSON.stringify(line)).join("\n");
}

/**
 * A small recording with every kind of line. In it, a leader is cut off, and its heartbeat arrives after the partition
 * heals.
 */
export const SMALL: readonly unknown[] = [
  { time: 0, kind: "mode", node: "n2", mode: "leader", term: 2 },
  {
    time: 840,
    kind: "operation",
    client: "c1",
    f: "write",
    key: "x",
    value: 1,
    took: 30_500,
    outcome: "ok",
    id: "w",
  },
  [1_892, "n1", "n2", 51, "Prop", null, "p", "w"],
  [2_000, "n2", "n3", 40, "App", 2, null, "p"],
  { time: 2_000_000, kind: "intervention", what: "isolate n2" },
  [2_083_549, "n2", "n3", 13_100_000, "Heartbeat", 2],
  [2_183_549, "n2", "n1", null, 212],
  { time: 3_498_684, kind: "note", node: "n2", text: "quorum is not active" },
  { time: 3_700_000, kind: "mode", node: "n3", mode: "leader", term: 3 },
  {
    time: 4_000_000,
    kind: "operation",
    client: "c1",
    f: "read",
    key: "x",
    value: 1,
    took: 900,
    outcome: "ok",
  },
  { time: 12_000_000, kind: "intervention", what: "heal n2" },
];

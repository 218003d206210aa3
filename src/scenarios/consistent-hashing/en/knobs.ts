/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";
import { KEYS, MEMBERS } from "../village.ts";

function plain(values: readonly string[]) {
  return values.map((value) => ({ value, label: value }));
}

export const parameters: readonly Parameter[] = [
  {
    id: "placement",
    label: "Placement",
    help: "How a key finds its node; turned in a run, it moves whatever belongs elsewhere then.",
    values: [
      {
        value: "ring",
        label: "Hash ring",
        help: "The first node clockwise from the key on a circle.",
      },
      { value: "mod", label: "Mod N", help: "The hash of the key, divided by N: the rest." },
      {
        value: "jump",
        label: "Jump hash",
        help: "Computed from the key and N alone; only the last node can leave cheaply.",
      },
      {
        value: "rendezvous",
        label: "Rendezvous",
        help: "The node whose hash together with the key is highest.",
      },
      {
        value: "bounded",
        label: "Bounded loads",
        help: "The ring, but full nodes are passed by.",
      },
    ],
  },
  {
    id: "virtual",
    label: "Virtual nodes",
    help: "At how many points each node stands on the ring, 1 to 200; it counts for the ring and for bounded loads.",
    values: plain(["20", "1", "2", "5", "10", "50", "100", "200"]),
  },
  {
    id: "bound",
    label: "Load bound (c)",
    help: "With bounded loads no node has more than c times the mean, rounded up; 1 to 2.",
    values: [
      { value: "1.25", label: "1.25 × K/N" },
      { value: "1", label: "1 × K/N" },
      { value: "1.1", label: "1.1 × K/N" },
      { value: "1.5", label: "1.5 × K/N" },
      { value: "2", label: "2 × K/N" },
    ],
  },
  {
    id: "nodes",
    label: "Nodes (N)",
    help: "How many nodes belong at the start, 1 to 8; two more stand by. Chosen before a run starts.",
    values: plain(MEMBERS),
    atStart: true,
  },
  {
    id: "keys",
    label: "Keys (K)",
    help: "How many keys are stored, 16 to 256. Chosen before a run starts.",
    values: plain(KEYS),
    atStart: true,
  },
  {
    id: "churn",
    label: "Churn",
    help: "Whether nodes join and leave by themselves, every 3.5 to 7 seconds; without a workload they do not.",
    values: [
      { value: "on", label: "Automatic" },
      { value: "off", label: "Manual" },
    ],
  },
  workloadParameter,
];

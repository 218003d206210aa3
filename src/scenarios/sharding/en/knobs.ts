/** What a learner may set: the traffic, and how the table is sharded. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

const plain = (...values: string[]) => values.map((value) => ({ value, label: value }));

export const parameters: readonly Parameter[] = [
  {
    id: "traffic",
    label: "Access pattern",
    help: "Which keys the web server reads.",
    values: [
      {
        value: "hot-range",
        label: "Hot range",
        help: "60 % of the reads go to keys 0 to 99, the rest to any key.",
      },
      { value: "even", label: "Uniform", help: "All keys are equally popular." },
      {
        value: "newest",
        label: "Newest keys",
        help: "Each second, the next 20 keys get all reads.",
      },
      { value: "scan", label: "Range scan", help: "Keys 420 to 425, once a second." },
      { value: "hot-key", label: "Hot key", help: "10 % of the reads go to key 420." },
      {
        value: "salted",
        label: "Salted key",
        help: "The hot key’s reads are spread over keys 420 to 429. Hash sharding puts them far apart.",
      },
      { value: "none", label: "None" },
    ],
  },
  {
    id: "balancer",
    label: "Balancer",
    help: "Whether the directory measures the load and moves ranges by itself.",
    values: [
      { value: "on", label: "On" },
      { value: "off", label: "Off" },
    ],
  },
  {
    id: "placement",
    label: "Shard by",
    help: "Whether a shard has a range of keys, or a range of their hashes.",
    values: [
      { value: "range", label: "Range" },
      { value: "hash", label: "Hash" },
    ],
    atStart: true,
  },
  {
    id: "shards",
    label: "Shards",
    help: "How many machines share the table.",
    values: [...plain("4", "10"), { value: "100", label: "100", costly: true }],
    atStart: true,
  },
  workloadParameter,
];

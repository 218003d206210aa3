/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";

function shares(...values: readonly number[]) {
  return values.map((value) => ({ value: `${value}%`, label: `${value}%` }));
}

export const parameters: readonly Parameter[] = [
  {
    id: "share",
    label: "Attacker’s hash power (q)",
    help: "How much of all hash power the attacker has, from none to more than half.",
    values: shares(10, 0, 5, 15, 20, 25, 30, 35, 40, 45, 51),
  },
  {
    id: "confirmations",
    label: "Confirmations (k)",
    help: "How many blocks deep a payment must be buried before the shop delivers, 1 to 10; also the depth at which chains are compared.",
    values: [10, 1, 2, 3, 4, 5, 6, 8].map((k) => ({ value: String(k), label: String(k) })),
  },
  {
    id: "interval",
    label: "Block interval",
    help: "The mean time between two blocks, by any miner: 0.25 s to 2 s here, 10 min in Bitcoin.",
    values: [
      { value: "500ms", label: "0.5 s" },
      { value: "250ms", label: "0.25 s" },
      { value: "1s", label: "1 s" },
      { value: "2s", label: "2 s" },
    ],
  },
  {
    id: "delay",
    label: "Network delay",
    help: "How long a block takes from a peer to its neighbour on the mean, 10 ms to 400 ms; two hops reach every miner.",
    atStart: true,
    values: [
      { value: "50ms", label: "50 ms" },
      { value: "10ms", label: "10 ms" },
      { value: "100ms", label: "100 ms" },
      { value: "200ms", label: "200 ms" },
      { value: "400ms", label: "400 ms" },
    ],
  },
];

/** The lesson's operations, and the words of the child's story. */
import type { OperationSpec } from "#sdk";

export const operations: readonly OperationSpec[] = [
  { f: "pay", label: "pay $20", arguments: [] },
  { f: "total", label: "total all accounts", arguments: [] },
  { f: "read", label: "read my balance", arguments: [] },
];

export const childNames = {
  alice: "Mia",
  bob: "Ben",
  Alice: "Mia",
  Bob: "Ben",
  a1: "Owl",
  a2: "Fox",
  a3: "Bear",
  b1: "Cat",
  b2: "Frog",
  b3: "Pig",
  "Shard A": "Team 1",
  "Shard B": "Team 2",
  prepared: "promised",
  committed: "it’s a deal",
  aborted: "called off",
  "accounts locked": "teams waiting",
  "replicated coordinator": "the whole team writes it down",
  "Replicated coordinator": "The whole team writes it down",
  "Atomic visibility": "Counting right",
  Measured: "We counted",
  Computed: "Math says",
  c1: "Duck",
  c2: "Hen",
  c3: "Mole",
  tester: "Shopper",
  Carol: "Zoe",
  "Shard C": "Team 3",
  "transactions committed": "payments worked",
};

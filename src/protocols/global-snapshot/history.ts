/** Compares a snapshot's balances with the ones that the banks really had. */
import { defineChecks, nodeSelectors, type Illustration, type NodeId, type World } from "#sdk";
import { recordedTotal } from "./metrics.ts";
import { BANK, CAPITAL, type Bank } from "./state.ts";
import type { logEvents } from "./text.ts";

const banks = nodeSelectors<Bank>(BANK);

type Balances = readonly number[];

export interface Paths {
  readonly banks: readonly NodeId[];
  /** The combinations of balances that occurred during the snapshot, in order. */
  readonly states: readonly Balances[];
  readonly recorded: Balances;
  readonly occurred: boolean;
  /** All the coins, in the banks or in transit. */
  readonly money: number;
}

const balancesIn = (world: World): Balances =>
  banks.all(world).map((node) => banks.contextOrDisk(node).balance ?? CAPITAL);
const isSame = (a: Balances, b: Balances) => a.every((balance, i) => balance === b[i]);

/** The combinations of balances that occurred while a snapshot was being taken. */
interface Seen {
  readonly snapshot: number;
  readonly states: readonly Balances[];
}

const MAX_STATES = 3;

function afterPayment(seen: Seen, _: unknown, __: unknown, world: World): Seen {
  if (seen.states.length > MAX_STATES) return seen;
  if (seen.snapshot === 0 || recordedTotal(world, seen.snapshot).isComplete) return seen;
  const now = balancesIn(world);
  if (seen.states.some((state) => isSame(state, now))) return seen;
  return { ...seen, states: [...seen.states, now] };
}

/** Compares the recorded balances with every combination that occurred. It's blank unless there were three. */
export const history = defineChecks<typeof logEvents>().defineMetric<Seen>({
  id: "history",
  current: true,
  start: () => ({ snapshot: 0, states: [] }),
  on: {
    log: {
      recorded: (seen, { snapshot }, _, world) =>
        snapshot > seen.snapshot ? { snapshot, states: [balancesIn(world)] } : seen,
      paid: afterPayment,
      credited: afterPayment,
    },
  },
  read: () => [],
  figure({ snapshot, states }, world): Illustration<Paths> | null {
    const { parts, isComplete } = recordedTotal(world, snapshot);
    if (!isComplete || states.length !== MAX_STATES) return null;
    const recorded = parts.map((part) => part!.balance);
    const occurred = states.some((state) => isSame(state, recorded));
    return {
      type: "illustration",
      name: "global-snapshot/paths",
      title: "Did these balances ever occur?",
      facts: {
        banks: banks.names(world),
        states,
        recorded,
        occurred,
        money: CAPITAL * recorded.length,
      },
    };
  },
});

/** Selectors that give invariants and metrics access to the bank. */
import { nodeSelectors, type NodeId, type World } from "#sdk";
import type { Accounts, BankContext, BankDisk } from "./state.ts";

/** The kind of the node that keeps the accounts. */
export const BANK = "bank";

const banks = nodeSelectors<BankContext, BankDisk>(BANK);

/** Returns the bank's context, or null while it's down. */
export function bankOf(world: World): BankContext | null {
  return banks.getContext(banks.one(world));
}

/** Returns the balances on disk, even while the bank is down. */
export function accountsOf(world: World): Accounts {
  return (banks.one(world).disk as BankDisk).accounts ?? {};
}

/** Returns the opening balances. */
export function openingOf(world: World): Accounts {
  return (banks.one(world).spec.disk as BankDisk | undefined)?.accounts ?? {};
}

/** Returns the bank's node ID. */
export function bankIn(world: World): NodeId {
  return banks.one(world).spec.id;
}

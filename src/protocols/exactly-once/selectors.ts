/** What onlookers (judges, meters, set-ups) may see of the bank. */
import { nodeSelectors, type NodeId, type World } from "#sdk";
import type { Accounts, BankContext, BankDisk } from "./state.ts";

/** The kind of the node that keeps the accounts. */
export const BANK = "bank";

const banks = nodeSelectors<BankContext, BankDisk>(BANK);

/** What the bank has in memory; null while it is down. */
export function bankOf(world: World): BankContext | null {
  return banks.getContext(banks.one(world));
}

/** The accounts as on disk, also while the bank is down. */
export function accountsOf(world: World): Accounts {
  return (banks.one(world).disk as BankDisk).accounts ?? {};
}

/** The accounts as they were before anything happened. */
export function openingOf(world: World): Accounts {
  return (banks.one(world).spec.disk as BankDisk | undefined)?.accounts ?? {};
}

/** The bank's name. */
export function bankIn(world: World): NodeId {
  return banks.one(world).spec.id;
}

/** Scripts that start a payment from Alice and make something go wrong with it. */
import { soon, type World } from "#sdk";
import { ONE_TRANSACTION } from "../../protocols/exactly-once/state.ts";

/** The amount is small so that Alice can afford to try every preset. */
export const PAYMENT = "client alice transfer bob 5";

/** Loses the request, but not a retry. */
export function requestLost(world: World): readonly string[] {
  return ["cut alice>bank", PAYMENT, soon(world, 500, "heal alice>bank")];
}

/** Loses the first response after the bank has paid. */
export function responseLost(world: World): readonly string[] {
  return [PAYMENT, "cut bank>alice", soon(world, 800, "heal bank>alice")];
}

/** Loses the response, and then crashes and restarts the bank before Alice retries. */
export function crashBeforeAnswer(world: World): readonly string[] {
  return [
    PAYMENT,
    "cut bank>alice",
    soon(world, 600, "crash bank"),
    soon(world, 750, "heal bank>alice"),
    soon(world, 800, "restart bank"),
  ];
}

/**
 * Crashes the bank during its only write, or between its first two. The request arrives after 180 to 240 ms, and a
 * write takes 120 ms.
 */
export function crashInMidWrite(world: World, oneTransaction: boolean): readonly string[] {
  return [
    PAYMENT,
    soon(world, oneTransaction ? 245 : 365, "crash bank"),
    soon(world, 700, "restart bank"),
  ];
}

/** Pauses the bank for longer than Alice's timeout. */
export function slowBank(world: World): readonly string[] {
  return [PAYMENT, "pause bank", soon(world, 2_000, "resume bank")];
}

/** Stalls Alice's link for 3.2 s. TCP's next retransmission comes 6.2 s after the request. */
export function requestStalls(world: World): readonly string[] {
  return ["stall alice-bank", PAYMENT, soon(world, 3_200, "heal alice-bank")];
}

/** Whether the bank currently writes a transfer in one transaction. */
export function usesOneTransaction({ settings }: World): boolean {
  return settings.rules[ONE_TRANSACTION] !== false;
}

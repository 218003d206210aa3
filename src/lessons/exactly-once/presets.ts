/** What goes wrong with a payment of Alice's that begins now, as lines of script. */
import { soon, type World } from "#sdk";
import { ONE_TRANSACTION } from "../../protocols/exactly-once/state.ts";

/** She pays Bob 5: little enough to go through everything that can go wrong. */
export const PAYMENT = "client alice transfer bob 5";

/** The request is lost. A node that asks again is heard. */
export function requestLost(world: World): readonly string[] {
  return ["cut alice>bank", PAYMENT, soon(world, 500, "heal alice>bank")];
}

/** The bank does it, and its answer is lost. The next one gets through. */
export function answerLost(world: World): readonly string[] {
  return [PAYMENT, "cut bank>alice", soon(world, 800, "heal bank>alice")];
}

/** The bank does it, its answer is lost, and it crashes and restarts before she asks again. */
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
 * The bank crashes while it writes, and restarts. The request arrives after 180 to 240 ms and a write takes 120 ms: the crash falls into the
 * only write, or between the first and the second.
 */
export function crashInMidWrite(world: World, oneTransaction: boolean): readonly string[] {
  return [
    PAYMENT,
    soon(world, oneTransaction ? 245 : 365, "crash bank"),
    soon(world, 700, "restart bank"),
  ];
}

/** The bank stands still for longer than she waits. */
export function slowBank(world: World): readonly string[] {
  return [PAYMENT, "pause bank", soon(world, 2_000, "resume bank")];
}

/** Her link stalls for 3.2 s: TCP's next try comes 6.2 s after the request. */
export function requestStalls(world: World): readonly string[] {
  return ["stall alice-bank", PAYMENT, soon(world, 3_200, "heal alice-bank")];
}

/** Whether the bank writes a transfer in one piece now. */
export function writesAtOnce({ settings }: World): boolean {
  return settings.rules[ONE_TRANSACTION] !== false;
}

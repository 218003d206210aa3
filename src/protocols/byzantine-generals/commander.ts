/**
 * The commander in algorithm OM(m) (Lamport, Shostak & Pease 1982, §3): at each time agreed it sends its order to every lieutenant, and
 * does itself what it orders. A commander that is a traitor runs this program, too; what goes out in place of its words, `treacheries.ts`
 * says.
 */
import { happens, listProtocol, type Boot, type NodeEvent, type NodeId, type Settings } from "#sdk";
import type { Plan, GeneralsMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { isNewOrderDue, nearestNumber, untilNextOrder, type Schedule } from "./schedule.ts";

export interface CommanderContext {
  readonly id: NodeId;
  readonly lieutenants: readonly NodeId[];
  readonly schedule: Schedule;
  readonly parameters: Settings["parameters"];
  /** Its last order; 0: none yet. */
  readonly number: number;
  readonly orders: Plan | null;
}

function startCommander({ id, members, config, settings }: Boot): CommanderContext {
  return {
    id,
    lieutenants: members["lieutenant"] ?? [],
    schedule: config as Schedule,
    parameters: settings.parameters,
    number: 0,
    orders: null,
  };
}

/** What it will order: what is asked for, else what a coin says. */
function choice({ parameters }: CommanderContext, { random }: NodeEvent): Plan {
  const requested = parameters["order"];
  if (requested === "attack" || requested === "retreat") return requested;
  return happens(random, 0.5) ? "attack" : "retreat";
}

const { broadcast, assign, machine, log, restart } = listProtocol<
  CommanderContext,
  typeof logEvents,
  GeneralsMessage
>()({
  guards: {
    "not due yet": ({ schedule, number }, { now }: NodeEvent) =>
      !isNewOrderDue(schedule, number, now),
    "it shall be attack": (commander, ring: NodeEvent) => choice(commander, ring) === "attack",
  },
  delays: { nextOrder: ({ schedule }, _, { now }) => untilNextOrder(schedule, now) },
});

const giveOrder = [
  assign((commander, ring: NodeEvent) => ({
    number: nearestNumber(commander.schedule, ring.now),
    orders: choice(commander, ring),
  })),
  log("ordered", ({ number, orders, lieutenants }) => ({
    number,
    plan: orders!,
    lieutenants: lieutenants.length,
  })),
  broadcast(({ lieutenants, number, orders }) => ({
    to: lieutenants,
    message: { type: "Order", number, plan: orders! },
  })),
  restart("nextOrder"),
] as const;

/** The commander’s program. Its parameters are a {@link Schedule}. */
export const commander = machine({
  id: "commander",
  context: ({ input }) => startCommander(input),
  initial: "waiting",
  after: {
    nextOrder: [
      { guard: "not due yet", actions: restart("nextOrder") },
      { guard: "it shall be attack", target: ".attacking", actions: giveOrder },
      { target: ".retreating", actions: giveOrder },
    ],
  },
  states: { waiting: {}, attacking: {}, retreating: {} },
});

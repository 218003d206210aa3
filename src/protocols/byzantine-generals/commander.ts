/**
 * The commander in algorithm OM(m) (Lamport, Shostak & Pease 1982, §3). At each scheduled time, it sends an order to
 * every lieutenant and follows that order itself. A traitor runs the same code, and `byzantine-behaviors.ts`
 * replaces its outgoing messages.
 */
import { happens, protocol, type Boot, type NodeEvent, type NodeId, type Settings } from "#sdk";
import { usesSignatures, type Plan, type GeneralsMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { isNewOrderDue, nearestNumber, untilNextOrder, type Schedule } from "./schedule.ts";

export interface CommanderContext {
  readonly id: NodeId;
  readonly lieutenants: readonly NodeId[];
  readonly schedule: Schedule;
  readonly parameters: Settings["parameters"];
  /** The number of the latest order, or 0 before the first. */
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

/** Returns the plan that the `order` parameter selects, or a random one. */
function choosePlan({ parameters }: CommanderContext, { random }: Pick<NodeEvent, "random">): Plan {
  const requested = parameters["order"];
  if (requested === "attack" || requested === "retreat") return requested;
  return happens(random, 0.5) ? "attack" : "retreat";
}

const { machine, action } = protocol<GeneralsMessage, typeof logEvents, CommanderContext>()({
  initialContext: startCommander,
  guards: {
    "not due yet": ({ schedule, number }, { now }: NodeEvent) =>
      !isNewOrderDue(schedule, number, now),
    "chooses to attack": (commander, event: NodeEvent) => choosePlan(commander, event) === "attack",
  },
  delays: { nextOrder: ({ schedule }, _, { now }) => untilNextOrder(schedule, now) },
});

const wait = action((node) => node.restartTimer("nextOrder"));

const giveOrder = action((node) => {
  const { schedule, lieutenants } = node.context;
  const number = nearestNumber(schedule, node.now);
  const plan = choosePlan(node.context, node);
  node.assign({ number, orders: plan });
  node.log("ordered", { number, plan, lieutenants: lieutenants.length });
  const signature = usesSignatures(node.context) && { signed: plan };
  node.send(lieutenants, { type: "Order", number, plan, ...signature });
  node.restartTimer("nextOrder");
});

/** The commander's statechart. Its `config` is a {@link Schedule}. */
export const commander = machine({
  id: "commander",
  initial: "waiting",
  after: {
    nextOrder: [
      { guard: "not due yet", actions: wait },
      { guard: "chooses to attack", target: ".attacking", actions: giveOrder },
      { target: ".retreating", actions: giveOrder },
    ],
  },
  states: { waiting: {}, attacking: {}, retreating: {} },
});

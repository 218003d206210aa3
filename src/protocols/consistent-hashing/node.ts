/**
 * A node that keeps keys. Which keys, the view says, and the placement that goes with it: everybody who has the same view computes the
 * same places (Karger et al. 1997), so nobody looks a key up in a directory.
 *
 * When the members change, keys move. The papers say which; how they move safely while people ask for them is this protocol: a node that
 * learns of a new view stops to answer for what is no longer its own, sends it to its new node, and keeps its copy until that one has it
 * on disk. The new node answers “moving” until it has received. One change after another: the membership service waits for everybody.
 *
 * There is one copy of each key and no replica, so a node that is down takes its keys along until it restarts.
 */
import { protocol } from "#sdk";
import type { CanYouLeave, HashingMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as state from "./node-state.ts";
import { isMember, isMoving, type NodeContext } from "./node-state.ts";

const { machine, action } = protocol<HashingMessage, typeof logEvents, NodeContext>()({
  initialContext: state.initialContext,
  durable: ["load", "change", "keys", "awaiting", "sending"],
  guards: {
    "keys are moving": isMoving,
    "belongs to it": (node) => !isMoving(node) && isMember(node),
    "stands by": (node) => !isMoving(node) && !isMember(node),
  },
  delays: { resendInterval: ({ config }) => config.resend },
});

const agreeToLeave = action((node, { epoch }: CanYouLeave) =>
  node.reply({ type: "CanLeave", epoch }),
);

/** A node that knows the view and is settled says so again: the first time it may not have been heard. */
const sendSettled = action((node) => {
  const { config, change } = node.context;
  if (!isMoving(node.context))
    node.send(config.membership, { type: "Settled", epoch: change.now.epoch });
});

const [toMoving, toSettled, toSpare] = [
  { guard: "keys are moving", target: "moving" },
  { guard: "belongs to it", target: "settled" },
  { guard: "stands by", target: "spare" },
] as const;

/** A node. `config` of its spec is `NodeConfig`; its disk at the first start is `UNLOADED`. */
export const hashNode = machine({
  id: "node",
  entry: action(state.start),
  on: {
    CanYouLeave: { actions: agreeToLeave },
    Get: { actions: action(state.lookup) },
    Put: { actions: action(state.store) },
    NewView: { actions: [action(state.adopt), sendSettled] },
    Transfer: { actions: [action(state.take), sendSettled] },
    Received: { actions: [action(state.forget), sendSettled] },
    Fetch: { actions: action(state.sendAgain) },
  },
  initial: "settled",
  states: {
    settled: { always: [toMoving, toSpare] },
    moving: {
      always: [toSettled, toSpare],
      after: {
        resendInterval: { target: "moving", reenter: true, actions: action(state.remind) },
      },
    },
    spare: { always: [toMoving, toSettled] },
  },
});

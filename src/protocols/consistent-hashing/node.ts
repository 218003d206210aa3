/**
 * A storage node. Everyone with the same view computes the same owner for each key (Karger et al. 1997), so there is no
 * directory.
 *
 * The papers say which keys move when the membership changes. This protocol adds a safe way to move them: a node that learns
 * of a new view stops serving the keys that it no longer owns, sends them to their new owner, and keeps its copies until
 * they are acknowledged. The new owner replies `Moving` until they arrive.
 *
 * Keys aren't replicated, so a crashed node's keys are unavailable until it restarts.
 */
import { protocol } from "#sdk";
import type { CanYouLeave, HashingMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as state from "./state.ts";
import { isMember, isMoving, type NodeContext } from "./state.ts";

const { machine, action } = protocol<HashingMessage, typeof logEvents, NodeContext>()({
  initialContext: state.initialContext,
  durable: ["load", "change", "keys", "awaiting", "sending"],
  guards: {
    "keys are moving": isMoving,
    "is a member": (node) => !isMoving(node) && isMember(node),
    "is a spare": (node) => !isMoving(node) && !isMember(node),
  },
  delays: { resendInterval: ({ config }) => config.resend },
});

const agreeToLeave = action((node, { epoch }: CanYouLeave) =>
  node.reply({ type: "CanLeave", epoch }),
);

/** Reports that the node has settled. It does so after every reminder, in case a report was lost. */
const sendSettled = action((node) => {
  const { config, change } = node.context;
  if (!isMoving(node.context))
    node.send(config.membership, { type: "Settled", epoch: change.now.epoch });
});

const [toMoving, toSettled, toSpare] = [
  { guard: "keys are moving", target: "moving" },
  { guard: "is a member", target: "settled" },
  { guard: "is a spare", target: "spare" },
] as const;

/** The storage node's behavior. Its `config` must be a `NodeConfig`, and its disk starts as `UNLOADED`. */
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

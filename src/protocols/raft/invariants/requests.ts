/** The guarantee that client sessions provide (Ongaro & Ousterhout 2014, §8; Ongaro 2014, §6.3). */
import { firstEventId, defineChecks, disksSurvive, violated, type NodeId } from "#sdk";
import { invariantInfo, verdicts } from "../text.ts";
import { appliedIn } from "../selectors.ts";

interface Effect {
  readonly op: number;
  readonly index: number;
}

/** The number of writes to remember for each client. Older ones are no longer retried. */
const MAX_REMEMBERED = 32;

/**
 * A retried write takes effect only once, at the same log index on every server. The state lists each client's latest
 * applied writes.
 */
export const effectOnce = defineChecks().defineInvariant<ReadonlyMap<NodeId, readonly Effect[]>>({
  ...invariantInfo.effectOnce,
  assumes: [disksSurvive],
  start: () => new Map(),
  step(before, step) {
    let clients = before;
    for (const { index, command, how } of appliedIn(step)) {
      if (command.is !== "operation" || command.operation.f !== "write" || how !== "done") continue;
      const { client, op, operation } = command;
      const effects = clients.get(client) ?? [];
      const first = effects.find((effect) => effect.op === op);
      if (!first)
        clients = new Map(clients).set(client, [...effects, { op, index }].slice(-MAX_REMEMBERED));
      else if (first.index !== index)
        return violated({
          ...verdicts.doneTwice(client, operation, op, first.index, index),
          nodes: [step.node!.spec.id, client],
          events: [firstEventId(step)],
        });
    }
    return clients;
  },
});

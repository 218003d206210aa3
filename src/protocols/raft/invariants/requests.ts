/** What client sessions are for (Ongaro & Ousterhout 2014, §8; Ongaro 2014, §6.3), folded incrementally over the run. */
import { firstEventId, defineChecks, disksSurvive, violated, type NodeId } from "#sdk";
import { invariantInfo, verdicts } from "../text.ts";
import { appliedIn } from "../selectors.ts";

interface Effect {
  readonly op: number;
  readonly index: number;
}

/** A client's requests of longer ago are not repeated any more. */
const REMEMBERED = 32;

/**
 * A request that its client repeats takes effect once: in every state machine by one and the same entry. It remembers each client's latest
 * requests that took effect.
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
        clients = new Map(clients).set(client, [...effects, { op, index }].slice(-REMEMBERED));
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

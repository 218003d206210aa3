/** The guarantees for the log and for the clients’ results. */
import {
  assuming,
  defineChecks,
  disksSurvive,
  linearizable,
  violated,
  type EventId,
  type NodeId,
} from "#sdk";
import { oneValueInfo, twoValues, type Acceptance, type logEvents } from "./text.ts";
import { phase2Quorum } from "./state.ts";

type Vote = Acceptance & { readonly node: NodeId; readonly event: EventId };

/** One slot’s votes that don’t form a quorum yet, and the first votes that did. */
interface Slot {
  readonly slot: number;
  readonly votes: readonly Vote[];
  readonly chosen: readonly Vote[] | null;
}

/** The last PAGE² slots, stored as a ring of pages so that a vote copies only one page. */
type Slots = readonly (readonly (Slot | undefined)[] | undefined)[];
const PAGE = 64;
const slotPath = (slot: number) => [Math.floor(slot / PAGE) % PAGE, slot % PAGE] as const;

function withSlot(slots: Slots, slot: Slot): Slots {
  const [page, line] = slotPath(slot.slot);
  const [pages, lines] = [slots.slice(), slots[page]?.slice() ?? []];
  lines[line] = slot;
  pages[page] = lines;
  return pages;
}

/** Counts the acceptors’ votes, because a value can be chosen without any server knowing it. */
const oneValue = defineChecks<typeof logEvents>().defineInvariant<Slots>({
  ...oneValueInfo,
  assumes: [disksSurvive],
  start: () => [],
  on: {
    log: {
      accepted(slots, accepted, { node, id: event }, { settings }) {
        const { slot, ballot, id } = accepted;
        const [page, line] = slotPath(slot);
        const known = slots[page]?.[line];
        const { votes = [], chosen = null } = known?.slot === slot ? known : {};
        if (chosen?.[0]!.id === id) return slots;
        const alike = votes.filter((vote) => vote.ballot === ballot && vote.id === id);
        if (alike.some((vote) => vote.node === node)) return slots;
        const vote = { ...accepted, node, event };
        const quorum = [...alike, vote];
        if (quorum.length < phase2Quorum(settings))
          return withSlot(slots, { slot, votes: [...votes, vote], chosen });
        if (!chosen) return withSlot(slots, { slot, votes, chosen: quorum });
        const both = [...chosen, ...quorum];
        return violated({
          ...twoValues(chosen[0]!, vote),
          nodes: [...new Set(both.map((vote) => vote.node))],
          events: both.map((vote) => vote.event),
        });
      },
    },
  },
});

/** Linearizability is guaranteed from the start under all settings, so there are no earlier values to account for. */
const linearizability = linearizable({ invariant: () => "multi-paxos", present: () => new Map() });

export const monitors = [oneValue, assuming(linearizability, disksSurvive)];

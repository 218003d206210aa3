/**
 * PBFT's safety guarantees for correct replicas (§3, §4.5.1). They hold if at most f replicas have ever been
 * Byzantine.
 */
import {
  defineChecks,
  disksSurvive,
  withBoundedEntry,
  TRUTH,
  violated,
  type Assumption,
  type EventId,
  type ObservedEvent,
  type Intervention,
  type Monitor,
  type NodeId,
  type ViolationEvidence,
  type Violation,
} from "#sdk";
import { invariantInfo, tooManyByzantine, verdicts, type logEvents } from "./text.ts";
import { clientOf, sign, type PbftMessage } from "./messages.ts";
import { faultsOf, WINDOW, type Group } from "./state.ts";

const { defineInvariant } = defineChecks<typeof logEvents, PbftMessage>();

function byzantineTarget(what: Intervention): NodeId | null {
  if (what.type === "traitor") return what.as === null ? null : what.node;
  return what.type === "lie" && what.claim !== TRUTH ? what.node : null;
}

/**
 * Assumes at most f faulty replicas. One that has lied stays faulty, because the messages that it signed still
 * exist.
 */
function atMost(group: Group): Assumption {
  const f = faultsOf(group);
  return (breaches, event) => {
    const node = event.type === "intervention" ? byzantineTarget(event.data.what) : null;
    if (node === null || breaches.some(({ what }) => what.startsWith(`${node} `))) return breaches;
    // The first f are recorded only for counting. They don't excuse a violation, so `amend` never removes them.
    const isTooMany = breaches.length >= f;
    return [
      ...breaches,
      {
        ...tooManyByzantine(node, event.time, f, group.replicas.length),
        until: isTooMany ? Infinity : -1,
        amend: (what) => (isTooMany && byzantineTarget(what) === node ? null : what),
      },
    ];
  };
}

export const assumptionsFor = (group: Group): readonly Assumption[] => [
  atMost(group),
  disksSurvive,
];

interface Faulty {
  readonly faulty: readonly NodeId[];
}

function recordFaulty<M extends Faulty>(state: M, { data }: ObservedEvent<"intervention">): M {
  const node = byzantineTarget(data.what);
  return node === null || state.faulty.includes(node)
    ? state
    : { ...state, faulty: [...state.faulty, node] };
}

/** A sequence number in a view. Executions are compared across views, so they all use view 0. */
interface Place {
  readonly view: number;
  readonly seq: number;
}

const isAfter = (a: Place, b: Place): boolean => (a.view - b.view || a.seq - b.seq) > 0;

interface Witness extends Place {
  readonly node: NodeId;
  readonly digest: string;
  readonly event: EventId;
}

/** The first correct replica to take a request for each place. */
interface Firsts extends Faulty {
  readonly first: ReadonlyMap<string, Witness>;
  /** The highest place that was discarded to bound memory. */
  readonly discarded: Place;
  readonly missed: string | null;
}

const FIRSTS = {
  start: (): Firsts => ({
    faulty: [],
    first: new Map(),
    discarded: { view: 0, seq: 0 },
    missed: null,
  }),
  missed: ({ missed }: Firsts) => missed,
};

/** How many places are remembered. A replica that is further behind usually catches up by state transfer. */
const REMEMBERED = 4 * WINDOW;

/** All correct replicas must take the same request for a place. */
function compare(
  state: Firsts,
  own: Witness,
  describe: (earlier: Witness, own: Witness) => Pick<ViolationEvidence, "eli5" | "expert">,
): Firsts | Violation {
  if (state.faulty.includes(own.node)) return state;
  const key = `${own.view} ${own.seq}`;
  const earlier = state.first.get(key);
  if (!earlier) {
    if (!isAfter(own, state.discarded)) {
      const missed = `${own.node} reached sequence number ${own.seq} so late that the check had discarded it`;
      return { ...state, missed };
    }
    const oldest = state.first.size === REMEMBERED ? state.first.values().next().value : undefined;
    const discarded = oldest && isAfter(oldest, state.discarded) ? oldest : state.discarded;
    return { ...state, discarded, first: withBoundedEntry(state.first, key, own, REMEMBERED) };
  }
  if (earlier.digest === own.digest) return state;
  return violated({
    ...describe(earlier, own),
    nodes: [earlier.node, own.node],
    events: [earlier.event, own.event],
  });
}

export function agreement(group: Group): Monitor {
  return defineInvariant<Firsts>({
    ...invariantInfo.agreement,
    assumes: assumptionsFor(group),
    ...FIRSTS,
    on: {
      intervention: recordFaulty,
      log: {
        executed: (state, { seq, digest }, { node, id }) =>
          compare(state, { view: 0, seq, node, digest, event: id }, (a, b) =>
            verdicts.split(seq, a, b),
          ),
      },
    },
  });
}

/** Checks that each sequence number has one certificate per view. View changes rely on this. */
export function oneCertificate(group: Group): Monitor {
  return defineInvariant<Firsts>({
    ...invariantInfo.oneCertificate,
    assumes: assumptionsFor(group),
    ...FIRSTS,
    on: {
      intervention: recordFaulty,
      log: {
        prepared: (state, { view, seq, digest }, { node, id }) =>
          compare(state, { view, seq, node, digest, event: id }, (a, b) =>
            verdicts.twoCertificates(seq, view, a, b),
          ),
      },
    },
  });
}

/** Checks that every executed request has its client's signature, even if the replicas don't verify signatures. */
export function validity(group: Group): Monitor {
  return defineInvariant<Faulty>({
    ...invariantInfo.validity,
    assumes: assumptionsFor(group),
    start: () => ({ faulty: [] }),
    on: {
      intervention: recordFaulty,
      log: {
        executed(state, { digest, signature }, { node, id }) {
          if (signature === null || state.faulty.includes(node)) return state;
          const client = clientOf(digest);
          if (signature === sign(client, digest)) return state;
          return violated({
            ...verdicts.madeUp(node, digest, client),
            nodes: [node],
            events: [id],
          });
        },
      },
    },
  });
}

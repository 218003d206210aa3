/**
 * A client of PBFT (§4.1). It signs a request, sends it to all replicas, and repeats it until f + 1 of them have replied alike. The
 * paper’s client asks the primary alone at first.
 */
import {
  enqueue,
  idleState,
  lastOpNumber,
  listProtocol,
  MILLISECOND,
  nextDataOperation,
  ruleOn,
  SECOND,
  thinkTime,
  type ClosedLoop,
  type NextOperation,
  type NodeEvent,
  type NodeId,
  type Received,
  type Settings,
} from "#sdk";
import { signRequest, type Reply, type Request } from "./messages.ts";
import { faultsOf, MATCHING_REPLIES, REPLICA } from "./state.ts";

export const KEY = "x";

export interface Client extends ClosedLoop, Settings {
  readonly id: NodeId;
  readonly replicas: readonly NodeId[];
  /** What each replica has replied to its latest request. */
  readonly results: Readonly<Record<NodeId, unknown>>;
}

const CALM = { thinkLow: SECOND, thinkHigh: 4 * SECOND };

const builder = listProtocol<Client, Record<never, never>, Request, Reply>()({
  guards: {
    "has something to ask": ({ queue }) => queue.length > 0,
    working: ({ parameters }) => parameters["workload"] !== "off",
    "answers an earlier request": ({ op }, reply: Reply) => reply.op !== op,
    "f + 1 say the same": (client, { from, result }: Received<Reply>) =>
      !ruleOn(client, MATCHING_REPLIES) ||
      Object.values({ ...client.results, [from]: result }).filter((other) => other === result)
        .length > faultsOf(client),
  },
  delays: {
    thinkTime: ({ parameters }, random) =>
      parameters["workload"] === "busy" ? 1 : thinkTime({ config: CALM }, random),
    retransmit: () => 2_500 * MILLISECOND,
  },
});

const begin = <E extends NodeEvent>(next: NextOperation<Client, E>) => [
  builder.assign((client, event: E) => ({
    op: client.op + 1,
    operation: next(client, event),
    results: {},
  })),
  builder.persist(({ op }) => ({ op })),
  builder.call(({ op, operation }) => ({ op, operation: operation! })),
];

const keep = builder.assign(({ results }, { from, result }: Received<Reply>) => ({
  results: { ...results, [from]: result },
}));

const finish = [
  keep,
  builder.assign(({ operation }, { result }: Reply) => ({
    last: { operation: operation!, outcome: "ok", value: result },
  })),
  builder.return(({ op, operation }, { result }: Reply) => ({
    op,
    outcome: "ok",
    value: operation!.f === "read" ? result : operation!.value,
  })),
];

export const client = builder.machine({
  id: "client",
  context: ({ input }) => ({
    ...input.settings,
    id: input.id,
    replicas: input.members[REPLICA]!,
    op: lastOpNumber(input),
    operation: null,
    queue: [],
    last: null,
    results: {},
  }),
  initial: "idle",
  on: { settings: { actions: builder.applySettings({ workload: ["thinkTime"] }) } },
  states: {
    idle: idleState(builder, "busy", begin, ({ op, id }, { random }) =>
      nextDataOperation({ type: "data", keys: [KEY], reads: 0.4 }, random, op + 1, id),
    ),
    busy: {
      entry: builder.broadcast(({ id, replicas, op, operation }) => ({
        to: replicas,
        message: signRequest(id, { type: "Request", client: id, op, operation: operation! }),
      })),
      after: { retransmit: { target: "busy", reenter: true } },
      on: {
        command: { actions: builder.assign(enqueue) },
        Reply: [
          { guard: "answers an earlier request" },
          { guard: "f + 1 say the same", target: "idle", actions: finish },
          { actions: keep },
        ],
      },
    },
  },
});

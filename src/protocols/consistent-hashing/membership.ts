/**
 * The membership service decides which nodes are members, as etcd or ZooKeeper would. Each change creates a view with a
 * higher epoch. The service announces it until every affected node has moved its keys, and only then answers the client
 * and allows the next change, so at most two views are in use at a time.
 *
 * Changing the placement or the number of virtual nodes also creates a view. With churn on, the service adds and removes
 * nodes by itself, like an autoscaler.
 */
import {
  between,
  protocol,
  type Boot,
  type Micros,
  type NodeId,
  type ProtocolNode,
  type Received,
  type Settings,
} from "#sdk";
import type { Agreed, Change, Join, Leave, Settled, HashingMessage, CanLeave } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { NODE } from "./state.ts";
import { layoutIn, samePlacement } from "./placement.ts";
import { changeAtStart, affectedNodes, type ServiceConfig } from "./membership-view.ts";

export const MEMBERSHIP = "membership";

export interface MembershipConfig extends ServiceConfig {
  /** The interval between announcements to the nodes that haven't settled, in local µs. */
  readonly announce: Micros;
  /** The range of the time between automatic changes, in local µs. */
  readonly churnLow: Micros;
  readonly churnHigh: Micros;
}

export interface MembershipContext {
  readonly id: NodeId;
  readonly config: MembershipConfig;
  readonly parameters: Settings["parameters"];
  /** All storage nodes, including the spares. */
  readonly nodes: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** On disk. */
  readonly change: Change;
  /** The nodes that have not settled yet. On disk. */
  readonly unsettled: readonly NodeId[];
  /** The last change that was made for each client, and its answer once every node has settled. On disk. */
  readonly agreed: Readonly<Record<NodeId, Agreed>>;
  /** A request to remove a node that hasn't confirmed yet. */
  readonly leaving: Received<Leave> | null;
}

type Service = MembershipContext;
type ServiceNode = ProtocolNode<HashingMessage, typeof logEvents, Service>;
type Request = Received<Join | Leave>;

function initialContext(boot: Boot): Service {
  const { id, config, settings, members } = boot;
  return {
    id,
    config: config as MembershipConfig,
    parameters: settings.parameters,
    nodes: members[NODE] ?? [],
    clients: members["client"] ?? [],
    change: changeAtStart(boot),
    unsettled: [],
    agreed: {},
    leaving: null,
  };
}

/** Returns why a node can't join or leave, or null if it can. */
function validateChange({ nodes, change }: Service, { type, node }: Join | Leave): string | null {
  const { members } = change.now;
  if (!nodes.includes(node)) return "there is no such server";
  if (type === "Join") return members.includes(node) ? "it’s already a member" : null;
  if (!members.includes(node)) return "it isn’t a member";
  return members.length === 1 ? "the last server can’t leave" : null;
}

/** Starts the next view: saves it, announces it, and logs what kind of change it is. */
function beginChange(node: ServiceNode, members: readonly NodeId[]): void {
  const { parameters, clients } = node.context;
  const before = node.context.change.now;
  const now = { epoch: before.epoch + 1, members, ...layoutIn(parameters) };
  const change: Change = { before, now };
  const unsettled = affectedNodes(change);
  node.assign({ change, unsettled });
  node.persist();
  node.send([...unsettled, ...clients], { type: "NewView", change });

  const joined = members.find((id) => !before.members.includes(id));
  const left = before.members.find((id) => !members.includes(id));
  node.log(joined ? "joins" : left ? "leaves" : "placement-changed", {
    node: joined ?? left ?? "",
    members: members.length,
    placement: now.placement,
    epoch: now.epoch,
  });
}

/** Makes the change that a client requested. The client gets its answer once every node has settled. */
function grant(node: ServiceNode, { type, op, node: subject, from }: Request): void {
  const { members, epoch } = node.context.change.now;
  const answer: Agreed = { type: "Agreed", op, epoch: epoch + 1 };
  node.assign({ agreed: { ...node.context.agreed, [from]: answer }, leaving: null });
  beginChange(
    node,
    type === "Join" ? [...members, subject] : members.filter((id) => id !== subject),
  );
}

/** Removes the newest member if the cluster has grown, and otherwise adds the first spare. */
function churn(node: ServiceNode): void {
  const { nodes, change, config } = node.context;
  const { members } = change.now;
  const spare = nodes.find((id) => !members.includes(id));
  const shrinks = members.length > config.members.length || spare === undefined;
  beginChange(node, shrinks ? members.slice(0, -1) : [...members, spare]);
}

const { machine, action } = protocol<HashingMessage, typeof logEvents, Service>()({
  initialContext,
  durable: ["change", "unsettled", "agreed"],
  guards: {
    "already granted": ({ agreed }, { from, op }: Request) => agreed[from]?.op === op,
    "in progress": ({ agreed, change }, { from, op }: Request) =>
      agreed[from]?.op === op && agreed[from].epoch === change.now.epoch,
    "can leave": ({ leaving }, { from }: Received<CanLeave>) => from === leaving?.node,
    "is invalid": (service, request: Request) => validateChange(service, request) !== null,
    "is for this view": ({ change, unsettled }, { from, epoch }: Received<Settled>) =>
      epoch === change.now.epoch && unsettled.includes(from),
    "every node has settled": ({ unsettled }) => unsettled.length === 0,
    "a node has not settled": ({ unsettled }) => unsettled.length > 0,
    "churn is on": ({ parameters, nodes }) =>
      parameters["churn"] !== "off" && parameters["workload"] !== "off" && nodes.length > 1,
    "placement changed": ({ parameters, change }) =>
      !samePlacement(layoutIn(parameters), change.now),
  },
  delays: {
    announceInterval: ({ config }) => config.announce,
    churnTime: ({ config }, random) => between(random, config.churnLow, config.churnHigh),
  },
});

const saveRecord = action((node) => node.persist());
const changePlacement = action((node) => beginChange(node, node.context.change.now.members));

const announceAgain = action((node) => {
  const { unsettled, change } = node.context;
  node.send(unsettled, { type: "NewView", change });
});

/** Checks that a node is reachable before it leaves, because no other node has its keys. */
const requestLeave = action((node, leaving: Received<Leave>) => {
  node.assign({ leaving });
  node.send(leaving.node, { type: "CanYouLeave", epoch: node.context.change.now.epoch });
});

const grantLeave = action((node) => grant(node, node.context.leaving!));

const refuseLeave = action((node) => {
  const { from, op, node: subject } = node.context.leaving!;
  const reason = `${subject} isn’t responding, and it has the only copy of its keys`;
  node.send(from, { type: "Refused", op, reason });
  node.assign({ leaving: null });
});

/** Records that a node has moved its keys. After the last one, answers the client that requested the change. */
const countSettled = action((node, { from, epoch }: Received<Settled>) => {
  const unsettled = node.context.unsettled.filter((id) => id !== from);
  node.assign({ unsettled });
  if (unsettled.length > 0) return;
  node.log("all-settled", { epoch });
  for (const [client, answer] of Object.entries(node.context.agreed))
    if (answer.epoch === epoch) node.send(client, answer);
});

/** Repeats the answer to a granted request, in case it was lost. */
const again = {
  guard: "already granted",
  actions: action((node, { from }: Request) => node.reply(node.context.agreed[from]!)),
} as const;

const refuse = {
  guard: "is invalid",
  actions: action((node, request: Request) =>
    node.reply({ type: "Refused", op: request.op, reason: validateChange(node.context, request)! }),
  ),
} as const;

const busy = { actions: action((node, { op }: Request) => node.reply({ type: "Busy", op })) };

/** The membership service. `config` of its node is {@link MembershipConfig}. */
export const membershipNode = machine({
  id: "membership",
  entry: [saveRecord, announceAgain],
  initial: "settled",
  states: {
    settled: {
      always: [
        { guard: "a node has not settled", target: "changing" },
        { guard: "placement changed", target: "changing", actions: changePlacement },
      ],
      on: {
        Join: [again, refuse, { target: "changing", actions: action(grant) }],
        Leave: [again, refuse, { target: "asking", actions: requestLeave }],
      },
      after: {
        churnTime: [
          { guard: "churn is on", target: "changing", actions: action(churn) },
          { target: "settled", reenter: true },
        ],
      },
    },
    asking: {
      on: {
        Join: [again, busy],
        Leave: [again, busy],
        CanLeave: { guard: "can leave", target: "changing", actions: grantLeave },
      },
      after: { announceInterval: { target: "settled", actions: refuseLeave } },
    },
    changing: {
      always: { guard: "every node has settled", target: "settled" },
      on: {
        Join: [{ guard: "in progress" }, again, busy],
        Leave: [{ guard: "in progress" }, again, busy],
        Settled: { guard: "is for this view", actions: countSettled },
      },
      after: {
        announceInterval: { target: "changing", reenter: true, actions: announceAgain },
      },
    },
  },
});

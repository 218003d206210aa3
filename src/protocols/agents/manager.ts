/**
 * The manager of a contract net (Smith 1980), which is also an A2A client. It reads the agents' cards, announces a job
 * to the agents with the right skill, and awards it to the lowest bidder at the deadline. Then it follows the task to a
 * terminal state. It handles one job at a time.
 */
import {
  scaleByWorkload,
  MILLISECOND,
  protocol,
  ruleOn,
  SECOND,
  type Boot,
  type ManualRequest,
  type NodeId,
  type Received,
  type Settings,
} from "#sdk";
import { AGENT } from "./agent.ts";
import type { logEvents } from "./text.ts";
import {
  isTerminal,
  type AgentMessage,
  type Bid,
  type AgentCard,
  type OfJob,
  type OfTask,
  type Status,
  type TaskState,
} from "./messages.ts";

export const MANAGER = "client";
/** The skill that every job needs. */
export const SKILL = "translate";
/** If this rule is off, the manager announces the job again after a timeout. */
export const ONE_AWARD = "one-award";

/** What the manager keeps on disk about its latest job. */
interface Contract extends OfJob {
  readonly open: boolean;
  readonly contractor: NodeId | null;
  readonly taskId: string | null;
  readonly canceling: boolean;
}

export interface Manager extends Settings, Contract {
  readonly agents: readonly NodeId[];
  /** Each agent's skill, according to its card. */
  readonly skills: Readonly<Record<NodeId, string>>;
  readonly bids: Readonly<Record<NodeId, number>>;
  /** The terminal states that the contractor has reported for the latest job. */
  readonly reported: readonly TaskState[];
  /** Whether a client operation is waiting for this job. A crash ends the operation, but not the contract. */
  readonly called: boolean;
  /** The number of jobs that the user has requested and that haven't started yet. */
  readonly backlog: number;
}

const NO_JOB = {
  open: false,
  contractor: null,
  taskId: null,
  canceling: false,
  reported: [],
  bids: {},
};

function initialContext({ settings, members, monotonic }: Boot): Manager {
  return {
    ...settings,
    ...NO_JOB,
    // If the disk was wiped, numbering jobs from the clock ensures that no number is used twice.
    job: monotonic,
    agents: members[AGENT]!,
    skills: {},
    called: false,
    backlog: 0,
  };
}

const agentsWithoutCard = ({ agents, skills }: Manager) => agents.filter((id) => !(id in skills));
const isOwn = ({ job, contractor, taskId }: Manager, status: Received<Status>): boolean =>
  status.job === job && status.from === contractor && (taskId ?? status.taskId) === status.taskId;

const { machine, action, restartTimer } = protocol<AgentMessage, typeof logEvents, Manager>()({
  initialContext,
  // The contract is one record on disk, so actions rewrite all of it with `node.persist()`.
  durable: ["job", "open", "contractor", "taskId", "canceling"],
  guards: {
    "has a contract": ({ open, contractor }) => open && contractor !== null,
    "has a job": ({ open }) => open,
    "has a backlog": ({ backlog }) => backlog > 0,
    "workload is on": ({ parameters }) => parameters["workload"] !== "off",
    "has all cards": (manager) => agentsWithoutCard(manager).length === 0,
    "is for this job": ({ job }, bid: Bid) => bid.job === job,
    "has a bid": ({ bids }) => Object.keys(bids).length > 0,
    "is a cancellation": (_, { operation }: ManualRequest) => operation.f === "cancel",
    "is canceled": ({ canceling }) => canceling,
    "is about its task": isOwn,
    "ends its task": (manager, status: Received<Status>) =>
      isOwn(manager, status) && isTerminal(status.state),
    "names its task": ({ contractor, taskId }, error: Received<OfTask>) =>
      error.from === contractor && error.taskId === taskId,
    "awards only once": (manager) => ruleOn(manager, ONE_AWARD),
  },
  delays: {
    nextJob: ({ parameters }) => scaleByWorkload(500 * MILLISECOND, parameters["workload"]),
    deadline: () => 500 * MILLISECOND,
    timeout: () => 2 * SECOND,
  },
});

const addToBacklog = action((node) => node.assign({ backlog: node.context.backlog + 1 }));
const takeFromBacklog = action((node) => node.assign({ backlog: node.context.backlog - 1 }));

const startJob = action((node) => {
  const job = node.context.job + 1;
  node.assign({ ...NO_JOB, job, open: true, called: true });
  node.persist();
  node.call(job, { f: "delegate" });
});

const requestCards = action((node) =>
  node.send(agentsWithoutCard(node.context), { type: "GetAgentCard" }),
);
const recordCard = action((node, { from, skill }: Received<AgentCard>) =>
  node.assign({ skills: { ...node.context.skills, [from]: skill } }),
);

const announce = action((node) => {
  const { agents, skills, job } = node.context;
  const qualified = agents.filter((id) => skills[id] === SKILL);
  node.assign({ bids: {} });
  node.send(qualified, { type: "TaskAnnouncement", job });
});
const recordBid = action((node, { from, price }: Received<Bid>) =>
  node.assign({ bids: { ...node.context.bids, [from]: price } }),
);

/** Awards the job to the lowest bidder. In a tie, the bid that arrived first wins. */
const award = action((node) => {
  const { job, bids } = node.context;
  const contractor = Object.keys(bids).toSorted((a, b) => bids[a]! - bids[b]!)[0]!;
  node.assign({ contractor, taskId: null });
  node.persist();
  node.log("awarded", { job, to: contractor });
});

/** Polls or cancels the task. Only the agent can assign the task's ID, so until it does, the manager can only resend the award. */
const pollContractor = action((node) => {
  const { contractor, job, taskId, canceling } = node.context;
  if (taskId === null) node.send(contractor!, { type: "SendMessage", messageId: job });
  else node.send(contractor!, { type: canceling ? "CancelTask" : "GetTask", taskId });
});

const setCanceling = (canceling: boolean) =>
  action((node) => {
    node.assign({ canceling });
    node.persist();
  });

const followTask = action((node, { taskId, state }: Status) => {
  node.assign({ taskId });
  node.persist();
  if (node.context.canceling) node.reply({ type: "CancelTask", taskId });
  else if (state === "input-required") node.reply({ type: "FollowUp", taskId });
  node.restartTimer("timeout");
});

/** Records a terminal state in memory. If that ends the job, `endJob` writes the contract to disk. */
const recordTerminalState = action((node, { state, taskId }: Status) =>
  node.assign(
    { taskId, reported: [...new Set([...node.context.reported, state])] },
    { persist: false },
  ),
);

/** Returns the job's outcome. Unless its task completed, the caller can't know how much of the work was done. */
function outcomeOf({ contractor, reported: [state] }: Manager) {
  if (state === "completed") return { outcome: "ok" } as const;
  const reason = contractor ? (state ?? "task not found") : "withdrawn";
  return { outcome: contractor ? "unknown" : "fail", data: { reason, answered: true } } as const;
}

const endJob = action((node) => {
  const { called, job } = node.context;
  node.assign({ open: false });
  node.persist();
  if (called) node.return({ op: job, ...outcomeOf(node.context) });
});

const logTimeout = action((node) => node.log("timed-out", { agent: node.context.contractor! }));

export const managerNode = machine({
  id: "manager",
  entry: action((node) => node.persist()),
  on: {
    command: [
      { guard: "is a cancellation", actions: setCanceling(true) },
      { actions: addToBacklog },
    ],
    AgentCard: { actions: recordCard },
  },
  initial: "idle",
  states: {
    idle: {
      always: [
        { guard: "has a contract", target: "waiting" },
        { guard: "has a job", target: "discovering" },
        { guard: "has a backlog", target: "discovering", actions: [takeFromBacklog, startJob] },
      ],
      on: { TaskStatus: { guard: "ends its task", actions: recordTerminalState } },
      after: {
        nextJob: [
          { guard: "workload is on", target: "discovering", actions: startJob },
          { actions: restartTimer("nextJob") },
        ],
      },
    },
    discovering: {
      entry: requestCards,
      always: { guard: "has all cards", target: "announcing" },
      after: { deadline: "announcing" },
    },
    announcing: {
      entry: announce,
      always: { guard: "is canceled", target: "idle", actions: endJob },
      on: { Bid: { guard: "is for this job", actions: recordBid } },
      after: {
        deadline: [
          { guard: "has a bid", target: "waiting", actions: award },
          { target: "discovering" },
        ],
      },
    },
    waiting: {
      entry: pollContractor,
      on: {
        command: { guard: "is a cancellation", actions: [setCanceling(true), pollContractor] },
        TaskStatus: [
          { guard: "ends its task", target: "idle", actions: [recordTerminalState, endJob] },
          { guard: "is about its task", actions: followTask },
        ],
        TaskNotCancelable: {
          guard: "names its task",
          actions: [setCanceling(false), pollContractor],
        },
        TaskNotFound: { guard: "names its task", target: "idle", actions: endJob },
      },
      after: {
        timeout: [
          {
            guard: "awards only once",
            actions: [logTimeout, pollContractor, restartTimer("timeout")],
          },
          { target: "announcing", actions: logTimeout },
        ],
      },
    },
  },
});

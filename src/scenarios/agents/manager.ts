/**
 * The manager of a contract net (Smith 1980), and an A2A client. It reads the agents' cards, announces a job to those with the skill,
 * and awards it to the lowest bid at the deadline. Then it follows the task to a terminal state. It has one job at a time.
 */
import type { Boot, NodeId } from "../../kernel/behavior.ts";
import { ruleOn, type Settings } from "../../kernel/settings.ts";
import { MILLISECOND, SECOND } from "../../kernel/time.ts";
import { atWorkload } from "../../protocols/client-parts.ts";
import type { Received } from "../../protocols/machine.ts";
import { program, type ByHand } from "../../protocols/program.ts";
import { AGENT } from "./agent.ts";
import type { notes } from "./en/notes.ts";
import { isTerminal } from "./messages.ts";
import type { AgentMessage, Bid, Card, OfJob, OfTask, Status, TaskState } from "./messages.ts";

export const MANAGER = "client";
/** The skill that every job needs. */
export const SKILL = "translate";
/** Off: after a timeout the job is announced again. */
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
  /** From the cards that it has read. */
  readonly skills: Readonly<Record<NodeId, string>>;
  readonly bids: Readonly<Record<NodeId, number>>;
  /** The terminal states that it was told of its latest job. */
  readonly heard: readonly TaskState[];
  /** Whether a call waits for this job. A crash ends the call, but not the contract. */
  readonly called: boolean;
  /** Jobs asked for by hand that have not begun. */
  readonly backlog: number;
}

const NO_JOB = {
  open: false,
  contractor: null,
  taskId: null,
  canceling: false,
  heard: [],
  bids: {},
};

function begin({ settings, members, disk, monotonic }: Boot): Manager {
  const fresh = { agents: members[AGENT]!, skills: {}, called: false, backlog: 0 };
  // Without its disk it must not use a job's number again: the clock has gone on.
  return { ...settings, ...NO_JOB, ...fresh, job: monotonic, ...(disk as Partial<Contract>) };
}

const unread = ({ agents, skills }: Manager) => agents.filter((id) => !(id in skills));
const isOwn = ({ job, contractor, taskId }: Manager, status: Received<Status>): boolean =>
  status.job === job && status.from === contractor && (taskId ?? status.taskId) === status.taskId;

const kit = program<Manager, typeof notes, AgentMessage>()({
  guards: {
    "has a contract": ({ open, contractor }) => open && contractor !== null,
    "has a job": ({ open }) => open,
    "has a backlog": ({ backlog }) => backlog > 0,
    "workload is on": ({ knobs }) => knobs["workload"] !== "off",
    "has all cards": (manager) => unread(manager).length === 0,
    "is for this job": ({ job }, bid: Bid) => bid.job === job,
    "has a bid": ({ bids }) => Object.keys(bids).length > 0,
    "is a cancellation": (_, { operation }: ByHand) => operation.f === "cancel",
    "is canceled": ({ canceling }) => canceling,
    "is of its task": isOwn,
    "ends its task": (manager, status: Received<Status>) =>
      isOwn(manager, status) && isTerminal(status.state),
    "names its task": ({ contractor, taskId }, error: Received<OfTask>) =>
      error.from === contractor && error.taskId === taskId,
    "awards only once": (manager) => ruleOn(manager, ONE_AWARD),
  },
  delays: {
    nextJob: ({ knobs }) => atWorkload(500 * MILLISECOND, knobs["workload"]),
    deadline: () => 500 * MILLISECOND,
    timeout: () => 2 * SECOND,
  },
});
const { change, note, restart } = kit;

const write = kit.persist(({ job, open, contractor, taskId, canceling }) => ({
  job,
  open,
  contractor,
  taskId,
  canceling,
}));

const start = [
  change(({ job }) => ({ ...NO_JOB, job: job + 1, open: true, called: true })),
  write,
  kit.call(({ job }) => ({ op: job, operation: { f: "delegate" } })),
];

/** Of equal bids the first to arrive wins. */
const award = [
  change(({ bids }) => ({
    contractor: Object.keys(bids).toSorted((a, b) => bids[a]! - bids[b]!)[0]!,
    taskId: null,
  })),
  write,
  note("awarded", ({ job, contractor }) => ({ job, to: contractor! })),
];

/** Only the agent can name the task. Until it has, all that the manager can do is send the award again. */
function requestOf({ job, taskId, canceling }: Manager): AgentMessage {
  if (taskId === null) return { type: "SendMessage", messageId: job };
  return { type: canceling ? "CancelTask" : "GetTask", taskId };
}
const ask = kit.send((manager) => ({ to: manager.contractor!, message: requestOf(manager) }));
const cancel = [change(() => ({ canceling: true })), write];
const hear = change(({ heard }, { state, taskId }: Status) => ({
  taskId,
  heard: [...new Set([...heard, state])],
}));

const follow = [
  change((_, { taskId }: Status) => ({ taskId })),
  write,
  kit.reply(({ canceling }, { taskId, state }: Status) => {
    if (canceling) return { type: "CancelTask", taskId };
    return state === "input-required" ? { type: "FollowUp", taskId } : null;
  }),
  restart("timeout"),
];

/** Unless a task has completed, the caller does not know how much of its work was done. */
function outcomeOf({ contractor, heard: [state] }: Manager) {
  if (state === "completed") return { outcome: "ok" } as const;
  const reason = contractor ? (state ?? "task not found") : "withdrawn";
  return { outcome: contractor ? "unknown" : "fail", about: { reason, answered: true } } as const;
}
const end = [
  change(() => ({ open: false })),
  write,
  kit.return((manager) => (manager.called ? { op: manager.job, ...outcomeOf(manager) } : null)),
];
const timedOut = note("timed-out", ({ contractor }) => ({ agent: contractor! }));

export const managerNode = kit.machine({
  id: "manager",
  context: ({ input }) => ({ ...begin(input) }),
  entry: write,
  on: {
    command: [
      { guard: "is a cancellation", actions: cancel },
      { actions: change(({ backlog }) => ({ backlog: backlog + 1 })) },
    ],
    AgentCard: {
      actions: change(({ skills }, { from, skill }: Received<Card>) => ({
        skills: { ...skills, [from]: skill },
      })),
    },
  },
  initial: "idle",
  states: {
    idle: {
      always: [
        { guard: "has a contract", target: "waiting" },
        { guard: "has a job", target: "discovering" },
        {
          guard: "has a backlog",
          target: "discovering",
          actions: [change(({ backlog }) => ({ backlog: backlog - 1 })), ...start],
        },
      ],
      on: { TaskStatus: { guard: "ends its task", actions: hear } },
      after: {
        nextJob: [
          { guard: "workload is on", target: "discovering", actions: start },
          { actions: restart("nextJob") },
        ],
      },
    },
    discovering: {
      entry: kit.broadcast((manager) => ({
        to: unread(manager),
        message: { type: "GetAgentCard" },
      })),
      always: { guard: "has all cards", target: "announcing" },
      after: { deadline: "announcing" },
    },
    announcing: {
      entry: [
        change(() => ({ bids: {} })),
        kit.broadcast(({ agents, skills, job }) => ({
          to: agents.filter((id) => skills[id] === SKILL),
          message: { type: "TaskAnnouncement", job },
        })),
      ],
      always: { guard: "is canceled", target: "idle", actions: end },
      on: {
        Bid: {
          guard: "is for this job",
          actions: change(({ bids }, { from, price }: Received<Bid>) => ({
            bids: { ...bids, [from]: price },
          })),
        },
      },
      after: {
        deadline: [
          { guard: "has a bid", target: "waiting", actions: award },
          { target: "discovering" },
        ],
      },
    },
    waiting: {
      entry: ask,
      on: {
        command: { guard: "is a cancellation", actions: [...cancel, ask] },
        TaskStatus: [
          { guard: "ends its task", target: "idle", actions: [hear, ...end] },
          { guard: "is of its task", actions: follow },
        ],
        TaskNotCancelable: {
          guard: "names its task",
          actions: [change(() => ({ canceling: false })), write, ask],
        },
        TaskNotFound: { guard: "names its task", target: "idle", actions: end },
      },
      after: {
        timeout: [
          { guard: "awards only once", actions: [timedOut, ask, restart("timeout")] },
          { target: "announcing", actions: timedOut },
        ],
      },
    },
  },
});

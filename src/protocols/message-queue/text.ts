/** The text that this protocol shows to learners. */
import { formatSeconds, plural, type LogEvents, type Micros, type NodeId } from "#sdk";

// Each note as a sentence: to a child (a pizza kitchen: waiters bring orders, Rosa clips them to a rail, cooks take them from there), and to an expert with the source.

const SQS = "Amazon SQS, visibility timeout";
const CONFIRMS = "RabbitMQ, publisher confirms";
const ACKS = "AMQP 0-9-1, basic.ack";
const DLQ = "Amazon SQS, dead-letter queues";
const BOUND = "RabbitMQ, queue length limit";

/** A job that was sent, and how many are in the queue. */
interface Sent {
  readonly job: string;
  readonly from: NodeId;
  readonly depth: number;
}

/** Jobs for a worker. `receives`: how often one of them has been handed out, at most; `again`: how many not for the first time. */
interface HandedOut {
  readonly worker: NodeId;
  readonly jobs: string;
  readonly count: number;
  readonly receives: number;
  readonly again: number;
  readonly noAck: boolean;
}

interface Acked {
  readonly job: string;
  readonly worker: NodeId;
}

interface VisibleAgain {
  readonly jobs: string;
  readonly count: number;
  readonly workers: string;
}

interface DeadLettered {
  readonly job: string;
  readonly poison: boolean;
  readonly receives: number;
}

/** What a worker has done or given up, and how many jobs come after it. */
interface Work {
  readonly job: string;
  readonly poison: boolean;
  readonly receive: number;
  readonly noAck: boolean;
  readonly rest: number;
}

/** A job that its producer has not handed over yet. */
interface Offered {
  readonly job: string;
  readonly attempts: number;
  readonly refusals: number;
}

export const logEvents = {
  accepted: (_, { job, from, depth }: Sent) => ({
    eli5: `Rosa clips order ${job} to the rail and nods to waiter ${from}: “Mine now.”`,
    expert: `Job ${job} is on disk and acknowledged to ${from}: from here on the broker answers for it. ${plural(depth, "{n} message", "{n} messages")} in the queue.`,
    source: CONFIRMS,
    weight: "detail",
  }),
  rejected: (_, { job, from, depth }: Sent) => ({
    eli5: `The rail is full. “Not now”, says Rosa to waiter ${from}, who keeps order ${job} and will try again.`,
    expert: `The queue is at its bound (${plural(depth, "{n} message", "{n} messages")}): ${from}’s job ${job} is refused with basic.nack, and stays with its producer.`,
    source: BOUND,
  }),
  "fell-over": (_, { depth }: Sent) => ({
    eli5: `${plural(depth, "{n} order hangs", "{n} orders hang")} on the rail, and one more comes. The rail tears off the wall! Nothing moves until everything has been picked up again.`,
    expert: `Out of memory at ${plural(depth, "{n} message", "{n} messages")}: the broker falls over and serves nobody. What it has acknowledged is on disk, so it comes up as full as before.`,
    source: "RabbitMQ, memory alarms",
    weight: "turn",
  }),
  woke: (_, { depth, dead }: { readonly depth: number; readonly dead: number }) => ({
    eli5: `Rosa is back. ${plural(depth, "{n} order hangs", "{n} orders hang")} on the rail, as before; who was waiting for work she has forgotten.`,
    expert: `The broker comes up with its disk: ${plural(depth, "{n} message", "{n} messages")} in the queue, ${dead} dead-lettered. The workers’ requests were in memory.`,
    source: "RabbitMQ, durable queues",
  }),
  "handed-out": (_, { worker, jobs, count, receives, again, noAck }: HandedOut) => {
    if (noAck)
      return {
        eli5: `Cook ${worker} gets ${jobs}, and Rosa takes that off the rail at once.`,
        expert: `${jobs} to ${worker}, and deleted at the broker: nobody else will get it, whatever becomes of it.`,
        source: ACKS,
      };
    if (again > 0)
      return {
        eli5: `Cook ${worker} gets ${plural(count, `order ${jobs},`, `orders ${jobs}, some of`)} which somebody has had before. Rosa turns the egg timer over once more.`,
        expert: `Redelivery: ${jobs} to ${worker}, receiveCount up to ${receives}. Whether an earlier receiver did it nobody here knows.`,
        source: SQS,
      };
    return {
      eli5: plural(
        count,
        `Cook ${worker} gets order ${jobs}. It stays on the rail, face down, with an egg timer beside it.`,
        `Cook ${worker} gets orders ${jobs}. They stay on the rail, face down, with an egg timer beside them.`,
      ),
      expert: `${jobs} to ${worker}: in flight and invisible to others until the visibility timeout ends or an acknowledgement comes.`,
      source: SQS,
      weight: "detail",
    };
  },
  deleted: (_, { job, worker, left }: Acked & { readonly left: number }) => ({
    eli5: `Cook ${worker} rings: order ${job} is done. Rosa takes it off the rail.`,
    expert: `${worker} acknowledged ${job} by its latest receipt handle: deleted, ${plural(left, "{n} message", "{n} messages")} left.`,
    source: ACKS,
    weight: "detail",
  }),
  "acked-in-vain": (
    _,
    { job, worker, why }: Acked & { readonly why: "again" | "dead" | "gone" },
  ) => {
    switch (why) {
      case "again":
        return {
          eli5: `Cook ${worker} rings for order ${job}, but it was given to somebody else meanwhile. Rosa leaves it there.`,
          expert: `${worker} acknowledged ${job} with the receipt handle of an earlier receive: without effect. The worker with the latest one does it once more.`,
          source: "Amazon SQS, DeleteMessage",
        };
      case "dead":
        return {
          eli5: `Cook ${worker} rings for order ${job}, but it already lies in the chef’s box.`,
          expert: `${worker} acknowledged ${job} after it had been dead-lettered: done, and put aside as if it were not.`,
          source: DLQ,
        };
      case "gone":
        return {
          eli5: `Cook ${worker} rings for order ${job}, which is off the rail already.`,
          expert: `${worker} acknowledged ${job}, which has been deleted already: a copy, or somebody else was quicker.`,
          source: ACKS,
          weight: "detail",
        };
    }
  },
  "visible-again": (_, { jobs, count, workers }: VisibleAgain) => ({
    eli5: plural(
      count,
      `The egg timer beside order ${jobs} rings, and nobody has said that it is done. Rosa turns it face up again.`,
      `The egg timer beside orders ${jobs} rings, and nobody has said that they are done. Rosa turns them face up again.`,
    ),
    expert: `Visibility timeout: ${jobs} not acknowledged by ${workers}; ready again, in the order of age. A dead worker, a slow one and a lost acknowledgement look alike.`,
    source: SQS,
  }),
  "dead-lettered": (_, { job, receives }: DeadLettered) => ({
    eli5: `Order ${job} has been tried ${plural(receives, "{n} time", "{n} times")}. Rosa puts it into the chef’s box, for somebody to look at tomorrow.`,
    expert: `${job} was received ${plural(receives, "{n} time", "{n} times")} and never acknowledged in time: moved to the dead-letter queue.`,
    source: DLQ,
    weight: "turn",
  }),
  done: (worker, { job, receive, noAck }: Work) => ({
    eli5: `Cook ${worker} has baked order ${job}.`,
    expert: noAck
      ? `${worker} has done ${job}, which the broker had deleted when it handed it out.`
      : `${worker} has done ${job} (receive ${receive}) and acknowledges it now.`,
    source: ACKS,
  }),
  failed: (worker, { job, noAck }: Work) => ({
    eli5: `Cook ${worker} gives up on order ${job}: nobody can read it. No bell rings.`,
    expert: noAck
      ? `${worker} failed at ${job} at its time limit. The broker has deleted it, so nobody will try again, or hear of it.`
      : `${worker} failed at ${job} at its time limit and does not acknowledge it: the visibility timeout will bring it back.`,
    source: "RabbitMQ, poison message handling",
  }),
  "sends-again": (producer, { job, attempts }: Offered) => ({
    eli5: `Waiter ${producer} has heard nothing and calls order ${job} out again.`,
    expert: `${producer} sends ${job} again, attempt ${attempts}. If only the confirm was lost, the job will be in the queue twice.`,
    source: CONFIRMS,
  }),
  "held-back": (producer, { job, refusals }: Offered) => ({
    eli5: `Waiter ${producer} stands in the door with order ${job} and takes no other one meanwhile.`,
    expert: `${producer} is held back with ${job} (refused ${plural(refusals, "{n} time", "{n} times")}): it backs off and makes nothing new.`,
    source: BOUND,
    weight: "detail",
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  atLeastOnce: {
    id: "at-least-once",
    title: "At least once",
    eli5: "Every order that was taken is baked at least once, or lies in the chef’s box. None vanishes.",
    source: "Amazon SQS, at-least-once delivery; RabbitMQ, consumer acknowledgements",
  },
  boundedReceives: {
    id: "bounded-receives",
    title: "Bounded receives",
    eli5: "No order is tried more than three times. What nobody can bake must not come round for ever.",
    source: "Amazon SQS, maxReceiveCount; RabbitMQ, delivery limit",
  },
  boundedQueue: {
    id: "bounded-queue",
    title: "Bounded queue",
    eli5: "There are never more orders on the rail than it has clips.",
    source: "RabbitMQ, queue length limit with reject-publish",
  },
};

export const verdicts = {
  jobLost: (job: string, time: Micros) => ({
    eli5: `Order ${job} was taken, and now nobody has it: it is not on the rail, not in the chef’s box, and no cook holds it. It will never be baked.`,
    expert: `Job ${job} was accepted and is lost since ${formatSeconds(time)}: neither done nor dead-lettered, not in the queue, with no worker, and on no link.`,
  }),
  tooManyReceives: (job: string, most: number, worker: string, receiveCount: number) => ({
    eli5: `Order ${job} has been tried ${most} times in vain, and ${worker} gets it once more. It will come round for ever, and each time a cook is busy with it.`,
    expert: `Job ${job} is handed out once more, to ${worker}: receive ${receiveCount}, with a maxReceiveCount of ${most}. Nothing bounds how often it comes back.`,
  }),
  overCapacity: (capacity: number, depth: number) => ({
    eli5: `The rail has ${capacity} clips, and order number ${depth} is squeezed on. Nobody has told the waiters to slow down.`,
    expert: `The broker accepted a message at depth ${depth - 1} with a capacity of ${capacity}: arrivals beyond the service rate now grow its memory.`,
  }),
};

// What the meters point out on the stage.

export const annotations = {
  doneTwice: (job: string, worker: string, times: number) => ({
    word: "done twice",
    eli5: `Order ${job} has been baked before, and now ${worker} has baked it again.`,
    expert: `Job ${job} has been done ${times} times, the last time by ${worker}: at least once is not once.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  ready: "Jobs for the next who asks, the oldest first, and how often each has been handed out.",
  "in flight":
    "Jobs that a worker has got and has not acknowledged. When their visibility timeout is over they are ready again.",
  "dead-lettered":
    "Jobs that were handed out as often as is allowed and never acknowledged. Somebody should look at them.",
  asking:
    "Workers whose request waits for a job, the one who gets the next first. A crash forgets them; they ask again.",
  jobs: "What it has got and not done yet. A crash forgets it.",
  done: "Jobs that it has done since it started.",
  "to hand over": "The job that the broker has not acknowledged yet.",
  sent: "How often it has sent this job.",
  waiting: "What was asked of it meanwhile.",
  "last job": "The number of its last job. It is kept, so that no name is used twice.",
};

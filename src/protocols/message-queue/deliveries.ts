/** Follows the run's first job through its deliveries, for the timeline. */
import { defineChecks, type Illustration, type Micros, type NodeId } from "#sdk";
import { jobName } from "./job-name.ts";
import type { QueueMessage } from "./messages.ts";
import { brokerIn, WORKER } from "./selectors.ts";
import { visibilityOf } from "./state.ts";
import type { logEvents } from "./text.ts";

/** One delivery. Each time is missing until it has happened. */
export interface Round {
  readonly worker: NodeId;
  readonly sent: Micros;
  readonly due: Micros;
  /** The job reaches the worker at this time, if nothing stops it. */
  readonly arrives: Micros;
  readonly received?: Micros;
  readonly done?: Micros;
  readonly crashed?: Micros;
  /** When the ack arrives, if nothing stops it. */
  readonly ackDue?: Micros;
  readonly ackLost?: Micros;
  readonly acked?: Micros;
}

interface Story {
  readonly job: string | null;
  readonly rounds: readonly Round[];
}

export interface Deliveries {
  readonly broker: NodeId;
  readonly fan: string;
  readonly rounds: readonly Round[];
  /** Every worker, including any that never got the job. */
  readonly workers: readonly NodeId[];
  /** The length of the time axis. */
  readonly span: Micros;
}

const MAX_ROUNDS = 5;

/** Changes a worker's latest round, if the event is about the story's job. */
function update(story: Story, job: string | null, worker: NodeId, change: Partial<Round>): Story {
  const i = story.rounds.findLastIndex((round) => round.worker === worker);
  if (job !== story.job || i < 0) return story;
  return { ...story, rounds: story.rounds.with(i, { ...story.rounds[i]!, ...change }) };
}

/** Creates a timeline that covers `span` µs from the first delivery. */
export const timeline = (id: string, span: Micros, title = "Does an ack beat the timeout?") =>
  defineChecks<typeof logEvents, QueueMessage>().defineMetric<Story>({
    id,
    current: true,
    start: () => ({ job: null, rounds: [] }),
    on: {
      send: {
        ReceiveMessageResult(story, { messages }, { peer, time, data }, { settings }) {
          const job = messages[0]!.body.id;
          if (job !== (story.job ?? job) || story.rounds.length === MAX_ROUNDS) return story;
          const round = {
            worker: peer,
            sent: time,
            arrives: data.arrives,
            due: time + visibilityOf(settings),
          };
          return { job, rounds: [...story.rounds, round] };
        },
        "basic.ack": (story, { job }, { node, data }) =>
          update(story, job, node, { ackDue: data.arrives }),
      },
      deliver: {
        ReceiveMessageResult: (story, { messages }, { node, time }) =>
          update(story, messages[0]!.body.id, node, { received: time }),
        "basic.ack": (story, { job }, { peer, time }) => update(story, job, peer, { acked: time }),
      },
      drop: {
        "basic.ack": (story, { job }, { node, time }) =>
          update(story, job, node, { ackLost: time }),
      },
      crash: (story, { node, time }) => update(story, story.job, node, { crashed: time }),
      log: { done: (story, { job }, { node, time }) => update(story, job, node, { done: time }) },
    },
    read: () => [],
    figure: ({ job, rounds }, world): Illustration<Deliveries> => ({
      type: "illustration",
      name: "message-queue/timeline",
      title,
      facts: {
        broker: brokerIn(world),
        fan: jobName(job ?? "p1.1"),
        rounds,
        workers: world.nodes.filter(({ spec }) => spec.kind === WORKER).map(({ spec }) => spec.id),
        span,
      },
    }),
  });

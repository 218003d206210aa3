/** Follows the run's first job through its deliveries, for the timeline and for the picture of its tickets. */
import { defineChecks, type Illustration, type Micros, type NodeId, type World } from "#sdk";
import { jobName } from "./job-name.ts";
import type { QueueMessage } from "./messages.ts";
import { brokerIn } from "./selectors.ts";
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
  /** The length of the time axis. */
  readonly span: Micros;
}

export interface Tickets {
  readonly fan: string;
  /** A worker sent a ticket at each of these times. */
  readonly tickets: readonly Micros[];
}

const MAX_ROUNDS = 5;

/** Changes a worker's latest round, if the event is about the story's job. */
function update(story: Story, job: string | null, worker: NodeId, change: Partial<Round>): Story {
  const i = story.rounds.findLastIndex((round) => round.worker === worker);
  if (job !== story.job || i < 0) return story;
  return { ...story, rounds: story.rounds.with(i, { ...story.rounds[i]!, ...change }) };
}

const storyMetric = <Facts>(
  id: string,
  draw: (story: Story, world: World) => Illustration<Facts>,
) =>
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
    figure: draw,
  });

const fanOf = ({ job }: Story): string => jobName(job ?? "p1.1");

/** Creates a timeline that covers `span` µs from the first delivery. */
export const timeline = (id: string, span: Micros) =>
  storyMetric<Deliveries>(id, (story, world) => ({
    type: "illustration",
    name: "message-queue/timeline",
    title: "Does an ack beat the timeout?",
    facts: { broker: brokerIn(world), fan: fanOf(story), rounds: story.rounds, span },
  }));

/** Lists the job's tickets, to show what the door would do under two ways of numbering them. */
export const door = storyMetric<Tickets>("door", (story) => ({
  type: "illustration",
  name: "message-queue/door",
  title: "Two ways to number a ticket",
  facts: { fan: fanOf(story), tickets: story.rounds.flatMap(({ done }) => done ?? []) },
}));

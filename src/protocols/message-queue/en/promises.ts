/** What each promise is called, and what is said when it is broken. */
import { formatSeconds, type Micros } from "../../../kernel/time.ts";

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

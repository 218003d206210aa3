/**
 * One end of a reliable FIFO connection to a peer. Like TCP, it copes with loss, duplication, and reordering by numbering
 * messages, keeping them until they're acknowledged, and delivering them in order.
 */
import type { Micros } from "#sdk";

/** A message with its sequence number on the channel, starting at 1. */
interface Numbered {
  readonly number: number;
}

export interface Channel<M extends Numbered> {
  readonly sent: number;
  /** The messages that the peer hasn't acknowledged, with their send times on the sender's monotonic clock. */
  readonly unacknowledged: readonly { readonly message: M; readonly at: Micros }[];
  /** All messages up to this number have been delivered. */
  readonly received: number;
  /** The messages that have arrived but haven't been delivered. */
  readonly waiting: readonly M[];
  /** The numbers of messages that were delivered out of order, which happens only without FIFO. */
  readonly ahead: readonly number[];
}

export const UNUSED: Channel<never> = {
  sent: 0,
  unacknowledged: [],
  received: 0,
  waiting: [],
  ahead: [],
};

export const afterSending = <M extends Numbered>(
  channel: Channel<M>,
  message: M,
  at: Micros,
): Channel<M> => ({
  ...channel,
  sent: message.number,
  unacknowledged: [...channel.unacknowledged, { message, at }],
});

export const isDuplicate = (
  { received, waiting, ahead }: Channel<Numbered>,
  { number }: Numbered,
) =>
  number <= received ||
  ahead.includes(number) ||
  waiting.some((numbered) => numbered.number === number);

export const isNext = ({ received }: Channel<Numbered>, { number }: Numbered): boolean =>
  number === received + 1;

export function afterDelivering<M extends Numbered>(channel: Channel<M>, message: M): Channel<M> {
  const ahead = [...channel.ahead, message.number];
  let { received } = channel;
  while (ahead.includes(received + 1)) received++;
  return {
    ...channel,
    received,
    waiting: channel.waiting.filter((held) => held !== message),
    ahead: ahead.filter((number) => number > received),
  };
}

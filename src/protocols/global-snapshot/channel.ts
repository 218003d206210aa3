/**
 * One end of two channels, to a peer and from it, as TCP makes them of a network that loses, doubles and reorders: messages are numbered,
 * kept until they are acknowledged, and handed over in the order of their numbers.
 */
import type { Micros } from "#sdk";

/** Its place among all that its sender has sent on this channel, from 1. */
interface Numbered {
  readonly number: number;
}

export interface Channel<M extends Numbered> {
  readonly sent: number;
  /** What the peer has not acknowledged, and when it was sent, by the sender's monotonic clock. */
  readonly unacknowledged: readonly { readonly message: M; readonly at: Micros }[];
  /** All messages up to this number have been handed over. */
  readonly received: number;
  /** Received, and not yet handed over. */
  readonly waiting: readonly M[];
  /** Numbers beyond a gap that were handed over all the same. */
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

export const isCopy = ({ received, waiting, ahead }: Channel<Numbered>, { number }: Numbered) =>
  number <= received ||
  ahead.includes(number) ||
  waiting.some((numbered) => numbered.number === number);

export const isNext = ({ received }: Channel<Numbered>, { number }: Numbered): boolean =>
  number === received + 1;

export function afterHandingOver<M extends Numbered>(channel: Channel<M>, message: M): Channel<M> {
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

/** What each promise is called, and what is said when it is broken. */
import { formatSpan, type Micros } from "../../../kernel/time.ts";
import { named } from "../names.ts";

export const invariantInfo = {
  fencing: {
    id: "fencing",
    title: "No write from an older holder",
    eli5: "Once somebody with a greater number has come, no smaller number writes any more.",
    source: "Kleppmann 2016; Burrows 2006 §2.4",
  },
  noLostUpdate: {
    id: "lost-update",
    title: "No lost update",
    eli5: "Each lamb is counted: each writer has seen the number that stands there.",
    source: "Berenson et al. 1995, P4",
  },
  oneLease: {
    id: "one-lease",
    title: "One lease at a time, by the service’s clock",
    eli5: "She lends the turn to nobody while somebody else’s sand is still running in her own hourglass.",
    source: "Gray & Cheriton 1989 §2",
  },
  tokensGrow: {
    id: "tokens",
    title: "Tokens only grow",
    eli5: "No number is given twice, and each is greater than the one before.",
    source: "Kleppmann 2016",
  },
  boundedWait: {
    id: "bounded-wait",
    title: "A holder keeps others out for a lease at most",
    eli5: "A shepherd who falls ill with the turn in hand keeps the others waiting for one hourglass, not for ever.",
    source: "Gray & Cheriton 1989 §2",
  },
};

export const verdicts = {
  staleToken: (client: string, token: number, newest: { client: string; token: number }) => ({
    eli5: `${named(client)}’s number was ${token}, and ${named(newest.client)} had been here with ${newest.token}. It was written all the same.`,
    expert: `The storage took a write of ${named(client)} with token ${token} after a request of ${named(newest.client)} with token ${newest.token}.`,
  }),
  lostUpdate: (
    last: { client: string } | null,
    client: string,
    value: number,
    before: number,
    token: number,
  ) => ({
    eli5:
      last === null
        ? `${named(client)} wrote ${value} where ${before} stood.`
        : `${named(client)} had seen ${value - 1}, and wrote ${value}. But ${before} stood there by then: what ${named(last.client)} had added is lost.`,
    expert: `${named(client)} (token ${token}) wrote ${value}, computed from ${value - 1}, over ${before}: an update was lost.`,
  }),
  twoLeases: (one: string, other: string, token: number, left: Micros, oldToken: number) => ({
    eli5: `${one}’s sand had not run out, and yet ${other} got a turn.`,
    expert: `The service granted token ${token} to ${other}, ${formatSpan(left)} before ${one}’s lease (token ${oldToken}) ends by its own clock.`,
  }),
  tokenWentBack: (
    lease: { client: string; token: number },
    last: { client: string; token: number },
  ) => ({
    eli5: `${named(lease.client)} got number ${lease.token}, and ${named(last.client)} had got ${last.token} before.`,
    expert: `The service granted token ${lease.token} to ${named(lease.client)} after token ${last.token} to ${named(last.client)}: the storage cannot tell who is newer.`,
  }),
  endlessWait: (
    client: string,
    lease: { client: string; token: number; term: number },
    waited: Micros,
  ) => ({
    eli5: `${named(client)} waits and waits: ${named(lease.client)} has had the turn for longer than an hourglass, and nobody takes it back.`,
    expert: `The service has been up for ${formatSpan(waited)} with ${named(lease.client)}’s lease (token ${lease.token}) of ${formatSpan(lease.term)}, which has not ended; ${named(client)} waits.`,
  }),
};

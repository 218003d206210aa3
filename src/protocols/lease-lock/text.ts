/** The text that this protocol shows to learners. */
import { formatSpan, type LogEvents, type Micros, type NodeId } from "#sdk";
import { named } from "./names.ts";
import type { Lease } from "./service-state.ts";

// Each note as a sentence: to a child (Grandmother lends the turn with an hourglass and a numbered ribbon, an owl keeps the number of lambs on the barn door, swallows carry the messages), and to an expert with the source.

/** A lease that ends: whose it was, by its token. */
type Ended = Pick<Lease, "client" | "token">;

/** What the storage tells of a request that it has served. `newest`: the greatest token before, `before`: what stood there. */
export interface Served {
  readonly client: NodeId;
  readonly op: number;
  readonly token: number;
  readonly newest: number;
  readonly before: number;
  /** What a write brings; none in a read. */
  readonly value?: number;
}

/** How a client's turn stands. `left`: of its lease by its own clock, null without an end. */
export interface Turn {
  readonly op: number;
  readonly token: number | null;
  readonly read: number | null;
  readonly left: Micros | null;
}

export const logEvents = {
  // ── The lock service ────────────────────────────────────────────────────────────────────────────────────────
  granted: (_, { endless, client, token, term }: Lease & { readonly endless: boolean }) => ({
    eli5: endless
      ? `Grandmother lends ${named(client)} the turn and ties on ribbon number ${token}. She has put her hourglass away.`
      : `Grandmother lends ${named(client)} the turn, ties on ribbon number ${token} and turns her hourglass over.`,
    expert: endless
      ? `The lock is lent to ${named(client)} with token ${token}, and the lease has no end.`
      : `The lock is lent to ${named(client)} with token ${token} for ${formatSpan(term)} of the service’s clock.`,
    source: "Gray & Cheriton 1989 §2",
  }),
  released: (_, { client, token }: Ended) => ({
    eli5: `${named(client)} has given the turn back before the sand ran out.`,
    expert: `${named(client)} releases the lock (token ${token}) before its lease is over.`,
    source: "Kleppmann 2016",
  }),
  expired: (_, { client, token }: Ended) => ({
    eli5: `The sand has run out, and ${named(client)} has not come back. The turn is free again.`,
    expert: `${named(client)}’s lease (token ${token}) has ended by the service’s clock; whether the holder knows, the service cannot tell.`,
    source: "Gray & Cheriton 1989 §2",
    weight: "turn",
  }),
  started: (
    _,
    { holder, lastToken }: { readonly lastToken: number; readonly holder: NodeId | null },
  ) => ({
    eli5:
      holder === null
        ? `Grandmother opens her book: the last number was ${lastToken}, and nobody has the turn.`
        : `Grandmother opens her book: the last number was ${lastToken}, and ${named(holder)} has the turn.`,
    expert:
      holder === null
        ? `The lock service starts from its disk: last token ${lastToken}, no lease.`
        : `The lock service starts from its disk: last token ${lastToken}, lent to ${named(holder)}.`,
    source: "Burrows 2006 §2.9",
  }),

  // ── The storage ─────────────────────────────────────────────────────────────────────────────────────────────
  read: (_, { client, token, before, newest }: Served) => ({
    eli5: `${named(client)} with ribbon ${token} asks the owl for the number on the door: ${before}.`,
    expert:
      token > newest
        ? `${named(client)} reads ${before} with token ${token}, the greatest that the storage has seen.`
        : `${named(client)} reads ${before} with token ${token}.`,
    source: "Kleppmann 2016",
    weight: "detail",
  }),
  wrote: (_, { token, newest, value, client, before }: Served) => ({
    eli5:
      token < newest
        ? `The owl writes ${value} for ${named(client)}, whose ribbon says ${token}. There had been a ${newest} already!`
        : `The owl wipes off ${before} and writes ${value}, for ${named(client)} with ribbon ${token}.`,
    expert:
      token < newest
        ? `A write with token ${token} is taken although ${newest} has been seen: ${value} over ${before}.`
        : `${named(client)}’s write with token ${token} is taken: ${value} over ${before}.`,
    source: "Kleppmann 2016",
  }),
  refused: (_, { token, newest, client }: Served) => ({
    eli5: `“Number ${token}? I have seen ${newest}.” The owl shakes its head at ${named(client)}.`,
    expert: `A request of ${named(client)} with token ${token} is refused: the storage has seen ${newest}.`,
    source: "Kleppmann 2016",
    weight: "turn",
  }),
  copy: (_, { client, op }: Served) => ({
    eli5: `“That one I have written already, ${named(client)}.” The owl changes nothing.`,
    expert: `A copy of ${named(client)}’s write of turn ${op}: it was taken before, and is not taken again.`,
    source: "Birrell & Nelson 1984 §3",
    weight: "detail",
  }),

  // ── Clients of the lock ─────────────────────────────────────────────────────────────────────────────────────
  holds: (c, { left, token }: Turn) => ({
    eli5:
      left === null
        ? `${named(c)} has the turn, with ribbon number ${token}.`
        : `${named(c)} has the turn, with ribbon number ${token}, and turns a little hourglass over: ${formatSpan(left)} of sand.`,
    expert:
      left === null
        ? `${named(c)} holds the lock with token ${token}, without an end.`
        : `${named(c)} holds the lock with token ${token}; by its own clock, counted from when it asked, ${formatSpan(left)} are left.`,
    source: "Gray & Cheriton 1989 §3.1",
  }),
  checked: (c, { left, read }: Turn) => ({
    eli5:
      left === null
        ? `${named(c)} has counted and writes a slip: ${read! + 1}.`
        : `${named(c)} has counted, looks at the little hourglass (${formatSpan(left)} of sand left) and writes a slip: ${read! + 1}.`,
    expert:
      left === null
        ? `${named(c)} is about to write ${read! + 1}.`
        : `${named(c)} looks at its clock a last time: ${formatSpan(left)} left, so it is going to write ${read! + 1}. From here on it does not look again.`,
    source: "Kleppmann 2016",
  }),
  done: (c, { token }: Turn) => ({
    eli5: `“Written!” ${named(c)} gives the turn back to Grandmother.`,
    expert: `${named(c)}’s write is acknowledged; it releases the lock (token ${token}).`,
    source: "Kleppmann 2016",
    weight: "detail",
  }),
  "lease-over": (c, { token }: Turn) => ({
    eli5: `${named(c)}’s sand has run out before the slip was written. Better to throw it away.`,
    expert: `${named(c)} sees by its own clock that its lease (token ${token}) is over, and gives the turn up before it has written.`,
    source: "Gray & Cheriton 1989 §3.1",
  }),
  unanswered: (c) => ({
    eli5: `${named(c)}’s sand has run out, and no answer has come. Is it written on the door? Nobody here can tell.`,
    expert: `${named(c)}’s lease is over before its write was answered: the outcome is unknown, and it sends no more copies.`,
    source: "Spector 1982",
  }),
  fenced: (c, { newest, token }: { readonly token: number | null; readonly newest: number }) => ({
    eli5: `The owl has sent ${named(c)} away: somebody with ribbon ${newest} was there before.`,
    expert: `${named(c)} learns that its token ${token} is old (${newest} has been seen): its turn has failed, and nothing was overwritten.`,
    source: "Kleppmann 2016",
    weight: "turn",
  }),
  "granted-too-late": (c, { token }: { readonly token: number }) => ({
    eli5: `Ribbon ${token} reaches ${named(c)} when the sand must have run out already. ${named(c)} asks again.`,
    expert: `A grant with token ${token} reaches ${named(c)} when it is over, counted from when ${named(c)} asked: not believed.`,
    source: "Gray & Cheriton 1989 §3.1",
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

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

// What the meters point out on the stage.

export const annotations = {
  outlived: (lease: { client: string; token: number }, old: string) => ({
    word: `lock is ${lease.client}’s`,
    eli5: `${named(old)} still believes to have the turn. It has been given to ${named(lease.client)}.`,
    expert: `${named(old)} still believes that it holds the lock. But the service has lent it to ${named(lease.client)} with token ${lease.token}.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  "last token": "The fencing token of the latest grant. The next one is greater.",
  "lent to": "Who has the lock by the service’s books. What its clients believe is another matter.",
  lease: "For how long the lock is lent, by the service’s clock.",
  waiting: "Who is next, the first first. In memory only: those who wait ask again.",
  count: "What is stored.",
  "greatest token": "The fence: a request with a smaller token is refused.",
  turn: "The number of its last turn. It is kept, so that no number is used twice.",
  token: "The number that goes with all that it asks of the storage.",
  "believes until": "When its lease is over, by its own clock.",
  "has read": "The count that it is going to add one to.",
};

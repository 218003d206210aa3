/**
 * Epidemic algorithms for replicated database maintenance (Demers et al. 1987): an update spreads as a rumour does, and nobody
 * needs to know who has it.
 *
 * Everybody keeps a copy of one item; an update is a value with a timestamp, and the newer one counts. With respect to the newest
 * update a member is susceptible (has not heard it), infective (tells it) or removed (knows it and tells it no more). In each round
 * an infective member tells some others, drawn at random (push), or everybody asks some others (pull), or both (push–pull). What is
 * heard in one round is told from the next one on, as in the paper's cycles, and a contact is in vain if the other knew before the
 * round. Interest is lost after k contacts in a row, or with
 * probability 1/k at each; contacts count only if they were in vain (feedback), or all of them do (blind). Never losing interest is
 * the simple epidemic.
 *
 * A rumour may die out before everybody has heard it. Therefore every so many rounds each member compares what it knows with one
 * other (anti-entropy, push–pull); what is found missing is a hot rumour again (§1.5). What a member has taken in is on its disk.
 *
 * Left out: databases of many items with their checksums and recent update lists, death certificates, connection limits and
 * hunting, spatial distributions.
 */
import { listProtocol, type Received, type StepInput } from "#sdk";
import {
  isNewer,
  isSame,
  type Ask,
  type Compare,
  type EpidemicMessage,
  type Known,
  type Learned,
  type Rumor,
  type Update,
} from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as state from "./state.ts";
import { maySpread, untilNextRound, type EpidemicContext } from "./state.ts";

const builder = listProtocol<EpidemicContext, typeof logEvents, EpidemicMessage>()({
  guards: {
    "the disk knows news": ({ news }) => news !== null,
    "it is news": (member, { news }: EpidemicMessage) => isNewer(news, member.news),
    "the sender wants to know": state.wantsFeedback,
    "the other lacks it": (member, { news }: Compare) => isNewer(member.news, news),
    "told and the asker lacks it": (member, { news, monotonic }: Received<Ask>) =>
      maySpread(member, monotonic) && isNewer(member.news, news),
    "told and nothing counted yet": (member, { monotonic }: StepInput) =>
      member.asked === "nobody" && maySpread(member, monotonic),
    "k in vain": (member, { news, random }: Received<Known>) =>
      isSame(news, member.news) && state.losesInterest(member, 1, random),
    "about this news": (member, { news }: Known | Learned) => isSame(news, member.news),
    "its last turn": (member, { monotonic, random }: StepInput) =>
      maySpread(member, monotonic) &&
      state.losesInterest(member, state.contactsAtTurn(member), random),
  },
  delays: {
    round: untilNextRound,
    idle: state.untilIdleTurn,
    news: ({ id, config: { first, start, own } }, _, { monotonic }) =>
      id === first && monotonic < start ? start - monotonic : own,
  },
});
const { assign, log, reply, restart, restartTimer } = builder;

const takeTurn = (infective: boolean) =>
  builder.sendEach((member, heard: StepInput) => state.turnOf(member, infective, heard));

const persist = builder.persist(({ news, rules }) =>
  rules[state.STABLE_STORAGE] === false ? null : { news },
);

const acceptNews = (as: "heard" | "caught-up") => [
  assign((member, { news, monotonic }: Received<Rumor | Update>) =>
    state.infect(member, news, monotonic),
  ),
  persist,
  log(as, (_, { from, news: { number, origin } }: Received<Rumor | Update>) => ({
    from,
    number,
    origin,
  })),
];

const answer = (type: "Rumour" | "Update") => reply(({ news }) => ({ type, news: news! }));

const logLost = log("lost-interest", ({ news, parameters }) => ({
  number: news!.number,
  k: parameters["k"]!,
  how: parameters["losing"]!,
}));

const idle = { after: { idle: { actions: [takeTurn(false), restart("idle")] } } };

/** A member. `config` of its node is `EpidemicConfig`; its peers are all others of its kind. */
export const epidemicNode = builder.machine({
  id: "epidemic",
  context: ({ input }) => state.initialContext(input),
  on: {
    settings: {
      actions: [
        ...builder.applySettings(),
        restart("round"),
        // A member that has slept through rounds may have to ask in them now.
        restartTimer((member, heard: StepInput) => ({
          label: "idle",
          delay: untilNextRound(member, heard.random, heard),
        })),
      ],
    },
    Rumour: [
      {
        guard: "it is news",
        target: ".infective",
        actions: [
          ...acceptNews("heard"),
          reply((member, { news }: Rumor) =>
            state.wantsFeedback(member) ? { type: "Learned", news } : null,
          ),
        ],
      },
      {
        guard: "the sender wants to know",
        actions: reply((member, { news, monotonic }) => {
          const heardInThisRound = isSame(news, member.news) && !maySpread(member, monotonic);
          return { type: heardInThisRound ? "Learned" : "Known", news };
        }),
      },
    ],
    Update: { guard: "it is news", target: ".infective", actions: acceptNews("caught-up") },
    Compare: [
      { guard: "it is news", target: ".infective", actions: acceptNews("caught-up") },
      { guard: "the other lacks it", actions: answer("Update") },
    ],
  },
  after: {
    news: {
      target: ".infective",
      actions: [
        assign((member, { now, monotonic }) =>
          state.infect(member, state.ownNews(member, now), monotonic),
        ),
        persist,
        log("news", ({ news }) => ({ number: news!.number })),
        restartTimer(({ config }) => ({ label: "news", delay: config.own })),
      ],
    },
  },
  initial: "waking",
  states: {
    waking: {
      always: [
        {
          guard: "the disk knows news",
          target: "removed",
          actions: log("woke-knowing", ({ news }) => ({ number: news!.number })),
        },
        { target: "susceptible" },
      ],
    },
    susceptible: idle,
    infective: {
      on: {
        Known: [
          { guard: "k in vain", target: "removed", actions: logLost },
          { guard: "about this news", actions: assign(({ vain }) => ({ vain: vain + 1 })) },
        ],
        Learned: { guard: "about this news", actions: assign(() => ({ taught: true })) },
        Ask: [
          {
            guard: "told and the asker lacks it",
            actions: [answer("Rumour"), assign(() => ({ asked: "lacking" }))],
          },
          {
            guard: "told and nothing counted yet",
            actions: assign(() => ({ asked: "knowing" })),
          },
        ],
      },
      after: {
        round: [
          { guard: "its last turn", target: "removed", actions: [takeTurn(true), logLost] },
          { actions: [takeTurn(true), assign(state.countTurn), restart("round")] },
        ],
      },
    },
    removed: idle,
  },
});

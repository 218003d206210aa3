/**
 * Epidemic algorithms for replicated database maintenance (Demers et al. 1987). An update spreads like a rumor, and no
 * node has to track who has it.
 *
 * Every member keeps a copy of one item, and the update with the later timestamp wins. A member is susceptible (it has
 * no update), infective (it's spreading its update), or removed (it has stopped). In each round, infective members send
 * to random peers (push), every member asks random peers (pull), or both (push-pull). As in the paper's cycles, a member
 * starts spreading an update in the round after it arrives.
 *
 * A member stops after k contacts (counter), or with probability 1/k at each one (coin). With feedback, a contact counts
 * only if the peer had the update before that round. Without feedback (blind), every contact counts.
 *
 * A rumor can die out before it reaches everyone, so each member periodically compares its copy with a random peer's
 * (anti-entropy). An update that's found this way becomes a rumor again (§1.5).
 *
 * Left out: multiple items, checksums, recent update lists, death certificates, connection limits, hunting, and spatial
 * distributions.
 */
import {
  drawAgain,
  protocol,
  ruleOn,
  type ProtocolNode,
  type Received,
  type StepInput,
} from "#sdk";
import {
  isNewer,
  isSame,
  RUMOR,
  type Ask,
  type Compare,
  type EpidemicMessage,
  type Known,
  type Learned,
  type News,
  type Rumor,
  type Update,
} from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as state from "./state.ts";
import { canSpread, roundAt, untilNextRound, type EpidemicContext } from "./state.ts";

const { machine, action, applySettings } = protocol<
  EpidemicMessage,
  typeof logEvents,
  EpidemicContext
>()({
  initialContext: state.initialContext,
  durable: ["news"],
  guards: {
    "has an update on disk": ({ news }) => news !== null,
    "newer update": (member, { news }: EpidemicMessage) => isNewer(news, member.news),
    "feedback is on": state.wantsFeedback,
    "sender is behind": (member, { news }: Compare) => isNewer(member.news, news),
    "spreading, sender is behind": (member, { news, monotonic }: Received<Ask>) =>
      canSpread(member, monotonic) && isNewer(member.news, news),
    "spreading, first to ask": (member, { monotonic }: StepInput) =>
      member.asked === "nobody" && canSpread(member, monotonic),
    "enough wasted contacts": (member, { news, random }: Received<Known>) =>
      isSame(news, member.news) && state.shouldStop(member, 1, random),
    "same update": (member, { news }: Known | Learned) => isSame(news, member.news),
    "last round": (member, { monotonic, random }: StepInput) =>
      canSpread(member, monotonic) &&
      state.shouldStop(member, state.contactsAtTurn(member), random),
  },
  delays: {
    round: untilNextRound,
    idle: state.untilIdleTurn,
    news: ({ id, config: { first, start, updatePeriod } }, _, { monotonic }) =>
      id === first && monotonic < start ? start - monotonic : updatePeriod,
  },
});

type Member = ProtocolNode<
  EpidemicMessage,
  typeof logEvents,
  EpidemicContext,
  "round" | "idle" | "news"
>;

/** Sends this round's messages: a rumor or a question to each chosen peer, and a comparison if one is due. */
function takeTurn(node: Member, infective: boolean): void {
  const { context, random } = node;
  const { config, peers, news } = context;
  const mode = state.modeIn(context);
  const pushes = infective && mode !== "pull";
  if (pushes || mode !== "push") {
    const message: EpidemicMessage = pushes ? { type: RUMOR, news: news! } : { type: "Ask", news };
    const isBoosted = roundAt(config, node.monotonic - config.start) === state.boostIn(context);
    const fanOut = state.fanOutIn(context) * (isBoosted ? 3 : 1);
    for (const peer of peers.drawSome(random, fanOut)) node.send(peer, message);
  }
  const isDue = roundAt(config, node.monotonic) % config.antiEntropyPeriod === 0;
  if (isDue && ruleOn(context, state.ANTI_ENTROPY))
    node.send(peers.draw(drawAgain(random, 101)), { type: "Compare", news });
}

/** Replaces the member's update, and resets the counts that decide when it stops spreading it. */
function store(node: Member, news: News): void {
  const since = roundAt(node.context.config, node.monotonic);
  node.assign(
    { news, since, contacts: 0, informedPeer: false, asked: "nobody" },
    { persist: ruleOn(node.context, state.STABLE_STORAGE) },
  );
}

const makeUpdate = action((node) => {
  const news = state.ownNews(node.context, node.now);
  store(node, news);
  node.log("news", { number: news.number });
  node.restartTimer("news", node.context.config.updatePeriod);
});

const acceptRumor = action((node, { from, news }: Received<Rumor>) => {
  store(node, news);
  node.log("heard", { from, number: news.number, origin: news.origin });
  if (state.wantsFeedback(node.context)) node.reply({ type: "Learned", news });
});

const catchUp = action((node, { from, news }: Received<Update | Compare>) => {
  store(node, news!);
  node.log("caught-up", { from, number: news!.number, origin: news!.origin });
});

/** Answers a redundant rumor. The contact wasn't wasted if the update first arrived in this same round. */
const sendFeedback = action((node, { news }: Rumor) => {
  const isFresh = isSame(news, node.context.news) && !canSpread(node.context, node.monotonic);
  node.reply({ type: isFresh ? "Learned" : "Known", news });
});

const sendUpdate = action((node) => node.reply({ type: "Update", news: node.context.news! }));

const answerAsk = action((node) => {
  node.reply({ type: RUMOR, news: node.context.news! });
  node.assign({ asked: "lacking" });
});

const countWastedAsk = action((node) => node.assign({ asked: "knowing" }));
const countWastedPush = action((node) => node.assign({ contacts: node.context.contacts + 1 }));
const countUsefulPush = action((node) => node.assign({ informedPeer: true }));

const spread = action((node) => {
  takeTurn(node, true);
  node.assign(state.countTurn(node.context));
  node.restartTimer("round");
});
const spreadOnceMore = action((node) => takeTurn(node, true));

const takeIdleTurn = action((node) => {
  takeTurn(node, false);
  node.restartTimer("idle");
});

/** Moves the next turn to the next round, because an idle member may have to start pulling under the new settings. */
const rescheduleTurn = action((node) => {
  node.restartTimer("round");
  node.restartTimer("idle", untilNextRound(node.context, node.random, node));
});

const logStop = action((node) => {
  const { news, parameters } = node.context;
  node.log("lost-interest", {
    number: news!.number,
    k: parameters["k"]!,
    how: parameters["losing"]!,
  });
});
const logRestart = action((node) =>
  node.log("woke-knowing", { number: node.context.news!.number }),
);

const idle = { after: { idle: { actions: takeIdleTurn } } };

/** A member. Its node's `config` is an `EpidemicConfig`, and its peers are all the other nodes of its kind. */
export const epidemicNode = machine({
  id: "epidemic",
  on: {
    settings: { actions: [...applySettings(), rescheduleTurn] },
    [RUMOR]: [
      { guard: "newer update", target: ".infective", actions: acceptRumor },
      { guard: "feedback is on", actions: sendFeedback },
    ],
    Update: { guard: "newer update", target: ".infective", actions: catchUp },
    Compare: [
      { guard: "newer update", target: ".infective", actions: catchUp },
      { guard: "sender is behind", actions: sendUpdate },
    ],
  },
  after: { news: { target: ".infective", actions: makeUpdate } },
  initial: "waking",
  states: {
    waking: {
      always: [
        { guard: "has an update on disk", target: "removed", actions: logRestart },
        { target: "susceptible" },
      ],
    },
    susceptible: idle,
    infective: {
      on: {
        Known: [
          { guard: "enough wasted contacts", target: "removed", actions: logStop },
          { guard: "same update", actions: countWastedPush },
        ],
        Learned: { guard: "same update", actions: countUsefulPush },
        Ask: [
          { guard: "spreading, sender is behind", actions: answerAsk },
          { guard: "spreading, first to ask", actions: countWastedAsk },
        ],
      },
      after: {
        round: [
          { guard: "last round", target: "removed", actions: [spreadOnceMore, logStop] },
          { actions: spread },
        ],
      },
    },
    removed: idle,
  },
});

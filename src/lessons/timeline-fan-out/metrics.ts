/** Counts the copies of posts, and measures how long Ben's posts take to reach Mia. */
import {
  defineChecks,
  durationValue,
  faultAtStart,
  formulaNote,
  metricValue,
  numeral,
  SECOND,
  withFirstFault,
  type EventId,
  type Micros,
} from "#sdk";
import { isPushed, type Cache, type LOGS, type Post, type Queue } from "../../sandbox/index.ts";
import { ACCOUNTS, feedOf } from "./design.ts";
import { verdicts } from "./text.ts";

const { defineMetric } = defineChecks<typeof LOGS>();

type Group = "nova" | "others";
type Tally = Readonly<Record<"posts" | "measured" | "computed", number>>;
type Copies = Readonly<Record<Group, Tally>> & { readonly fault: string | null };

const ZERO: Tally = { posts: 0, measured: 0, computed: 0 };
const groupOf = (author: number): Group => (author === ACCOUNTS.nova ? "nova" : "others");
const postsIn = (data: Readonly<Record<string, unknown>> | undefined) =>
  (data?.["posts"] ?? []) as readonly Post[];

const copies = defineMetric<Copies>({
  id: "copies",
  start: (world) => ({ nova: ZERO, others: ZERO, fault: faultAtStart(world) }),
  on: {
    return(state, { data: { operation, data } }, world) {
      const [post] = postsIn(data);
      if (operation.f === "read" || !post) return state;
      const feed = feedOf(world.settings);
      const group = groupOf(post.author);
      const expected = isPushed(feed, post.author)
        ? group === "nova"
          ? feed.fans
          : feed.followers
        : 0;
      const { posts, measured, computed } = state[group];
      return { ...state, [group]: { posts: posts + 1, measured, computed: computed + expected } };
    },
    intervention(state, { data: { what } }) {
      const isRecount = what.type === "set" && ["fans", "followers"].includes(what.parameter);
      const isCopying = [state.nova, state.others].some((one) => one.measured !== one.computed);
      return isRecount && isCopying
        ? { ...state, fault: state.fault ?? verdicts.recounted }
        : state;
    },
    log: {
      "timelines-written"(state, { author, count }) {
        const tally = state[groupOf(author)];
        return { ...state, [groupOf(author)]: { ...tally, measured: tally.measured + count } };
      },
    },
  },
  step: withFirstFault,
  read: ({ nova, others }) => [
    metricValue("nova-copies", "Timelines written for Nova", nova.measured),
    metricValue("other-copies", "Timelines written for everyone else", others.measured),
  ],
  figure(state) {
    const row = (label: string, { posts, measured, computed }: Tally) => ({
      label,
      cells: [numeral(posts), numeral(measured), state.fault ? "–" : numeral(computed)].map(
        (text) => ({ text }),
      ),
    });
    return {
      type: "table",
      title: "Timelines written",
      columns: ["posts", "measured", "computed"],
      rows: [row("Nova", state.nova), row("Others", state.others)],
      ...(state.fault !== null && { note: formulaNote(state.fault) }),
    };
  },
});

/** A post is late if Mia still can't see it after this long. */
const LATE: Micros = 2 * SECOND;

/** Follows one of Ben's posts at a time. `missed` is Mia's latest refresh that lacked it when it was late. */
interface Delay {
  readonly unseen: { readonly post: Post; readonly since: Micros } | null;
  readonly took: Micros | null;
  readonly missed: EventId;
}

const delay = defineMetric<Delay>({
  id: "delay",
  start: () => ({ unseen: null, took: null, missed: 0 }),
  on: {
    return(state, { node, id, time, data: { operation, outcome, data, began } }) {
      const { unseen } = state;
      const posts = postsIn(data);
      if (outcome !== "ok") return state;
      if (node === "ben" && operation.f !== "read")
        return { ...state, unseen: unseen ?? { post: posts[0]!, since: began } };
      if (node !== "mia" || operation.f !== "read" || !unseen) return state;
      // A later post by Ben also ends the wait, because this one may have been lost or pushed out of the feed.
      const isSeen = posts.some(
        ({ author, at }) => author === ACCOUNTS.ben && at >= unseen.post.at,
      );
      if (isSeen) return { ...state, unseen: null, took: time - unseen.since };
      return time - unseen.since > LATE ? { ...state, missed: id } : state;
    },
  },
  annotate: ({ missed }, before) =>
    missed === before.missed
      ? null
      : { node: "mia", word: "stale", cause: missed, ...verdicts.late },
  read({ unseen, took }, world) {
    const timelines = world.node("home.1").disk["data"] as Cache["data"] | undefined;
    const queue = world.node("jobs").disk["data"] as Queue["data"] | undefined;
    return [
      durationValue("ben-delay", "Delay of Ben’s post", unseen ? world.time - unseen.since : took, {
        kind: "current",
        tone: (ms) => (ms > LATE / 1_000 ? "bad" : unseen ? "plain" : "good"),
      }),
      metricValue("stored", "Copies stored", timelines?.writes ?? 0, { kind: "current" }),
      metricValue("backlog", "Posts in the queue", queue?.size ?? 0, { kind: "current" }),
    ];
  },
  figure({ unseen, took }) {
    const text = unseen || took === null ? "…" : `${(took / SECOND).toFixed(1)} s`;
    return {
      type: "table",
      title: "How long does Ben’s news take?",
      columns: ["time"],
      rows: [{ label: "Until Mia sees it", cells: [{ text }] }],
    };
  },
});

export const metrics = [copies, delay];

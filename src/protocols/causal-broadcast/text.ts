/** The text that this protocol shows to learners. */
import {
  plural,
  workloadParameter,
  integerRange,
  type LogEvents,
  type NodeId,
  type Parameter,
  type Rule,
} from "#sdk";
import { formatStamp, type Post, type PostId } from "./post.ts";
import { HOLD_BACK_QUEUE } from "./rules.ts";

// What members tell of themselves: to a child, friends who send each other postcards and pin them to their walls.

/** A message as notes tell of it. */
export type PostData = Omit<Post, "type" | "asks">;

const source = "Birman, Schiper and Stephenson 1991";

export const logEvents = {
  posted: (node, { text, vector }: PostData) => ({
    label: `sends “${text}”`,
    eli5: `${node} writes “${text}” to all the others.`,
    expert: `${node} broadcasts “${text}” with the stamp ${formatStamp(vector)}.`,
    source,
  }),
  held: (node, { text, vector, missing }: PostData & { readonly missing: readonly PostId[] }) => ({
    label: `holds “${text}” back`,
    mark: "held back",
    eli5: `${node} puts “${text}” in the drawer. An earlier card has not come yet.`,
    expert: `${node} holds “${text}” ${formatStamp(vector)} back. It has not delivered ${missing.map(({ sender, number }) => `message ${number} of ${sender}`).join(" and ")}.`,
    source,
    weight: "turn",
  }),
  delivered: (node, { text, sender, vector }: PostData) => ({
    label: `delivers “${text}”`,
    mark: text,
    eli5: `${node} pins ${sender}’s “${text}” to the wall.`,
    expert: `${node} delivers “${text}” ${formatStamp(vector)} from ${sender}.`,
    source,
  }),
  repaired: (node, { to, count }: { readonly to: NodeId; readonly count: number }) => ({
    label: "sends again",
    eli5: `${node} copies ${plural(count, "a card", "{n} cards")} that ${to} has not got.`,
    expert: `${node} sends ${plural(count, "{n} message", "{n} messages")} that ${to} has not delivered.`,
    source,
  }),
} satisfies LogEvents;

// What the promise is called, and what is said when it is broken.

export const invariantInfo = {
  id: "causal-delivery",
  title: "Causal delivery: each message once, after its causes",
  eli5: "Nobody sees an answer before its question.",
  source: "Birman, Schiper and Stephenson 1991",
};

export const verdicts = {
  tooEarly: (node: NodeId, post: PostData, missing: PostData) => ({
    eli5: `${node} sees “${post.text}” before “${missing.text}”, which ${post.sender} knew when writing it.`,
    expert: `${node} delivers ${post.sender}’s “${post.text}” before ${missing.sender}’s “${missing.text}”, which happened before it.`,
  }),
  twice: (node: NodeId, { sender, number }: PostData) => ({
    eli5: `${node} pins up ${sender}’s card number ${number} for the second time.`,
    expert: `${node} delivers a message ${number} of ${sender} for the second time.`,
  }),
};

// Who is in the group, and what they say.

export const NAMES = ["ann", "bob", "cat", "dan", "eve", "fay", "gus", "hal", "ida", "jon"];

const TALK: Readonly<Record<string, string>> = {
  "When?": "At six",
  "Pizza?": "Yes!",
  "Who?": "Me",
  "Where?": "Park",
  "Bus?": "Bike",
  "Rain?": "Sun",
  "Tea?": "No",
};

export const QUESTIONS = Object.keys(TALK);

export const answerTo = (question: string): string => TALK[question]!;

/** What the inspector’s rows are for, by their names. */
export const help = {
  VT: "For each member, how many of its messages have been delivered here.",
  chat: "The last messages on its screen, the oldest first.",
  "kept for others": "Delivered messages that another member may still lack.",
  queue: "Received, but not delivered: an earlier message is missing.",
};

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: HOLD_BACK_QUEUE,
    label: "hold-back queue",
    eli5: "A card that has come too early waits in the drawer.",
    expert:
      "A message is delivered only after all that its stamp counts. Off: it is delivered the moment it is received, so an answer may show before its question.",
    source: "Birman, Schiper and Stephenson 1991",
    realWorld:
      "The Isis toolkit kept it in its CBCAST (1991). Libraries for shared documents keep it today: Loro reports changes as pending until the ones that they depend on have come.",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "members",
    label: "Members",
    help: "How many are in the group. Each stamp has that many numbers.",
    atStart: true,
    values: [
      { value: "3", label: "3" },
      { value: "5", label: "5" },
      { value: "10", label: "10", costly: true },
    ],
    range: integerRange(3, NAMES.length),
  },
  {
    id: "answers",
    label: "Who answers",
    help: "Who answers a question.",
    values: [
      { value: "anybody", label: "Anyone", help: "Each reader that has not seen an answer yet." },
      { value: "friend", label: "One friend", help: "Only the next member after the asker." },
      { value: "nobody", label: "No one" },
    ],
  },
  {
    id: "thinking",
    label: "Think time",
    help: "How long it takes from reading a question to answering it.",
    values: [
      { value: "100", label: "100 ms" },
      { value: "0", label: "None" },
    ],
    range: integerRange(0, 2_000, "ms"),
  },
  {
    ...workloadParameter,
    label: "Automatic questions",
    help: "How often members ask questions on their own. Normal is about one question per second in the whole group.",
  },
];

/** What the promise is called, and what is said when it is broken. */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { Told } from "./notes.ts";

export const card = {
  id: "causal-delivery",
  title: "Causal delivery: each message once, after its causes",
  eli5: "Nobody sees an answer before its question.",
  source: "Birman, Schiper and Stephenson 1991",
};

export const verdicts = {
  tooEarly: (node: NodeId, post: Told, missing: Told) => ({
    eli5: `${node} sees “${post.text}” before “${missing.text}”, which ${post.sender} knew when writing it.`,
    expert: `${node} delivers ${post.sender}’s “${post.text}” before ${missing.sender}’s “${missing.text}”, which happened before it.`,
  }),
  twice: (node: NodeId, { sender, number }: Told) => ({
    eli5: `${node} pins up ${sender}’s card number ${number} for the second time.`,
    expert: `${node} delivers a message ${number} of ${sender} for the second time.`,
  }),
};

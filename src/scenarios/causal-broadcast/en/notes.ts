/** What members tell of themselves: to a child, friends who send each other postcards and pin them to their walls. */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { LogEvents } from "../../../protocols/notes.ts";
import { plural } from "../../../text/plural.ts";
import { formatStamp, type Post, type PostId } from "../post.ts";

/** A message as notes tell of it. */
export type Told = Omit<Post, "type" | "asks">;

const source = "Birman, Schiper and Stephenson 1991";

export const logEvents = {
  posted: (node, { text, vector }: Told) => ({
    label: `sends “${text}”`,
    eli5: `${node} writes “${text}” to all the others.`,
    expert: `${node} broadcasts “${text}” with the stamp ${formatStamp(vector)}.`,
    source,
  }),
  held: (node, { text, vector, missing }: Told & { readonly missing: readonly PostId[] }) => ({
    label: `holds “${text}” back`,
    mark: "held back",
    eli5: `${node} puts “${text}” in the drawer. An earlier card has not come yet.`,
    expert: `${node} holds “${text}” ${formatStamp(vector)} back. It has not delivered ${missing.map(({ sender, number }) => `message ${number} of ${sender}`).join(" and ")}.`,
    source,
    weight: "turn",
  }),
  delivered: (node, { text, sender, vector }: Told) => ({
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

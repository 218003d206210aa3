/** Draws a key-value store as a photo album: each value is a photo, the key x is its cover, and y is its back cover. */
import type { Message, Operation } from "../../sim/behavior.ts";
import { formatValue } from "../../sim/operation.ts";
import type { ClientReply, ClientRequest } from "../clients/client.ts";
import { clientRenderer } from "../clients/client-view.ts";
import type { Parts } from "./parts.ts";
import type { MessageView, NodeRenderer } from "./view.ts";

type Photo = NonNullable<Parts["photos"]>[number];

const SUBJECTS = new Map<string, Photo["subject"]>([
  ["Wedding", "couple"],
  ["Beach", "beach"],
  ["Puppy", "puppy"],
  ["Cake", "cake"],
]);

/** Returns the photo for a write, labeled with its value. A value without a picture of its own is a landscape. */
export function photoOf(write: { readonly value: unknown }): Photo {
  const value = formatValue(write.value);
  return { value, label: value, subject: SUBJECTS.get(value) ?? "landscape" };
}

function requestOf({ f, key, value }: Operation): string {
  if (f !== "read") return `upload ${formatValue(value)}`;
  return key === "x" ? "get cover" : "get back cover";
}

/** Returns the label of a client's request or reply in the album's words, or undefined if it has none. */
export function photoLabel(message: Message): string | undefined {
  const sent = message as ClientRequest | ClientReply;
  if (sent.type === "ClientReply")
    return sent.ok && typeof sent.value === "string" ? sent.value : undefined;
  return sent.type === "ClientRequest" ? requestOf(sent.operation) : undefined;
}

/** Creates the renderer for a standard client that says which photo it saved or sees. */
export function photoClientRenderer(message: (message: Message) => MessageView): NodeRenderer {
  return {
    ...clientRenderer(message, ({ f, key, value }) => {
      if (f !== "read") return `Saving ${formatValue(value)}…`;
      return key === "x" ? "Opening the photo…" : "Back cover?";
    }),
    request: requestOf,
    answer({ operation, outcome, value }) {
      if (outcome !== "ok") return {};
      return operation.f === "read"
        ? { text: `${operation.key === "x" ? "I see" : "Back cover:"} ${formatValue(value)}` }
        : { text: `Saved ${formatValue(operation.value)}` };
    },
  };
}

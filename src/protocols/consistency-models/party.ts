/** Shows the values of x and y as the lesson's story: a party's day, its food, and who has claimed the van. */
import {
  formatValue,
  photoOf,
  type NodeRenderer,
  type NodeView,
  type Operation,
  type StoredRow,
} from "#sdk";
import { isDay } from "./words.ts";

type Photo = NonNullable<NodeView["photos"]>[number];

const isClaim = (value: string) => value === "Yes" || value === "No";

/** Returns the picture of a stored or buffered value. Someone who hasn't claimed the van is at home. */
export function pictureOf({ key = "x", value, pending = false }: StoredRow): Photo {
  if (isClaim(value))
    return { value, label: `${key} ${value}`, subject: value === "Yes" ? "van" : "house", pending };
  if (isDay(value)) return { value, label: value, subject: "balloons", pending };
  // Any other value is a food, unless it's one of the album's photos.
  const { subject } = photoOf({ key, value });
  return { value, label: value, subject: subject === "landscape" ? "fruit" : subject, pending };
}

/** Returns what a client says while it waits. */
export function questionOf({ f, key, value }: Operation): string {
  return f === "read" ? `Checking ${key}…` : `Saving ${formatValue(value)}…`;
}

/** Returns what a client says after a successful request. */
export const answerOf: NonNullable<NodeRenderer["answer"]> = ({ operation, outcome, value }) => {
  if (outcome !== "ok") return {};
  const isRead = operation.f === "read";
  const text = formatValue(isRead ? value : operation.value);
  if (isRead && isClaim(text))
    return { text: text === "No" ? "No? I’ll drive!" : "Yes? I’ll wait." };
  if (!isRead && text === "Yes") return { text: "I want the van" };
  if (isClaim(text)) return {};
  if (!isRead) return { text: `Saved ${text}` };
  return { text: isDay(text) ? `Party on ${text}!` : `I see ${text}` };
};

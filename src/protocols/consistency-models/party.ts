/** Shows keys and values as the lesson's story: a party's day (x), its food (y), and who has claimed the van. */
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

const TOPICS = new Map([
  ["x", "day"],
  ["y", "food"],
  ["bob", "Bob"],
  ["carol", "Carol"],
]);
const topicOf = (key = "x") => TOPICS.get(key) ?? key;

/** Returns whether a key is part of the party’s plan. Other lessons use these stores for other keys. */
export const isPartyKey = (key: string): boolean => TOPICS.has(key);

const isClaim = (value: string) => value === "Yes" || value === "No";

/** Names a written value. A claim on the van needs its owner's name. */
export function labelOf({ key, value }: Pick<Operation, "key" | "value">): string {
  const text = formatValue(value);
  return isClaim(text) ? `${topicOf(key)} ${text}` : text;
}

/** Names an operation, as in `read day` or `write Sun`. */
export const requestOf = (operation: Operation): string =>
  `${operation.f} ${operation.f === "read" ? topicOf(operation.key) : labelOf(operation)}`;

/** Names a finished operation so briefly that three fit across a phone, as in `read Sun` or `read no food`. */
export function summaryOf(operation: Operation, result: unknown): string {
  if (operation.f !== "read") return requestOf(operation);
  if (result === null) return `read no ${topicOf(operation.key)}`;
  return `read ${labelOf({ ...operation, value: result })}`;
}

/** Returns the picture of a stored or buffered value. Someone who hasn't claimed the van is at home. */
export function pictureOf({ key = "x", value, pending = false }: StoredRow): Photo {
  if (isClaim(value))
    return {
      value,
      label: labelOf({ key, value }),
      subject: value === "Yes" ? "van" : "house",
      pending,
    };
  if (isDay(value)) return { value, label: value, subject: "balloons", pending };
  // Any other value is a food, unless it's one of the album's photos.
  const { subject } = photoOf({ value });
  return { value, label: value, subject: subject === "landscape" ? "fruit" : subject, pending };
}

/** Returns what a client says while it waits. */
export function questionOf({ f, key, value }: Operation): string {
  return f === "read" ? `Checking ${topicOf(key)}…` : `Saving ${formatValue(value)}…`;
}

/** Returns what a client says after a request. */
export const answerOf: NonNullable<NodeRenderer["answer"]> = ({ operation, outcome, value }) => {
  if (outcome !== "ok") return { note: requestOf(operation) };
  const isRead = operation.f === "read";
  const text = formatValue(isRead ? value : operation.value);
  if (isRead && isClaim(text))
    return { text: text === "No" ? "It’s free. I’ll drive!" : "It’s taken. I’ll stay." };
  if (isClaim(text)) return { text: text === "No" ? "No plans yet" : "I want the van" };
  if (!isRead) return { text: `Saved ${text}` };
  return { text: isDay(text) ? `Party on ${text}!` : `I see ${text}` };
};

/** Names each job after the customer whose ticket it sends. Job IDs stay unique, but the names eventually repeat. */
import { valueColor } from "#sdk";
import { producerOf } from "./outcomes.ts";

const CUSTOMERS = [
  "Ann Ben Cal Dee Eli Fay Gus Hal Ida Jo Kim Lee Abe Bea Cy Dot Ava Bo Dev Eva Gia Ian Joy Kai".split(
    " ",
  ),
  "Mia Ned Oli Pam Raj Sue Tom Uma Val Wes Yan Zoe Meg Nia Ray Sam Liz Ted Pia Rob Tia Vic Viv Zac".split(
    " ",
  ),
];

/** Returns the name that learners see for a job ID such as `p1.3`. */
export function jobName(id: string): string {
  const producer = producerOf(id);
  const names = CUSTOMERS[producer.endsWith("1") ? 0 : 1]!;
  return names.at((Number(id.slice(producer.length + 1)) - 1) % names.length)!;
}

/** The value whose color, purple, marks poison messages. */
export const POISON_INK = "1";

/** Returns the value whose color marks a healthy job. It's never purple. */
export function jobInk(id: string): string {
  const name = jobName(id);
  return valueColor(name) === valueColor(POISON_INK) ? "5" : name;
}

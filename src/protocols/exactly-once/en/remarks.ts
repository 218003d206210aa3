/** What the meters point out on the stage. */
import { named } from "../names.ts";

export const remarks = {
  paidTwice: (client: string, to: string, amount: string, op: number, times: number) => ({
    word: "paid twice",
    eli5: `${named(client)} wanted to pay ${named(to)} ${amount} once. It has been done twice.`,
    expert: `${named(client)}'s request ${op} has taken effect ${times} times.`,
  }),
  notPaid: (client: string, to: string, amount: string, op: number) => ({
    word: "not paid",
    eli5: `${named(client)} has given up, and ${named(to)} will never get the ${amount}.`,
    expert: `${named(client)}'s request ${op} was lost: given up without having taken effect.`,
  }),
};

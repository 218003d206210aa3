/** What the meters point out on the stage. */
import { named } from "../names.ts";

export const remarks = {
  outlived: (lease: { client: string; token: number }, old: string) => ({
    word: `lock is ${lease.client}’s`,
    eli5: `${named(old)} still believes to have the turn. It has been given to ${named(lease.client)}.`,
    expert: `${named(old)} still believes that it holds the lock. But the service has lent it to ${named(lease.client)} with token ${lease.token}.`,
  }),
};

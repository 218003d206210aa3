/** In one exercise, Rosa has to learn about Quinn's local event, but not about Paula's receive. */
import type { History } from "../../../../protocols/vector-clocks/history.ts";

/** Returns the event to hide, Rosa's latest receive, and what that receive has in its causal history. */
export function excuseOf({ moments, flights, people }: History) {
  const [paula, quinn, rosa] = people;
  const secret = moments.find(({ node, send }) => node === paula && send !== null);
  const news = moments.find(
    ({ node, send }, i) =>
      node === quinn && send === null && !flights.some((one) => one.send === i),
  );
  const heard = moments.findLast(({ node, send }) => node === rosa && send !== null);
  const knows = (event: typeof secret) =>
    !!heard && !!event && heard.vector[event.node]! >= event.vector[event.node]!;
  const outcome = knows(secret) ? "busted" : knows(news) ? "safe" : heard ? "early" : "waiting";
  return { secret, heard, outcome } as const;
}

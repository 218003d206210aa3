import type { Traveler } from "../../kit/index.ts";

type Request = Pick<Traveler, "from" | "to" | "label">;

/** Returns whether a client already sent the same request to another server. */
export const isRetry = (request: Request, messages: readonly Request[]): boolean =>
  messages.some(
    ({ from, to, label }) => from === request.from && label === request.label && to !== request.to,
  );

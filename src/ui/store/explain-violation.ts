/** Explains invariant violations in a separate worker, so that the open run isn't affected. */
import type { Explanation, SearchReply } from "../../worker/messages/searching.ts";
import type { SearchDependencies } from "./counterexample-search.ts";

/**
 * Explains why the open run violates an invariant. `monitor` is the invariant's ID.
 *
 * @throws Error with a message for the user.
 */
export async function explainViolation(
  lab: Pick<SearchDependencies, "queries" | "searchers">,
  monitor: string,
): Promise<Explanation> {
  const { text } = await lab.queries.record();
  const worker = lab.searchers.make();
  try {
    const reply = await new Promise<SearchReply>((resolve, reject) => {
      worker.onmessage = ({ data }) => resolve(data as SearchReply);
      worker.onerror = (event) => {
        event.preventDefault?.();
        reject(new Error("Couldn’t analyze this run."));
      };
      worker.postMessage({ type: "explain", script: text, monitor });
    });
    if (reply.type === "explained") return reply.why;
    throw new Error(reply.type === "refused" ? reply.why : "Couldn’t analyze this run.");
  } finally {
    worker.terminate();
  }
}

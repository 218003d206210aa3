/** Asks a worker of its own why the open run has broken a promise: the run itself is not disturbed. */
import type { Explanation, SearchReply } from "../../worker/messages/searching.ts";
import type { Searched } from "./searching.ts";

/** @throws Error with a sentence */
export async function explainBreak(
  lab: Pick<Searched, "queries" | "searchers">,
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

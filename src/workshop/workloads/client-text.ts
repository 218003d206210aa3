/** The text for what the Workshop's clients log and say. */
import { createNarrator } from "../../sdk/logs.ts";
import type { NodeRenderer } from "../../sdk/view/view.ts";
import { INVALID_REQUEST, MALFORMED_REPLY } from "./client.ts";
import { quote } from "./wording.ts";

const sentenceLabeled =
  (label: string) =>
  (_: string, { sentence }: { readonly sentence: string }) => ({
    label,
    eli5: sentence,
    expert: sentence,
  });

/** Puts an echo or a new ID in the client's speech bubble, which would otherwise just say “Done.” */
export const showAnswer: NonNullable<NodeRenderer["answer"]> = ({ operation, outcome, value }) =>
  outcome === "ok" && (operation.f === "echo" || operation.f === "generate")
    ? { text: quote(value), note: operation.f === "echo" ? "echo" : "new ID" }
    : {};

export const narrateClientEvent = createNarrator({
  [MALFORMED_REPLY]: sentenceLabeled("malformed reply"),
  [INVALID_REQUEST]: sentenceLabeled("invalid request"),
});

/** What the log's promise is called, and what is said when it breaks. */
import { LAMPORT, type Acceptance } from "./notes.ts";

export const oneValueCard = {
  id: "one-value-per-slot",
  title: "One value per slot",
  eli5: "Once a command is chosen for a slot, no other command is chosen for it.",
  source: LAMPORT,
};

export const twoValues = (first: Acceptance, second: Acceptance) => ({
  eli5: `Line ${first.slot} was settled twice: as “${first.command}”, and as another step, “${second.command}”.`,
  expert: `Two commands are chosen for slot ${first.slot}: “${first.command}” with ballot ${first.ballot}, and “${second.command}” with ballot ${second.ballot}.`,
});

/** The `unique-ids` workload: nodes generate IDs, and no two may be equal. */
import type { Return } from "../../checker/online/history.ts";
import { canonicalString } from "../../checker/value.ts";
import { get, set, type PersistentMap } from "../../sdk/structures/persistent-map.ts";
import { quote, serverOf, wrongAnswer } from "./wording.ts";
import { field, operationSpec, type Workload } from "./workload.ts";

export function uniqueIds(): Workload<null, PersistentMap<Return>> {
  return {
    operations: [operationSpec("generate")],
    examples: ["generate"],
    memory: null,
    next: () => ({ f: "generate" }),
    request: () => ({ type: "generate" }),
    read: (_, body) => field(body, "id", "something other than null", (id) => id !== null),
    guarantee: {
      title: "Unique IDs",
      eli5: "No ID is handed out twice.",
      source: "Maelstrom’s unique-ids workload",
      start: null,
      returned(given, answer) {
        if (answer.outcome !== "ok") return given;
        const id = canonicalString(answer.answer);
        const first = get(given, id);
        if (!first) return set(given, id, answer);
        const [server, earlier] = [serverOf(answer), serverOf(first)];
        const gave = `${server} gave ${answer.client} the ID ${quote(answer.answer)}`;
        const sentence =
          server === earlier && answer.client === first.client
            ? `${gave} twice.`
            : `${gave}, but ${server === earlier ? "" : `${earlier} `}had already given it to ${first.client}.`;
        return wrongAnswer(answer, "duplicate", sentence, first);
      },
    },
  };
}

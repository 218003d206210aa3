/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

function count(
  id: string,
  label: string,
  help: string,
  values: readonly (readonly [value: string, help?: string])[],
  atStart: boolean,
): Parameter {
  return {
    id,
    label,
    help,
    ...(atStart ? { atStart: true } : {}),
    values: values.map(([value, about]) => ({
      value,
      label: value,
      ...(about === undefined ? {} : { help: about }),
    })),
  };
}

export const parameters: readonly Parameter[] = [
  count(
    "r",
    "Read quorum (R)",
    "How many answers a read waits for, from 1 to N. The newest of them is returned.",
    [["2"], ["1", "The first to answer is believed."], ["3"], ["4"], ["5"]],
    false,
  ),
  count(
    "w",
    "Write quorum (W)",
    "How many must have a write on disk before its client is told, from 1 to N. All N are sent it.",
    [["2"], ["1", "The first to have it suffices."], ["3"], ["4"], ["5"]],
    false,
  ),
  count(
    "n",
    "Replicas (N)",
    "How many nodes keep a key, from 1 to 5: the first of its preference list. No fewer than R and W.",
    [["3"], ["2"], ["1", "No copies: turn R and W down to 1 first."], ["4"], ["5", "All of them."]],
    true,
  ),
  {
    id: "asks",
    label: "Send requests to",
    help: "To whom a read or a write is sent at first. If one of them is silent for 0.6 s, the coordinator asks all.",
    values: [
      {
        value: "all",
        label: "All N replicas",
        help: "As Dynamo does: the others catch up by themselves, and R and W say only how many are waited for.",
      },
      {
        value: "few",
        label: "Only R or W replicas",
        help: "As many as have to answer, drawn at random: the quorums of PBS’s closed form. The rest hear of a write by repair or hint.",
      },
    ],
  },
  workloadParameter,
];

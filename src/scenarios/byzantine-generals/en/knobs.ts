/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { GENERALS } from "../camp.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "generals",
    label: "Generals",
    help: "How many there are, the commander among them: 3 to 7.",
    atStart: true,
    values: GENERALS.map((value) => ({ value, label: value })),
  },
  {
    id: "m",
    label: "Relay rounds (m)",
    help: "How often everything that was heard is passed on, 0 to 2. m rounds bear m traitors among more than 3m generals. With fewer generals the rule “enough loyal” lowers m: to 0 among three, to 1 among four to six. It counts from the next order on.",
    values: [
      {
        value: "1",
        label: "1",
        help: "OM(1): the commander speaks, then everybody passes it on.",
      },
      { value: "0", label: "0", help: "OM(0): everybody does what the commander says." },
      { value: "2", label: "2", help: "OM(2): what was passed on is passed on once more." },
    ],
  },
  {
    id: "order",
    label: "Commander’s order",
    help: "What the commander decides each time.",
    values: [
      { value: "coin", label: "Random", help: "Attack or retreat, as the coin falls." },
      { value: "attack", label: "Attack" },
      { value: "retreat", label: "Retreat" },
    ],
  },
];

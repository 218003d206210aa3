/** The lesson's four models in the order that it teaches them, with the running one highlighted. */
import type { Party } from "../../../lessons/consistency-models/illustrations.ts";
import { At, Chip, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { MODEL_HUES } from "./parts/Props.tsx";

type Facts = Pick<Party, "model">;

const GROUPS = [
  { title: "With a sequencer", models: ["Linearizable", "Sequential"] },
  { title: "Without one", models: ["Eventual", "Causal"] },
];

function Picture({ facts, width }: PictureProps<Facts>) {
  return GROUPS.map(({ title, models }, row) => (
    <At key={title} y={19 + 30 * row}>
      <Text x={10} text={title} anchor="start" hue="gray" size={13} />
      {models.map((model, i) => (
        <Chip
          key={model}
          x={width - 174 + 112 * i}
          width={106}
          text={model}
          {...(model === facts.model && { hue: MODEL_HUES[model], look: "solid" })}
        />
      ))}
    </At>
  ));
}

export default {
  sizes: [[360, 68]],
  describe: ({ facts }) =>
    `${GROUPS.map(({ title, models }) => `${title}: ${models.join(" and ")}.`).join(" ")} Now running: ${facts.model}.`,
  Picture,
} satisfies Drawing<Facts>;

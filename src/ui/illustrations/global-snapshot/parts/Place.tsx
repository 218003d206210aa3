/** The places to which the learner can drag a payment, when they play a bank. */
import { Chip, Clickable, useEnvironment, type Point } from "../../kit/index.ts";

/** Each place's caption, and the labels of the role-plays' choices that it stands for. */
const PLACES = {
  vault: { text: "just keep", labels: ["Leave it out", "In my balance", "Nothing"] },
  photo: { text: "retake", labels: ["Retake my photo"] },
  audit: {
    text: "record as in transit",
    labels: ["Record in transit", "In transit", "10 in transit"],
  },
};

export const CHOICES = Object.values(PLACES).flatMap(({ labels }) => labels);

interface PlaceProps {
  readonly name: keyof typeof PLACES;
  readonly center: Point;
  readonly width: number;
  readonly height: number;
}

/** Draws an area with its caption, while one of its choices is on offer. */
export function Place({ name, center: [x, y], width, height }: PlaceProps) {
  const { actionOn } = useEnvironment();
  const { text, labels } = PLACES[name];
  const label = labels.find((one) => actionOn({ type: "choice", label: one }));
  if (label === undefined) return null;
  return (
    <Clickable
      subject={{ type: "choice", label }}
      x={x - width / 2}
      y={y - height / 2}
      width={width}
      height={height}
    >
      <Chip
        x={x}
        y={name === "audit" ? y : y - height / 2 + 15}
        text={text}
        size={13}
        hue="purple"
      />
    </Clickable>
  );
}

/** The places to which the learner can drag a payment, when they play a bank. */
import { Chip, Clickable, useEnvironment, type Point } from "../../kit/index.ts";

/** Each place has a caption, and the label of the role-plays' choice that it stands for. */
const PLACES = {
  vault: { text: "just keep", label: "Just keep it" },
  photo: { text: "retake", label: "Retake my photo" },
  audit: { text: "record in transit", label: "Record in transit" },
};

export const CHOICES = Object.values(PLACES).map(({ label }) => label);

interface PlaceProps {
  readonly name: keyof typeof PLACES;
  readonly center: Point;
  readonly width: number;
  readonly height: number;
}

/** Draws an area with its caption, while its choice is on offer. */
export function Place({ name, center: [x, y], width, height }: PlaceProps) {
  const { actionOn } = useEnvironment();
  const { text, label } = PLACES[name];
  if (!actionOn({ type: "choice", label })) return null;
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

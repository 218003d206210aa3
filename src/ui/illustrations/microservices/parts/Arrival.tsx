/** A role-play's charge that finds the line full, and the places where it can go. */
import { At, Chip, Clickable, Emblem, Person, Token, useEnvironment } from "../../kit/index.ts";

const PLACES = {
  "Squeeze it in": "seat",
  "Drop it silently": "wastebasket",
  "Reject it": "stop-sign",
};

/** Draws the customer and the three places in an area whose top left corner is the origin. */
export function Arrival({ width, height }: { readonly width: number; readonly height: number }) {
  const { actionOn } = useEnvironment();
  const offered = Object.entries(PLACES).filter(([label]) => actionOn({ type: "choice", label }));
  if (offered.length === 0) return null;
  const [lot, size] = [width / 3, 0.26 * height];
  return (
    <>
      {offered.map(([label, emblem]) => (
        <At key={label} x={lot * (Object.keys(PLACES).indexOf(label) + 0.5)} y={height - size - 46}>
          <Clickable
            subject={{ type: "choice", label }}
            x={3 - lot / 2}
            y={0}
            width={lot - 6}
            height={size + 46}
          >
            <Emblem name={emblem} y={size / 2 + 4} size={size} />
            <Chip y={size + 24} text={label} max={lot - 22} size={lot > 100 ? 16 : 13} />
          </Clickable>
        </At>
      ))}
      <At x={width / 2} y={0.8 * size}>
        <Token
          choices={Object.keys(PLACES)}
          x={-0.6 * size}
          y={-0.6 * size}
          width={1.2 * size}
          height={1.2 * size}
        >
          <Person look={5} size={size} mood="neutral" />
        </Token>
      </At>
    </>
  );
}

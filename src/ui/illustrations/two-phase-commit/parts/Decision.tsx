/** The coordinator's decision as a card, which the learner carries to the log, the client, or the shops. */
import type { Street } from "../../../../protocols/two-phase-commit/street.ts";
import { Chip, Clickable, Token, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { layoutOf } from "./layout.ts";

const LOG = "Log “commit”";

export function Decision({ width, height }: PictureProps<Street>) {
  const { actionOn } = useEnvironment();
  if (!actionOn({ type: "choice", label: LOG })) return null;
  const { client, person, desk, deskWidth, top, shopHeight, isNarrow } = layoutOf(width, height);
  const places = {
    [LOG]: { x: desk[0] - deskWidth / 2 - 4, y: desk[1] + 22, width: deskWidth + 8, height: 34 },
    "Tell Alice": {
      x: client[0] - person / 2 - 4,
      y: client[1] - person / 2 - 4,
      width: person + 8,
      height: person + 26,
    },
    "Send “commit”": { x: 3, y: top - 10, width: width - 6, height: shopHeight + 16 },
  };
  const [x, y, half] = isNarrow ? [88, 29, 36] : [218, 40, 50];
  return (
    <>
      {Object.entries(places).map(([label, area]) => (
        <Clickable key={label} subject={{ type: "choice", label }} {...area} />
      ))}
      <Token choices={[LOG]} x={x - half} y={y - 18} width={2 * half} height={36}>
        <Chip x={x} y={y} text="commit" hue="good" look="solid" size={isNarrow ? 13 : 17} />
      </Token>
    </>
  );
}

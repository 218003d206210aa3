/** A set of rules, each of which leads from what a node finds to what it does. */
import type { ReactNode } from "react";
import { Arrow, At, Emblem, Panel, Text, type Drawing, type Hue } from "../../kit/index.ts";

interface Rule {
  readonly finds: string;
  /** An example of what the node finds, about 150 by 50 units and centered on the origin. */
  readonly example: ReactNode;
  readonly action: string;
  readonly emblem: string;
  readonly hue: Hue;
}

export const rulesDrawing = (rules: readonly Rule[]): Drawing<null> => ({
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => rules.map(({ finds, action }) => `${finds}: ${action}.`).join(" "),
  Picture({ width, height }) {
    const [band, scale] = [height / rules.length, width > 500 ? 1.45 : 1];
    return rules.map(({ finds, example, action, emblem, hue }, i) => (
      <At key={finds} y={band * (i + 0.5)}>
        <Panel x={2} y={4 - band / 2} width={width - 4} height={band - 8} hue={hue} />
        <At x={0.29 * width} scale={scale}>
          <Text y={-33} text={finds} size={15} weight={800} />
          <At y={12}>{example}</At>
        </At>
        <Arrow from={[0.57 * width, 0]} to={[0.66 * width, 0]} hue={hue} width={4} />
        <At x={0.81 * width} scale={scale}>
          <Emblem name={emblem} y={-20} size={44} />
          <Text y={25} text={action} size={15} weight={800} />
        </At>
      </At>
    ));
  },
});

/** The termination protocol's three rules, with the hall as the backup coordinator. */
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Crown,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Good } from "../two-phase-commit/parts/Goods.tsx";
import { Backdrop, PosedShop } from "../two-phase-commit/parts/Vignette.tsx";

const RULES = [
  {
    finds: "Someone has decided",
    states: ["committed", "committable"],
    action: "Pass the\ndecision on!",
    hue: "good",
  },
  {
    finds: "Someone is committable",
    states: ["committable", "uncertain"],
    action: "Pre-commit,\nthen commit!",
    hue: "purple",
  },
  {
    finds: "Everyone is uncertain",
    states: ["uncertain", "uncertain"],
    action: "Abort!",
    hue: "blue",
  },
] as const;

function Picture({ width, height }: PictureProps<null>) {
  const isWide = width > 500;
  const band = (height - 8) / 3;
  const [shopWidth, ground] = isWide ? [140, band - 14] : [110, band - 3];
  return RULES.map(({ finds, states, action, hue }, i) => (
    <At key={finds} y={i * (band + 4)}>
      <Backdrop width={width} height={band} ground={ground} />
      {states.map((state, k) => (
        <PosedShop
          key={k}
          index={k + 1}
          x={1.08 * shopWidth * (k + 0.54)}
          ground={ground}
          width={shopWidth}
          height={isWide ? 114 : 100}
          state={state}
        />
      ))}
      {isWide ? (
        <>
          <Text x={330} y={25} anchor="start" text={`${i + 1}. ${finds}`} size={22} weight={800} />
          <Arrow from={[322, 98]} to={[400, 98]} hue={hue} width={5} />
          <Good index={0} x={456} y={ground - 28} size={72} />
          <Crown x={456} y={58} size={34} />
          <Bubble x={504} y={92} side="right" text={action} hue={hue} size={23} />
        </>
      ) : (
        <At x={width - 64}>
          <Text y={26} text={`${i + 1}. ${finds}`} max={116} weight={800} />
          <Chip y={74} text={action} hue={hue} width={108} />
        </At>
      )}
    </At>
  ));
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => RULES.map(({ finds, action }) => `${finds}: ${action}`).join(" "),
  Picture,
} satisfies Drawing<null>;

/** The termination protocol's three rules. */
import { At, Chip } from "../kit/index.ts";
import { Good, hueOfWord } from "../two-phase-commit/parts/Goods.tsx";
import { rulesDrawing } from "../two-phase-commit/parts/rules-drawing.tsx";

const survivors = (...states: string[]) =>
  states.map((state, i) => (
    <At key={i} x={100 * i - 50}>
      <Good index={i + 1} y={-13} size={38} />
      <Chip y={20} text={state} hue={hueOfWord(state)} look="solid" size={13} />
    </At>
  ));

export default rulesDrawing([
  {
    finds: "Someone has decided",
    example: survivors("committed", "committable"),
    action: "Pass it on",
    emblem: "megaphone",
    hue: "good",
  },
  {
    finds: "Someone is committable",
    example: survivors("committable", "uncertain"),
    action: "Pre-commit,\nthen commit",
    emblem: "party-popper",
    hue: "purple",
  },
  {
    finds: "Everyone is uncertain",
    example: survivors("uncertain", "uncertain"),
    action: "Abort",
    emblem: "unlocked",
    hue: "blue",
  },
]);

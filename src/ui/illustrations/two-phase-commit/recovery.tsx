/** What a restarted node does, given the last record in its log. */
import { Chip, Emblem } from "../kit/index.ts";
import { hueOfWord } from "./parts/Goods.tsx";
import { rulesDrawing } from "./parts/rules-drawing.tsx";

const disk = (...records: string[]) => (
  <>
    <Emblem name="floppy-disk" x={-50} size={52} />
    {records.map((text, i) => (
      <Chip
        key={text}
        x={28}
        y={28 * (i - (records.length - 1) / 2)}
        width={88}
        text={text}
        hue={hueOfWord(text)}
        look="solid"
        size={14}
      />
    ))}
  </>
);

export default rulesDrawing([
  {
    finds: "No promise yet",
    example: disk("empty", "started"),
    action: "Abort",
    emblem: "unlocked",
    hue: "blue",
  },
  {
    finds: "A participant’s promise",
    example: disk("voted yes"),
    action: "Stay locked,\nand ask",
    emblem: "locked",
    hue: "orange",
  },
  {
    finds: "A decision",
    example: disk("commit", "abort"),
    action: "Resend it,\nor apply it",
    emblem: "megaphone",
    hue: "good",
  },
]);

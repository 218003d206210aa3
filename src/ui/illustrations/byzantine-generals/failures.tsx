/** The three failure models, each as what one lieutenant gets from a faulty one who should report “attack” three times. */
import type { Siege } from "../../../protocols/byzantine-generals/siege.ts";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  Mark,
  SCENERY,
  Scenery,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Officer, Token } from "./parts/Props.tsx";

/** Each model lists its messages in the order that they're sent, so the first is drawn nearest to the receiver. */
const MODELS = [
  { name: "Crash-stop: halts forever", mood: "asleep", sends: ["attack", null, null] },
  { name: "Omission: drops messages", mood: "worried", sends: ["attack", null, "attack"] },
  { name: "Byzantine: sends anything", mood: "happy", sends: ["attack", null, "retreat"] },
] as const;

function Picture({ facts: { lieutenants }, width, height }: PictureProps<Siege>) {
  const [person, font] = width > 500 ? [92, 19] : [54, 13];
  const pitch = height / MODELS.length;
  return MODELS.map(({ name, mood, sends }, i) => {
    const hasHorns = i === 2;
    return (
      <At key={name} y={pitch * (i + 0.5)}>
        <Scenery
          y={3 - pitch / 2}
          width={width}
          height={pitch - 6}
          rx={12}
          fill={hasHorns ? SCENERY.dawn : SCENERY.sky}
        />
        <Chip
          x={width / 2}
          y={-0.26 * pitch}
          text={name}
          hue={hasHorns ? "bad" : "gray"}
          size={font}
        />
        <Officer
          id={lieutenants.at(-1)!.id}
          {...{ hasHorns, mood }}
          x={0.12 * width}
          y={8}
          size={person}
        />
        {i === 0 && <Emblem name="zzz" x={0.19 * width} y={-0.35 * person} size={0.4 * person} />}
        <Officer
          id={lieutenants[0]!.id}
          hasHorns={false}
          mood={hasHorns ? "worried" : "neutral"}
          x={0.88 * width}
          y={8}
          size={person}
        />
        <At y={0.14 * pitch}>
          <Arrow from={[0.21 * width, 0]} to={[0.79 * width, 0]} />
          {sends.map((plan, k) => (
            <At key={k} x={width * (0.65 - 0.15 * k)}>
              <Token plan={plan} size={0.6 * person} />
              {plan === "retreat" && <Mark kind="alert" x={0.26 * person} y={-0.22 * person} />}
            </At>
          ))}
        </At>
      </At>
    );
  });
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => `${MODELS.map(({ name }) => name).join(". ")}.`,
  Picture,
} satisfies Drawing<Siege>;

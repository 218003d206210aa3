/** The attacker's race as a staircase. Each of her blocks is a step up, and each honest block is a step down. */
import type { Race } from "../../../protocols/nakamoto/close-ups.ts";
import {
  Arrow,
  Chip,
  EDGE,
  Emblem,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { leadOf } from "./parts/lead.ts";

const LEADS = [-3, -2, -1, 0, 1];

const percentOf = ({ lead, share }: Race): string =>
  `${Math.round(100 * (share / (100 - share)) ** (1 - lead))}%`;

function Picture({ facts, width, height }: PictureProps<Race>) {
  const { lead, share } = facts;
  const [person, font] = width > 500 ? [84, 18] : [46, 13];
  const tread = (width - 24) / LEADS.length;
  const xOf = (step: number) => 12 + tread * (step + 3.5);
  const yOf = (step: number) => height * (0.7 - 0.105 * (step + 3));
  const ratio = `${share / 10}/${10 - share / 10}`;
  const climbs = LEADS.filter((step) => step >= lead && step < 1);
  const shoulder = yOf(lead) - 0.6 * person;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      {LEADS.map((step) => (
        <g key={step}>
          <rect
            x={xOf(step) - tread / 2}
            y={yOf(step)}
            width={tread}
            height={height - 12 - yOf(step)}
            rx={4}
            strokeWidth={1.6}
            style={{ fill: step > 0 ? tint("bad", 0.25) : SCENERY.sand, stroke: EDGE }}
          />
          <Text x={xOf(step)} y={yOf(step) + 18} text={leadOf(step)} size={font} />
        </g>
      ))}
      <Emblem name="coin" x={xOf(1)} y={yOf(1) - 0.42 * person} size={0.9 * person} />
      <Arrow
        from={[xOf(lead) + 0.4 * person, shoulder]}
        to={[xOf(lead + 1), yOf(lead + 1) - 6]}
        bend={0.5 * person}
        hue="lime"
        width={3}
      />
      <Arrow
        from={[xOf(lead) - 0.4 * person, shoulder]}
        to={[xOf(lead - 1), yOf(lead - 1) - 6]}
        bend={-0.35 * person}
        hue="blue"
        width={7}
      />
      <Text
        x={xOf(lead + 0.6)}
        y={shoulder - person / 2 - 2 * font}
        text={`Her block\nq = ${share}%`}
        hue="lime"
        size={font}
      />
      <Text
        x={xOf(lead - 1.3)}
        y={shoulder - font}
        text={`Honest block\np = ${100 - share}%`}
        hue="blue"
        size={font}
      />
      <Person id="mallory" x={xOf(lead)} y={yOf(lead) - person / 2} size={person} mood="worried" />
      <Chip
        x={12}
        y={12 + 1.4 * font}
        anchor="start"
        text={`Chance of ever gaining one step:\nq / p = ${ratio} ≈ ${percentOf({ lead: 0, share })}`}
        hue="lime"
        size={font}
      />
      {climbs.map((step) => (
        <Arrow
          key={step}
          from={[xOf(step), 0.72 * height]}
          to={[xOf(step + 1), 0.72 * height]}
          gap={3}
          hue="lime"
          width={3}
          label={ratio}
        />
      ))}
      <Chip
        x={xOf((lead + 1) / 2)}
        y={0.86 * height}
        text={`${climbs.map(() => ratio).join(" × ")} ≈ ${percentOf(facts)}`}
        hue="bad"
        look="solid"
        size={1.5 * font}
      />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `The secret branch is ${leadOf(facts.lead)}. Its chance of ever getting ahead is ${percentOf(facts)}.`,
  Picture,
} satisfies Drawing<Race>;

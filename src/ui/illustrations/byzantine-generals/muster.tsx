/** A whole army in one row, and where its loyal troops end up. It's low enough to show for two runs. */
import type { Siege } from "../../../protocols/byzantine-generals/siege.ts";
import {
  At,
  Chip,
  Crown,
  SCENERY,
  Scenery,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Decision } from "./parts/Decision.tsx";
import { City, HUES, Officer, Token, Troops, VERDICTS, Village } from "./parts/Props.tsx";

/** `spread` is the distance between the generals, and `props` is the scenery's scale. */
const WIDE = { spread: 78, row: 42, person: 54, token: 24, props: 0.85 };
const NARROW = { spread: 49, row: 36, person: 40, token: 17, props: 0.55 };

function Picture({ facts, width, height }: PictureProps<Siege>) {
  const { commander, lieutenants, outcome } = facts;
  const isWide = width > 500;
  const { spread, row, person, token, props } = isWide ? WIDE : NARROW;
  const generals = [commander, ...lieutenants];
  const xOf = (i: number) => width / 2 + spread * (i - (generals.length - 1) / 2);
  const loyal = generals.filter(({ isTraitor }) => !isTraitor);
  const ground = height - 10;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.grass} />
      <Scenery width={width} height={row + 0.2 * person} rx={12} fill={SCENERY.sky} />
      <At x={60 * props} y={ground} scale={props}>
        <Village />
      </At>
      <At x={width - 72 * props} y={ground} scale={props}>
        <City isTaken={outcome === "victory"} />
      </At>
      {generals.map((general, i) => {
        const { id, isTraitor, obeys } = general;
        const plan = outcome && obeys;
        const rank = loyal.filter((one) => one.obeys === obeys).indexOf(general);
        const offset = (164 + 56 * rank) * props;
        const x = plan === "attack" ? width - offset : plan ? offset - 20 * props : xOf(i);
        return (
          <g key={id}>
            {!isTraitor && (
              <At x={x} y={ground} scale={props}>
                <Troops
                  id={id}
                  hue={plan ? HUES[plan] : "gray"}
                  hasFallen={outcome === "split" && plan === "attack"}
                />
              </At>
            )}
            <At x={xOf(i)} y={row}>
              <Officer
                id={id}
                size={person}
                hasHorns={isTraitor}
                mood={!outcome ? "neutral" : isTraitor === (outcome === "split") ? "happy" : "sad"}
              />
              {i === 0 && <Crown y={-0.56 * person} size={0.36 * person} />}
              {!isTraitor && (
                <Token x={0.44 * person} y={0.04 * person} plan={obeys} size={token} />
              )}
              {(i > 0 || isWide) && (
                <Chip y={person / 2 + 2} text={id} hue={isTraitor ? "bad" : "gray"} size={13} />
              )}
              {i > 0 && !isTraitor && (
                <At y={person / 2 + 24}>
                  <Decision general={general} facts={facts} isTight />
                </At>
              )}
            </At>
          </g>
        );
      })}
      {outcome && (
        <Chip
          {...VERDICTS[outcome]}
          {...(outcome === "safe"
            ? { x: Math.max(38, 60 * props), y: ground - 62 * props - 14 }
            : { x: width - Math.max(46, 72 * props), y: ground - 104 * props })}
          look="solid"
          size={isWide ? 15 : 13}
        />
      )}
    </g>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { commander, lieutenants } }) =>
    [commander, ...lieutenants]
      .map(({ id, isTraitor, obeys }) =>
        isTraitor ? `${id} is a traitor.` : `${id} ${obeys ?? "wait"}s.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Siege>;

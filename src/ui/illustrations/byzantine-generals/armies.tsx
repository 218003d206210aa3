/** What the first lieutenant hears, and where the loyal troops end up. It's low enough to show for two runs. */
import type { Siege } from "../../../protocols/byzantine-generals/siege.ts";
import {
  Arrow,
  At,
  Chip,
  Crown,
  SCENERY,
  Scenery,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Decision } from "./parts/Decision.tsx";
import { Letter } from "./parts/Letter.tsx";
import { City, HUES, Officer, Token, Troops, VERDICTS, Village } from "./parts/Props.tsx";
import { inFlight, planIn } from "./parts/trips.ts";

/** `spread` is the distance between the generals, and `props` is the scenery's scale. */
const WIDE = { spread: 170, row: 56, person: 62, token: 34, props: 0.85 };
const NARROW = { spread: 130, row: 42, person: 44, token: 26, props: 0.55 };

function Picture({ facts, width, height, messages }: PictureProps<Siege>) {
  const { commander, lieutenants, outcome, isSigned } = facts;
  const { isForChild } = useEnvironment();
  const { spread, row, person, token, props } = width > 500 ? WIDE : NARROW;
  const [listener, other] = lieutenants;
  const generals = [commander, listener, other].filter((general) => general !== undefined);
  const xOf = (i: number) => width / 2 + spread * (i - 1);
  const ground = height - 10;
  const loyal = generals.filter(({ isTraitor }) => !isTraitor);
  return (
    <g>
      <Scenery
        width={width}
        height={height}
        rx={12}
        fill={isForChild ? tint("blue", 0.14) : SCENERY.grass}
      />
      <Scenery width={width} height={row + 0.2 * person} rx={12} fill={SCENERY.sky} />
      <At x={60 * props} y={ground} scale={props}>
        <Village />
      </At>
      <At x={width - 72 * props} y={ground} scale={props}>
        <City isTaken={outcome === "victory"} />
      </At>
      {loyal.map(({ id, obeys }, i) => {
        const plan = outcome && obeys;
        const offset = (164 + 56 * i) * props;
        const x =
          plan === "attack"
            ? width - offset
            : plan
              ? offset - 20 * props
              : width / 2 + (i - 0.5) * 60 * props;
        return (
          <At key={id} x={x} y={ground} scale={props}>
            <Troops
              id={id}
              hue={plan ? HUES[plan] : "gray"}
              hasFallen={outcome === "split" && plan === "attack"}
            />
          </At>
        );
      })}
      {listener?.votes.map(({ from, plan, isForged }) => {
        const i = generals.findIndex(({ id }) => id === from);
        const trip = inFlight(messages, from, listener.id);
        if (trip && i >= 0) {
          const x = xOf(i) + (xOf(1) - xOf(i)) * (0.2 + 0.3 * trip.progress);
          return (
            <g key={from}>
              <Arrow
                from={[xOf(i), row]}
                to={[xOf(1), row]}
                gap={0.55 * person}
                hue={HUES[planIn(trip)]}
                progress={trip.progress}
                width={2}
                isDashed
              />
              <Token x={x} y={row} plan={planIn(trip)} size={token} />
            </g>
          );
        }
        if (!plan || i < 0) return null;
        return (
          <g key={from}>
            <Arrow
              from={[xOf(i), row]}
              to={[xOf(1), row]}
              gap={0.55 * person}
              hue={isForged ? "gray" : HUES[plan]}
              isDashed={isForged === true}
              width={2}
            />
            <At x={(xOf(i) + xOf(1)) / 2} y={row}>
              {isSigned ? (
                <Letter
                  plan={plan}
                  isForged={isForged === true}
                  forwarder={null}
                  size={0.8 * token}
                />
              ) : (
                <Token plan={plan} size={token} />
              )}
              <Chip
                y={-0.5 * token - 14}
                text={isForged ? "forged" : plan}
                hue={isForged ? "bad" : HUES[plan]}
                size={13}
              />
            </At>
          </g>
        );
      })}
      {generals.map((general, i) => (
        <At key={general.id} x={xOf(i)} y={row}>
          <Officer
            id={general.id}
            size={person}
            hasHorns={general.isTraitor}
            mood={
              !outcome ? "neutral" : general.isTraitor === (outcome === "split") ? "happy" : "sad"
            }
          />
          {general === commander && <Crown y={-0.56 * person} size={0.36 * person} />}
          <Chip
            y={person / 2 + 6}
            text={general.id}
            hue={general.isTraitor ? "bad" : "gray"}
            size={13}
          />
          {general === listener && (
            <At y={person / 2 + 29}>
              <Decision general={general} facts={facts} isTight={false} />
            </At>
          )}
        </At>
      ))}
      {outcome && (
        <Chip
          {...VERDICTS[outcome]}
          x={width - Math.max(46, 72 * props)}
          y={ground - 104 * props}
          look="solid"
          size={13}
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

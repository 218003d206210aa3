/** The street in a low picture, which leaves room for a second run. */
import { At, Bubble, Handle, Link, SCENERY, useEnvironment } from "../../kit/index.ts";
import { Stamps } from "./Boards.tsx";
import { OFFSETS, placesOf, type Props } from "./places.ts";
import { fixerIn, isGone, isTypo } from "./reactions.ts";
import { clockReachOf } from "./Shop.tsx";
import { Client } from "./Sidewalk.tsx";

/** Lets the learner wind the first shop's clock forward, in a toy that has no room for the board of timestamps. */
function SkewWinder(props: Props) {
  const { xs, half, ground, measures } = placesOf(props);
  return (
    <Handle
      setting="set skew"
      at={(skew) => [
        xs[0]! + (half - 16) * ((2 * skew) / OFFSETS.at(-1)! - 1),
        ground - measures.sill / 2,
      ]}
    />
  );
}

/** Fills the gap between the shops of a low picture. A narrow one has room only for the client who is affected. */
export function Strip(props: Props) {
  const { facts, width, height, time, messages } = props;
  const { xs, half, ground, measures } = placesOf(props);
  const { isForChild } = useEnvironment();
  const isWide = width >= 500;
  const [a, b] = facts.shops.map(({ id }) => id) as [string, string];
  const loser = facts.writes.find(
    ({ value, client }) =>
      !isTypo(value) &&
      !messages.some(
        (one) => one.fate === "flying" && one.value === value && one.label !== "Ack",
      ) &&
      isGone(value, client, props) &&
      facts.shops.some(({ discarded }) => discarded?.value === value),
  );
  const clients = isWide
    ? facts.clients
    : [(loser ?? facts.writes.at(-1))?.client ?? facts.clients[0]!];
  const aside = isWide ? 2 * half + 44 : width / 2;
  const board = { width: width - 2 * aside - 70, height: height - 36 };
  return (
    <>
      <Link
        a={a}
        b={b}
        from={[xs[0]! + clockReachOf(measures) + 2, 16]}
        to={[xs[1]! - clockReachOf(measures) - 2, 16]}
        messages={messages.flatMap((one) =>
          one.fate === "flying" && one.label !== "Ack" && one.value !== undefined
            ? [{ ...one, label: one.value }]
            : [],
        )}
      />
      {clients.map((id, i) => {
        const x = i === 0 ? aside : width - aside;
        return (
          <g key={id}>
            <Client
              {...props}
              id={id}
              isLost={loser?.client === id}
              at={[x, ground - 34]}
              size={56}
            />
            {loser?.client === id && (
              <Bubble x={x} y={ground - 66} text={`${loser.value} lost!`} max={50} hue="bad" />
            )}
            {fixerIn(props) === id && (
              <Bubble
                x={x}
                y={ground - 66}
                text={isForChild ? "Yay!" : "Typo fixed!"}
                max={50}
                hue="good"
              />
            )}
          </g>
        );
      })}
      {!isWide && facts.shops[0]!.memory === null && <SkewWinder {...props} />}
      {isWide && (
        <At x={(width - board.width) / 2} y={31}>
          <rect {...board} rx={10} style={{ fill: SCENERY.paper }} />
          <Stamps facts={facts} time={time} {...board} />
        </At>
      )}
    </>
  );
}

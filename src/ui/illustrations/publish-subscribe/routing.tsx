/** A what-if: four orders travel along a chain of brokers, and each link can hold back the cheaper ones. */
import { useState } from "react";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Explained,
  Head,
  Mark,
  Panel,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Shop } from "./parts/Shop.tsx";

const PRICES = [10, 50, 100, 200];
const SUBSCRIBERS = [
  { name: "Insurer", least: 200, look: 7 },
  { name: "Gift desk", least: 50, look: 4 },
  { name: "Auditor", least: 100, look: 2 },
];
/** The best filters let 3, 3, and 2 orders cross the links. */
const FEWEST = 8;
const BROKERS = ["A", "B", "C", "D"];

/** Returns the orders that cross a link, given the lowest price that each link forwards. */
const crossing = (filters: readonly number[], link: number): number[] =>
  PRICES.filter((price) => price >= Math.max(...filters.slice(0, link + 1)));

const missedBy = (filters: readonly number[], link: number): number =>
  PRICES.filter(
    (price) => price >= SUBSCRIBERS[link]!.least && !crossing(filters, link).includes(price),
  ).length;

/** Whether no subscriber beyond a link wants an order. */
const isUnwanted = (price: number, link: number): boolean =>
  SUBSCRIBERS.slice(link).every(({ least }) => price < least);

const wasteOf = (filters: readonly number[]): number =>
  filters.flatMap((_, link) => crossing(filters, link).filter((price) => isUnwanted(price, link)))
    .length;

const copiesOf = (filters: readonly number[]): number =>
  filters.flatMap((_, link) => crossing(filters, link)).length;

const isSolved = (filters: readonly number[]): boolean =>
  copiesOf(filters) === FEWEST && filters.every((_, link) => missedBy(filters, link) === 0);

const yOf = (price: number): number => 156 - 28 * PRICES.indexOf(price);

function Order({
  price,
  isSent,
  isWaste,
}: {
  readonly price: number;
  readonly isSent: boolean;
  readonly isWaste: boolean;
}) {
  const hue = isWaste ? "warning" : isSent ? "blue" : "gray";
  return (
    <At y={yOf(price)}>
      <path
        d="M-26 -12 H26 V12 H-26 Z M-26 -12 L0 -6 L26 -12"
        strokeWidth={isWaste ? 2.5 : 1.2}
        strokeDasharray={isSent ? undefined : "3 3"}
        style={{ fill: isSent ? tint(hue, isWaste ? 0.45 : 0.16) : "none", stroke: color(hue) }}
      />
      <Text y={4} text={`$${price}`} hue={isSent ? undefined : "gray"} isStruck={!isSent} />
      {isWaste && (
        <Explained as="Wasted copy: no one past this link wants the order">
          <Emblem name="wastebasket" x={-36} size={19} />
        </Explained>
      )}
    </At>
  );
}

function Subscriber({ index, missed }: { readonly index: number; readonly missed: number }) {
  const { name, least, look } = SUBSCRIBERS[index]!;
  return (
    <>
      <Arrow from={[0, 212]} to={[0, 232]} hue={missed ? "bad" : "good"} />
      <Head look={look} y={256} size={44} mood={missed ? "sad" : "happy"} />
      {missed > 0 && <Mark kind="cross" x={24} y={240} />}
      <Text y={298} text={`${name}\nwants $${least}+`} size={13} hue={missed ? "bad" : undefined} />
    </>
  );
}

function Filter({
  link,
  value,
  onChange,
}: {
  readonly link: number;
  readonly value: number;
  readonly onChange: (value: number) => void;
}) {
  const dial = createDial(
    `The cheapest order that broker ${BROKERS[link]} forwards`,
    PRICES,
    [value, onChange],
    (price) => `$${price}`,
  );
  return (
    <>
      <Explained as="Filter: holds back the orders below it">
        <path d={`M-30 ${yOf(value) + 14} H40`} strokeWidth={4} style={{ stroke: color("blue") }} />
      </Explained>
      <Thumb dial={dial} at={(price) => [42, yOf(price) + 14]} />
    </>
  );
}

function Score({
  filters,
  hasGoal,
}: {
  readonly filters: readonly number[];
  readonly hasGoal: boolean;
}) {
  const sent = copiesOf(filters);
  const starved = SUBSCRIBERS.filter((_, link) => missedBy(filters, link) > 0);
  if (starved[0]) {
    const who = starved.length > 1 ? `${starved.length} subscribers are` : `${starved[0].name} is`;
    return <Chip text={`${who} missing orders!`} hue="bad" look="solid" size={14} />;
  }
  if (isSolved(filters))
    return <Chip text={`★ ${sent} copies, and none wasted!`} hue="good" look="solid" size={14} />;
  return (
    <Chip
      text={`${sent} copies, ${wasteOf(filters)} wasted${hasGoal ? `. Goal: ${FEWEST}` : ""}`}
      hue="warning"
      size={14}
    />
  );
}

function Picture({ facts: hasFilters, width, height }: PictureProps<boolean>) {
  const [chosen, setChosen] = useState([10, 10, 10]);
  const filters = hasFilters ? chosen : [10, 10, 10];
  const scale = height / 330;
  const [left, half] = width > 500 ? [48, 32] : [28, 24];
  const pitch = (width / scale - 2 * left - 20) / 3;
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.sky} />
      <Scenery
        y={0.76 * height}
        width={width}
        height={0.24 * height}
        rx={10}
        fill={SCENERY.grass}
      />
      <ExampleTag x={4} y={21} anchor="start" size={13} />
      <Cheer when={isSolved(filters)} />
      <g transform={`scale(${scale})`}>
        <At x={width / scale / 2 + (width > 500 ? 0 : 48)} y={20}>
          <Score filters={filters} hasGoal={hasFilters} />
        </At>
        <At x={left - 25} y={238}>
          <Shop width={50} height={42} loss={0} />
        </At>
        <Arrow from={[left, 234]} to={[left, 217]} hue="blue" />
        {SUBSCRIBERS.map(({ name }, link) => (
          <g key={name} transform={`translate(${left + pitch * (link + 0.5)})`}>
            <Arrow
              from={[-pitch / 2, 198]}
              to={[pitch / 2, 198]}
              gap={half + 2}
              hue="blue"
              width={crossing(filters, link).length + 1}
            />
            {/* The stack points at the link that its orders cross. */}
            <path
              d="M-31 56 H31 V174 H10 L0 191 L-10 174 H-31 Z"
              strokeWidth={1.2}
              style={{ fill: SURFACE, stroke: color("gray") }}
            />
            <Text
              y={46}
              text={hasFilters ? `Filter: $${filters[link]}+` : "No filter"}
              hue="blue"
              size={13}
            />
            {PRICES.map((price) => (
              <Order
                key={price}
                price={price}
                isSent={crossing(filters, link).includes(price)}
                isWaste={crossing(filters, link).includes(price) && isUnwanted(price, link)}
              />
            ))}
            <At x={pitch / 2}>
              <Subscriber index={link} missed={missedBy(filters, link)} />
            </At>
            {hasFilters && (
              <Filter
                link={link}
                value={filters[link]!}
                onChange={(price) => setChosen((all) => all.with(link, price))}
              />
            )}
          </g>
        ))}
        {BROKERS.map((name, i) => (
          <At key={name} x={left + pitch * i} y={198}>
            <Panel x={-half} y={-17} width={2 * half} height={34} hue="orange" />
            <Text text={width > 500 ? `Broker ${name}` : name} size={13} />
          </At>
        ))}
      </g>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Orders of $10, $50, $100, and $200 travel from broker A through B and C to D. The subscriber at B wants orders of $200 and up, the one at C $50 and up, and the one at D $100 and up.",
  Picture,
} satisfies Drawing<boolean>;

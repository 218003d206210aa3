/** The balancer has crashed. The learner gets the customers to a standby, by changing DNS or by moving an address. */
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Mark,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { useNamedDial } from "../kit/use-dial.ts";
import { Usher } from "./parts/Checkout.tsx";
import { Customer } from "./parts/Customer.tsx";
import { NEW_ADDRESS, OLD_ADDRESS, routeOf } from "./parts/failover.ts";
import { Awning } from "./parts/Shopfront.tsx";

const CUSTOMERS = [
  { name: "Hana", hasCachedAnswer: true },
  { name: "Gus", hasCachedAnswer: true },
  { name: "Priya", hasCachedAnswer: false },
];

function Picture({ width, height }: PictureProps<null>) {
  const dns = useNamedDial("The address in DNS", [OLD_ADDRESS, NEW_ADDRESS], 0);
  const owner = useNamedDial(`Who has ${OLD_ADDRESS}`, ["Balancer", "Standby"], 0);
  const repair = { isDnsChanged: dns.value === 1, isAddressMoved: owner.value === 1 };
  const routes = CUSTOMERS.map(({ hasCachedAnswer }) => routeOf(hasCachedAnswer, repair));
  const isWon = routes.every(({ isServed }) => isServed);
  const verdict = isWon
    ? `${OLD_ADDRESS} floats to the standby, so everyone gets in.`
    : repair.isDnsChanged
      ? "Hana and Gus won’t ask DNS again for minutes."
      : `Everyone goes to ${OLD_ADDRESS}, and no one answers.`;
  const isWide = width > 500;
  const [size, text] = isWide ? [92, 19] : [58, 13];
  const usherX = (isWide ? 0.72 : 0.7) * width;
  const usherY = (i: number) => (0.23 + 0.39 * i) * height;
  const plateX = usherX + (isWide ? 112 : 66);
  const left = usherX - 0.6 * size;
  const shelf = height - 1.7 * text;
  const dnsX = (i: number) => (0.56 + 0.2 * i) * width;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      {[0, 1].map((i) => (
        <At key={i} x={(left + width - 6) / 2} y={usherY(i) - 0.82 * size}>
          <Panel x={(left + 6 - width) / 2} y={0} width={width - 6 - left} height={1.68 * size} />
          <Awning width={width - 6 - left} stripes={15} />
        </At>
      ))}
      <ExampleTag x={left - 8} y={14} anchor="end" size={13} />
      {CUSTOMERS.map(({ name, hasCachedAnswer }, i) => {
        const { address, isServed } = routes[i]!;
        const [x, y] = [0.65 * size, (0.16 + 0.265 * i) * height];
        const hue = isServed ? "good" : "bad";
        return (
          <g key={name}>
            <Arrow
              from={[x + 0.4 * size + 7.6 * text, y]}
              to={[left - 0.1 * size, usherY(Number(isServed)) + 0.2 * size * (i - 1)]}
              hue={hue}
              width={4}
              isLost={!isServed}
            />
            <Customer name={name} x={x} y={y} size={size} mood={isServed ? "happy" : "sad"} />
            <Bubble
              x={x + 0.4 * size}
              y={y}
              side="right"
              text={`${hasCachedAnswer ? "I remember" : "I asked DNS"}:\n${address}`}
              hue={hue}
              size={text}
            />
          </g>
        );
      })}
      {["Crashed", "Standby"].map((name, i) => (
        <At key={name} x={usherX} y={usherY(i)}>
          <At opacity={i ? 1 : 0.5}>
            <Usher size={1.1 * size} mood={i ? (isWon ? "happy" : "neutral") : "asleep"} />
          </At>
          {i === 0 && <Mark kind="cross" x={0.35 * size} y={0.2 * size} size={0.35 * size} />}
          <Chip y={0.62 * size} text={name} hue={i ? "blue" : "gray"} look="solid" size={text} />
        </At>
      ))}
      <Chip x={plateX} y={usherY(1) + 0.62 * size} text={NEW_ADDRESS} hue="purple" size={text} />
      <Chip
        x={plateX}
        y={usherY(owner.value) - 0.32 * size + 0.8 * text + 16}
        text={OLD_ADDRESS}
        hue="orange"
        look="solid"
        size={1.2 * text}
      />
      <Thumb dial={owner} at={(i) => [plateX, usherY(i) - 0.32 * size]} isBare />
      <Text
        x={width / 2}
        y={shelf - 2.3 * text}
        text={verdict}
        hue={isWon ? "good" : "bad"}
        size={text}
      />
      <Panel x={6} y={shelf - 1.35 * text} width={width - 12} height={2.7 * text} />
      <Emblem name="blue-book" x={2 * text} y={shelf} size={2.1 * text} />
      <Text x={3.5 * text} y={shelf} anchor="start" text="DNS answers" size={text} />
      {[OLD_ADDRESS, NEW_ADDRESS].map((address, i) => (
        <Chip
          key={address}
          x={dnsX(i) + (i ? 18 : -18)}
          y={shelf}
          anchor={i ? "start" : "end"}
          text={address}
          hue={i ? "purple" : "orange"}
          look={i === dns.value ? "solid" : "open"}
          size={text}
        />
      ))}
      <Thumb dial={dns} at={(i) => [dnsX(i), shelf]} />
      <Cheer when={isWon} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, the balancer at IP 1 has crashed, and a standby waits at IP 2. Hana and Gus remember IP 1, and Priya asks DNS. You can change the answer in DNS, or move IP 1 to the standby.",
  Picture,
} satisfies Drawing<null>;

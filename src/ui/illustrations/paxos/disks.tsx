/** Two proposers, and between them each acceptor's disk write as a bar that has to fill before it replies. */
import type { Disks } from "../../../protocols/paxos/factory.ts";
import {
  At,
  color,
  EDGE,
  Emblem,
  Explained,
  Handle,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Partner, Sign } from "./parts/Cast.tsx";
import { Fruit } from "./parts/Fruit.tsx";
import { Wire } from "./parts/Wire.tsx";

/** `row` is an acceptor's width. `sign` and `bar` are distances from its left edge, and `length` is the longest bar's. */
const WIDE = { side: 68, person: 88, row: 320, sign: 46, bar: 70, length: 205 };
const NARROW = { side: 44, person: 52, row: 180, sign: 33, bar: 49, length: 96 };
/** The write time that fills a row, in µs. */
const SLOW = 500_000;
const TOP = 30;

function Picture({ facts, width, height, time, messages }: PictureProps<Disks>) {
  const { acceptors, proposers, write } = facts;
  const { nodeOf } = useEnvironment();
  const { side, person, row, sign, bar, length } = width > 500 ? WIDE : NARROW;
  const left = (width - row) / 2;
  const pitch = (height - TOP - 2) / acceptors.length;
  const yOf = (i: number) => TOP + (i + 0.5) * pitch;
  const lengthOf = (duration: number) => (length * duration) / Math.max(SLOW, write);
  const flying = messages.filter(({ fate, label }) => fate === "flying" && label !== "any value?");
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      <Emblem name="floppy-disk" x={left + 14} y={16} size={20} />
      <Text x={left + 30} y={16} anchor="start" text={`Disk write: ${write / 1000} ms`} />
      {proposers.map((proposer, k) => (
        <g key={proposer.id}>
          {acceptors.map(({ id }, i) => (
            <Wire
              key={id}
              a={proposer.id}
              b={id}
              from={[
                width / 2 + (k - 0.5) * (width - (width > 500 ? 4.1 : 3.3) * side),
                (yOf(i) + height / 2) / 2,
              ]}
              to={[left + k * row, yOf(i)]}
              messages={flying}
              hasLabel={false}
            />
          ))}
          <At x={k === 0 ? side : width - side} y={height / 2}>
            <Partner
              proposer={proposer}
              size={person}
              pad={0}
              needed={(acceptors.length >> 1) + 1}
              hasBallots
              isHidden={false}
              isDismayed={false}
            />
          </At>
        </g>
      ))}
      {acceptors.map(({ id, promised, accepted, isWriting }, i) => {
        const due = isWriting ? nodeOf(id)?.timers[0]?.due : undefined;
        const written = due === undefined ? 0 : Math.max(0, Math.min(write, write - due + time));
        return (
          <At key={id} x={left} y={yOf(i)}>
            <rect
              y={4 - pitch / 2}
              width={row}
              height={pitch - 8}
              rx={8}
              strokeWidth={2}
              style={{ fill: SURFACE, stroke: EDGE }}
            />
            <Text x={sign / 3} text={id} />
            <At x={sign}>
              <Explained as={promised > 0 && "Promised: this acceptor’s highest ballot so far"}>
                <Sign ballot={promised} radius={12} />
              </Explained>
            </At>
            <g transform={`translate(${bar} -8)`}>
              <rect
                width={lengthOf(write)}
                height={16}
                rx={3}
                style={{ fill: tint("orange", 0.25), stroke: color("orange") }}
              />
              <rect
                width={lengthOf(written)}
                height={16}
                rx={3}
                style={{ fill: color("orange") }}
              />
            </g>
            {accepted && <Fruit value={accepted.value} x={row - 14} size={23} />}
          </At>
        );
      })}
      <Handle setting="set disks" at={(value) => [left + bar + lengthOf(value), yOf(1)]} isBare />
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { write, acceptors } }) =>
    `A disk write takes ${write / 1000} ms. ${acceptors
      .map(({ id, accepted }) => `${id} has accepted ${accepted?.value ?? "nothing"}.`)
      .join(" ")}`,
  Picture,
} satisfies Drawing<Disks>;

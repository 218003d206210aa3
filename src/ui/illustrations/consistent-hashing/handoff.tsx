/** A close-up of one handoff: the old owner, the new owner, the recipes between them, and a hungry client. */
import type { Kitchen } from "../../../protocols/consistent-hashing/kitchen.ts";
import {
  Arrow,
  At,
  hueOf,
  Link,
  Panel,
  Person,
  Speech,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Chef, Plate, Wall } from "./parts/Props.tsx";

const [GIVER, TAKER, CLIENT] = ["s1", "s4", "c2"];

function Picture({ facts, width, height, messages }: PictureProps<Kitchen>) {
  const [plate, font] = [width / 15, width > 500 ? 20 : 13];
  const transfer = messages.find(
    ({ label, fate }) => fate === "flying" && label.startsWith("Transfer"),
  );
  const moving = facts.keys.filter(({ node }) => node === TAKER);
  const belt = 0.4 * height;
  return (
    <>
      <Wall width={width} height={height} />
      <Arrow
        from={[0.28 * width, belt + 0.8 * plate]}
        to={[0.72 * width, belt + 0.8 * plate]}
        width={4}
      />
      <Text
        x={width / 2}
        y={belt - plate}
        text={moving.some(({ open }) => open) ? "handoff in flight" : "handoff done"}
        size={font}
      />
      {facts.servers
        .filter(({ id }) => id === GIVER || id === TAKER)
        .map((server) => (
          <At key={server.id} x={width * (server.id === GIVER ? 0.15 : 0.85)} y={belt}>
            <Panel
              x={-1.8 * plate}
              y={-0.7 * plate}
              width={3.6 * plate}
              height={2.5 * plate}
              hue={hueOf(server.epoch)}
            />
            <At y={-1.4 * plate - 26}>
              <Chef
                server={server}
                facts={facts}
                size={1.4 * plate}
                tag={`${server.id}: ${server.id === GIVER ? "old" : "new"} owner`}
              />
            </At>
            {server.shelf
              .toSorted((a, b) => Number(b.isSent) - Number(a.isSent))
              .map(({ emblem, isSent }, i) => (
                <At
                  key={emblem}
                  x={1.13 * plate * ((i % 3) - 1)}
                  y={1.13 * plate * Math.floor(i / 3)}
                >
                  <Plate dish={{ emblem, open: isSent }} hue={hueOf(server.epoch)} size={plate} />
                </At>
              ))}
          </At>
        ))}
      {transfer &&
        moving.map((dish, i) => (
          <At
            key={dish.id}
            x={width * (0.36 + 0.28 * transfer.progress) + 1.1 * plate * (i - 1)}
            y={belt}
          >
            <Plate dish={{ ...dish, open: false }} hue="purple" size={plate} />
          </At>
        ))}
      <Link
        a={CLIENT}
        b={TAKER}
        from={[0.5 * width, 0.88 * height]}
        to={[0.85 * width, belt + 2 * plate]}
        messages={messages}
      />
      <Person
        id={CLIENT}
        x={0.42 * width}
        y={0.8 * height}
        size={0.22 * height}
        mood={transfer ? "worried" : undefined}
      />
      <Text x={0.42 * width} y={0.95 * height} text={CLIENT} size={font} />
      <Speech id={CLIENT} x={0.34 * width} y={0.78 * height} side="left" size={font} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `Keys that are still on their way to ${TAKER}: ${facts.keys.filter(({ open }) => open).length}.`,
  Picture,
} satisfies Drawing<Kitchen>;

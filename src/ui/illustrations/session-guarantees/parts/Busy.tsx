/** The street in the lab. Every client stays in its place, with its token and a line to the server that it's using. */
import type { BusyStreet } from "../../../../protocols/session-guarantees/illustrations.ts";
import {
  At,
  Chip,
  Clickable,
  Explained,
  Link,
  Person,
  SCENERY,
  Scenery,
  Speech,
  Text,
  useEnvironment,
  type Hue,
  type PictureProps,
} from "../../kit/index.ts";
import { Booth, BOOTH } from "./Booth.tsx";
import { GROUND, Ticket, Vector } from "./Props.tsx";

/** `shift` is how far a client stands from the middle of its column. */
const WIDE = {
  boothY: 152,
  scale: 1.5,
  arc: 36,
  personY: 348,
  person: 72,
  tokenY: 422,
  shift: -70,
};
const NARROW = { boothY: 96, scale: 1, arc: 17, personY: 210, person: 42, tokenY: 246, shift: 0 };

export function Busy({ facts, width, height, messages }: PictureProps<BusyStreet>) {
  const { nodeOf, isCut, isCutEitherWay, isForChild } = useEnvironment();
  const isWide = width > 500;
  const { boothY, scale, arc, personY, person, tokenY, shift } = isWide ? WIDE : NARROW;
  const { counters, customers } = facts;
  const ids = counters.map(({ id }) => id);
  const xOf = (id: string) => (width * (ids.indexOf(id) + 0.5)) / ids.length;
  const columnOf = (i: number) => (width * (i + 0.5)) / customers.length;
  const [roof, ground] = [boothY + scale * BOOTH.top - 3, boothY + scale * BOOTH.bottom];
  const mail = { messages: messages.filter(({ fate }) => fate === "flying"), hasLabel: false };
  /** The entries in which each waiting client needs more than its server has. */
  const lacks = customers.map(({ id, server, needs }) => {
    const host = counters.find((counter) => counter.id === server);
    if (!host?.isBehind || !nodeOf(id)?.waitingSince || isCut(id, host.id)) return [];
    return ids.filter((entry) => (host.seen[entry] ?? 0) < (needs[entry] ?? 0));
  });
  const huesOf = (entries: readonly string[]) =>
    Object.fromEntries(entries.map((entry): [string, Hue] => [entry, "warning"]));
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <rect
        y={ground - 12}
        width={width}
        height={height - ground + 12}
        rx={12}
        style={{ fill: GROUND }}
      />
      {ids.flatMap((a, i) =>
        ids.slice(i + 1).map((b, gap) => {
          const offset = gap > 0 ? 0 : 20 * scale;
          return (
            <Link
              key={a + b}
              {...{ a, b, ...mail }}
              from={[xOf(a) + offset, roof]}
              to={[xOf(b) - offset, roof]}
              bend={gap > 0 ? arc : arc / 3}
            />
          );
        }),
      )}
      {customers.flatMap(({ id, server }, i) =>
        ids
          .filter((one) => one === server || isCutEitherWay(id, one))
          .map((one) => (
            <Link
              key={id + one}
              {...{ a: id, b: one, ...mail }}
              from={[columnOf(i) + shift, personY - person / 2]}
              // Each client has its own spot at the counter, so that the buttons of crossing links stay apart.
              to={[xOf(one) + 40 * scale * (i - (customers.length - 1) / 2), ground]}
            />
          )),
      )}
      {counters.map((counter) => (
        <At key={counter.id} x={xOf(counter.id)} y={boothY} scale={scale}>
          <Booth counter={counter} isHidden={false} hasList>
            <Vector
              ids={ids}
              vector={counter.seen}
              hues={huesOf(lacks.filter((_, i) => customers[i]!.server === counter.id).flat())}
            />
          </Booth>
        </At>
      ))}
      {customers.map(({ id, token }, i) => (
        <At key={id} x={columnOf(i)}>
          <At x={shift} y={personY}>
            <Clickable
              subject={{ type: "node", id }}
              x={-person / 2}
              y={-person / 2}
              width={person}
              height={person}
            >
              <Person id={id} size={person} />
            </Clickable>
            <Chip {...(isWide ? { y: person / 2 + 8 } : { x: 39, y: 8 })} text={id} size={13} />
          </At>
          {Object.keys(token).length > 0 && (
            <At x={shift / 2.5} y={tokenY} scale={isWide ? 1.25 : 1}>
              <Explained as="Token: the client’s read and write vectors, combined">
                <Ticket />
                <Vector ids={ids} vector={token} hues={huesOf(lacks[i]!)} />
              </Explained>
              {isWide && (
                <Text x={63} text={isForChild ? "ticket" : "token"} anchor="start" size={13} />
              )}
            </At>
          )}
          {isWide ? (
            <Speech id={id} x={shift + 32} y={personY} side="right" size={15} max={126} />
          ) : (
            <Speech id={id} y={tokenY + 16} side="below" size={13} max={102} />
          )}
        </At>
      ))}
    </>
  );
}

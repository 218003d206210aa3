/** This file draws the wires between the clients and the departure boards. */
import { Chip, FAINT, Link, useEnvironment, type Point } from "../../kit/index.ts";
import { Call } from "./Call.tsx";
import { isRetry } from "./retry.ts";
import type { SceneProps } from "./scene.ts";

/** Draws each client's latest message, on a wire to the board that it's talking to. */
export function ClientWires({ scene }: SceneProps) {
  const { isCutEitherWay, isForChild } = useEnvironment();
  const { width, deciding, boards, isLab, elbow, person, hasStaff, isLarge, board } = scene;
  const { xOf, bottom, pitch, gateAt, last, alice, bob, known, isOutdated } = scene;
  const { hasPartition, hasAliceGivenUp } = scene;
  return (hasStaff ? ["c1", "c2"] : ["c2"]).map((client) => {
    const [x, y] = client === "c1" ? alice : bob;
    // From a gate, Bob's wire rises through the gap on its left.
    const riser = client === "c2" && last ? gateAt(last.gate) - pitch / 2 : x;
    const latest = known.findLast((one) => one.from === client || one.to === client);
    const isOver =
      latest?.fate === "lost" ||
      (client === "c1" && hasAliceGivenUp) ||
      (isOutdated && latest?.fate === "arrived" && latest.to === "c2");
    const message = isOver ? undefined : latest;
    const server = message && (message.from === client ? message.to : message.from);
    const wired = boards.filter(({ id }) => id === server || (isLab && isCutEitherWay(client, id)));
    if (wired.length === 0) return null;
    // Alice's old message makes way for Bob's.
    const isOld = client === "c1" && message?.fate === "arrived";
    if (isOld && (deciding !== null || known.some(({ to }) => to === "c2"))) return null;
    const hasLabel =
      hasStaff && !isLab && (!isForChild || /^(\d+|done|gate\?)$/.test(message?.label ?? ""));
    if (!hasStaff && width > 500)
      return wired.map(({ id }) => (
        <g key={id}>
          <Link
            a={client}
            b={id}
            from={[x - 0.4 * person, y]}
            to={[xOf(id), bottom + 2]}
            messages={message ? [message] : []}
            hasLabel={false}
          />
          {message?.from === id && message.fate === "arrived" && !isLab && (
            <Chip
              x={Math.max(68, xOf(id) - 10)}
              y={elbow}
              anchor="end"
              text={`${id}: “${message.label}”`}
              hue="blue"
            />
          )}
        </g>
      ));
    const foot = y - (riser === x ? 0.6 : 0.5) * person;
    const portOf = (id: string): Point => [
      Math.abs(xOf(id) - riser) < (isLarge ? 0.4 : 0.46) * board ? riser : xOf(id),
      bottom + 2,
    ];
    if (!isLab && message && server)
      return (
        <Call
          key={client}
          client={client}
          message={message}
          staleGate={last?.isRight === false ? last.gate : null}
          from={[riser, foot]}
          to={portOf(server)}

          // Alice's wire stays on her side of a partition.
          elbow={
            hasPartition && client === "c1" && portOf(server)[0] !== riser
              ? bottom + (isLarge ? 13 : 8)
              : elbow
          }
          isRetry={client === "c1" && isRetry(message, known)}
          isAtGate={riser !== x}
          hasLabel={hasLabel}
        />
      );
    // Each wire turns at right angles, so that it can't be mistaken for the curved link between two servers.
    const level = elbow + (client === "c2" && isLarge ? 10 : 0);
    return wired.map(({ id }) => {
      const [portX, portY] = portOf(id);
      const isStraight = portX === riser;
      // The scissors are halfway along the link, which ends early if they would meet the curved link's.
      const isNearArc = !isLarge && riser < width / 3 && Math.abs(riser + portX - width) < 90;
      const endX = isNearArc ? width - 110 - riser : portX;
      return (
        <g key={client + id}>
          <path
            d={`M${riser} ${foot} V${level} M${endX} ${level} H${portX} V${isStraight ? level : portY}`}
            strokeWidth={2}
            style={{ fill: "none", stroke: FAINT }}
          />
          <Link
            a={client}
            b={id}
            from={[riser, level]}
            to={[endX, isStraight ? portY : level]}
            messages={message ? [message] : []}
            hasLabel={hasLabel}
          />
        </g>
      );
    });
  });
}

/** This file lets the user click the clients in the lab. */
import type { ComponentProps } from "react";
import { Bubble, Clickable, Speech, useEnvironment, type Point } from "../../kit/index.ts";

/** Draws a client's speech bubble, with plain words in place of a pending command about the belt. */
function Words({ id, ...bubble }: ComponentProps<typeof Speech>) {
  const node = useEnvironment().nodeOf(id);
  const command = /^(?:read|write) belt(.*) …$/.exec(node?.view.caption ?? "");
  if (!command || node?.status === "crashed") return <Speech id={id} {...bubble} />;
  const text = command[1] ? `Saving belt${command[1]}…` : "Which belt?";
  return <Bubble {...bubble} text={text} hue={node?.overdue ? "warning" : undefined} />;
}

interface LabClientsProps {
  readonly alice: Point;
  readonly bob: Point;
  readonly person: number;
  readonly width: number;
  readonly height: number;
}

/** Gives each client a button and a speech bubble. */
export function LabClients({ alice, bob, person, width, height }: LabClientsProps) {
  const top = alice[1] - person / 2 - 8;
  const area = { y: top, height: height - 1 - top };
  const isOnRight = bob[0] > 0.55 * width;
  return (
    <>
      <Clickable
        subject={{ type: "node", id: "c1" }}
        x={alice[0] - 0.7 * person}
        width={1.4 * person}
        {...area}
      />
      <Clickable
        subject={{ type: "node", id: "c2" }}
        x={bob[0] - 0.45 * person}
        width={0.9 * person}
        {...area}
      />
      <Words id="c1" x={alice[0]} y={top} shift={0.5 * person} size={13} max={2 * person} />
      <Words
        id="c2"
        x={bob[0] + (isOnRight ? -0.4 : 0.4) * person}
        y={bob[1] + 8}
        side={isOnRight ? "left" : "right"}
        size={13}
      />
    </>
  );
}

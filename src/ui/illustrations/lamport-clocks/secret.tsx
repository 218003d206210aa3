/** A puzzle in which the learner drops one message, so that no path carries the secret to Rosa. */
import { useState } from "react";
import type { Trails } from "../../../protocols/lamport-clocks/trails.ts";
import { along, At, Envelope, useEnvironment, type Drawing } from "../kit/index.ts";
import { Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { describeDiagram, Diagram } from "./parts/Diagram.tsx";
import { withoutMessage } from "./parts/edits.ts";
import { hueFor } from "./parts/people.ts";
import { Ring } from "./parts/Ring.tsx";
import { layOutTrails, type TrailProps } from "./parts/trail-layout.ts";
import { Verdict } from "./parts/Verdict.tsx";

/** Says why dropping this message didn't keep the secret. */
function hintFor({ posts, stones }: Trails): string {
  const lost = posts.find(({ lostAt }) => lostAt !== null);
  if (!lost) return "The secret reaches r.\nWhich message will you drop?";
  if (!stones[lost.send]!.knowsSecret)
    return "That message didn’t carry the secret.\nTry another one.";
  return lost.to === "r"
    ? "q’s other message still tells r.\nWhat do the two paths share?"
    : "r already knew by then.\nLook earlier on the path.";
}

function Picture(props: TrailProps) {
  const { nameOf } = useEnvironment();
  const [dropped, setDropped] = useState(-1);
  const facts = withoutMessage(props.facts, dropped);
  const { pointOf, radius } = layOutTrails({ ...props, facts });
  const isKept =
    dropped >= 0 && !facts.stones.some(({ node, knowsSecret }) => node === "r" && knowsSecret);
  const text = isKept ? "No path leads from p to r.\nThe secret is safe!" : hintFor(facts);
  return (
    <>
      <Diagram {...props} facts={facts} sign={<Verdict text={text} width={props.width} />} />
      {facts.posts.map(({ id, send, to }, i) => {
        const receive = facts.stones.findIndex((stone) => stone.send === send);
        if (receive < 0) return null;
        const from = facts.stones[send]!.node;
        // The middle of an arrow between the outer trails is on Quinn's trail.
        const [x, y] = along(
          pointOf(send),
          pointOf(receive),
          [from, to].includes("q") ? 0.46 : 0.73,
        );
        return (
          <Pressable
            key={id}
            label={`Drop message ${i + 1}, from ${nameOf(from)} to ${nameOf(to)}`}
            onPress={() => setDropped(id)}
          >
            <At x={x} y={y}>
              <Ring radius={radius + 2} />
              <Envelope hue={hueFor(from)} size={1.4 * radius} />
            </At>
          </Pressable>
        );
      })}
      <Cheer when={isKept} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: describeDiagram,
  Picture,
} satisfies Drawing<Trails>;

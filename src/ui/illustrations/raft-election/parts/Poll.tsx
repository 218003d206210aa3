/** The answers to a pre-vote, each in front of the server that gives it. */
import { At, Chip, EDGE, SCENERY, Text, useEnvironment, type Traveler } from "../../kit/index.ts";
import type { Layout } from "./layout.ts";

interface PollProps {
  readonly layout: Layout;
  readonly messages: readonly Traveler[];
}

export function Poll({ layout, messages }: PollProps) {
  const { isCutEitherWay } = useEnvironment();
  const { seated, xOf, floor, width, height, needed, isWide } = layout;
  const replies = messages.filter(({ label }) => /^would (not )?vote$/.test(label));
  const asker =
    seated.find(({ role }) => role === "preCandidate")?.id ??
    replies.at(-1)?.to ??
    messages.findLast(({ label }) => label === "would you vote?")?.from;
  const answerOf = (id: string): "yes" | "no" | "silent" | "…" => {
    if (id === asker) return "yes";
    if (asker === undefined) return "…";
    if (isCutEitherWay(id, asker)) return "silent";
    const reply = replies.findLast(({ from, to }) => from === id && to === asker);
    return reply ? (reply.label === "would vote" ? "yes" : "no") : "…";
  };
  const support = seated.filter(({ id }) => answerOf(id) === "yes").length;
  const tall = height - floor;
  const size = isWide ? 18 : 13;
  return (
    <At y={floor}>
      <rect
        x={6}
        y={5}
        width={width - 12}
        height={tall - 10}
        rx={8}
        strokeWidth={2}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      <Text
        x={width / 2}
        y={0.21 * tall}
        text={asker === undefined ? "No pre-vote yet" : `${asker} asks, “Would you vote for me?”`}
        size={size}
      />
      {asker !== undefined && (
        <>
          {seated.map(({ id }) => {
            const answer = answerOf(id);
            return (
              <Chip
                key={id}
                x={xOf(id)}
                y={0.5 * tall}
                text={answer}
                hue={answer === "yes" ? "good" : answer === "no" ? "ink" : "gray"}
                look={answer === "yes" || answer === "no" ? "solid" : "open"}
                size={size}
              />
            );
          })}
          <Text
            x={width / 2}
            y={0.79 * tall}
            text={`${support} yes of the ${needed} needed${support < needed ? ", so no new term" : ""}`}
            size={size}
          />
        </>
      )}
    </At>
  );
}

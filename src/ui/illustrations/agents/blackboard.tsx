/** Draws a shared menu from top to bottom: as both agents read it, and then after each save. */
import type { Blackboard, Save } from "../../../protocols/agents/blackboard.ts";
import { Arrow, At, Chip, Emblem, SCENERY, Text } from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { AGENT_HUES, Robot } from "./parts/Agent.tsx";

function captionOf(save: Save | null, checksVersions: boolean): string {
  if (!save) return "Both copy\nthe menu";
  if (!checksVersions) return `${save.agent} saves\nits whole copy`;
  if (save.isRejected) return `${save.agent} edited v${save.basedOn}:\nrejected`;
  return save.basedOn > 1
    ? `${save.agent} redoes it\non v${save.basedOn}: saved`
    : `${save.agent} edited v${save.basedOn}:\nsaved`;
}

function Picture({
  facts: { dishes, saves, checksVersions },
  width,
  height,
}: PictureProps<Blackboard>) {
  const size = width > 500 ? 19 : 13;
  const row = (height - 12) / (saves.length + 1);
  const [start, left] = [0.19 * width, 0.48 * width];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      {[null, ...saves].map((save, i) => (
        <At key={i} y={6 + row * (i + 0.5)}>
          {(save ? [save] : dishes).map(({ agent }, k, all) => (
            <At
              key={agent}
              x={width * (0.1 + 0.085 * (k - (all.length - 1) / 2))}
              scale={width / (save ? 620 : 820)}
            >
              <Robot
                hue={AGENT_HUES[agent]!}
                face={save ? (save.isRejected ? "puzzled" : "proud") : "idle"}
              />
            </At>
          ))}
          <Text
            x={(start + left) / 2 - 4}
            y={-0.8 * size}
            text={captionOf(save, checksVersions)}
            size={size}
          />
          <Arrow
            from={[save ? start : left - 12, 1.2 * size]}
            to={[save ? left - 12 : start, 1.2 * size]}
            hue={save ? AGENT_HUES[save.agent]! : "gray"}
            width={4}
            isLost={save?.isRejected === true}
          />
          <rect
            x={left}
            y={-0.42 * row}
            width={width - left - 8}
            height={0.84 * row}
            rx={6}
            strokeWidth={5}
            style={{ fill: SCENERY.paper, stroke: SCENERY.wood }}
          />
          {dishes.map(({ agent, emblem, spanish, right }, k) => (
            <At key={agent} y={0.36 * row * (k - 0.5)}>
              <Emblem name={emblem} x={left + 1.3 * size} size={1.6 * size} />
              {save?.authors.includes(agent) ? (
                <Chip
                  x={left + 2.4 * size}
                  anchor="start"
                  text={right}
                  hue={AGENT_HUES[agent]}
                  size={size}
                />
              ) : (
                <Text
                  x={left + 2.4 * size}
                  anchor="start"
                  text={spanish}
                  hue={save?.erased.includes(agent) ? "bad" : undefined}
                  size={size}
                  weight={500}
                />
              )}
            </At>
          ))}
          {save && save.erased.length > 0 && (
            <Chip
              x={(left + width) / 2}
              y={-0.42 * row}
              text={`${save.erased.join(", ")}’s work is lost`}
              hue="bad"
              look="solid"
              size={size}
            />
          )}
          {checksVersions && (
            <Chip
              x={width - 8 - 1.4 * size}
              text={`v${save?.version ?? 1}`}
              hue="ink"
              look="solid"
              size={size}
            />
          )}
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.saves
      .map(
        ({ agent, isRejected, authors }) =>
          `${agent}’s save is ${isRejected ? "rejected" : "accepted"}, and the menu has the work of ${authors.join(" and ")}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Blackboard>;

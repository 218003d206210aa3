import { Clickable, useEnvironment, type LabNode } from "../../kit/index.ts";

/** Marks a server's area for the lab, the final challenge, and the opening card. An exercise offers only the clients. */
export function Server({ id, ...area }: Parameters<typeof LabNode>[0]) {
  const { isLab, isChallenge, actionOn } = useEnvironment();
  const subject = { type: "node", id } as const;
  return !isLab && !isChallenge && actionOn(subject) ? (
    area.children
  ) : (
    <Clickable subject={subject} {...area} />
  );
}

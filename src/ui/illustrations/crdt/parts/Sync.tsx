/** A control in the final challenge. Each click moves a sync to its next possible time. */
import { Clickable, Emblem, Panel, Text, useEnvironment } from "../../kit/index.ts";

/** The syncs from left to right, each with its subject and the index of its question in final-challenge.md. */
export const SYNCS = [
  { name: "sync-to-b", question: 0, title: "n1 → n2", emblem: "airplane-departure" },
  { name: "sync-both", question: 2, title: "both", emblem: "handshake" },
  { name: "sync-to-a", question: 1, title: "n2 → n1", emblem: "delivery-truck" },
] as const;

/** Returns a short label for an option. Only the sync from B has one that repeats. */
const timeOf = (question: number, option = 0): string =>
  ["never", question === 1 ? "3 times" : "1.5 s", "2.5 s", "3.5 s"][option]!;

interface SyncProps {
  readonly sync: (typeof SYNCS)[number];
  readonly isWide: boolean;
}

/** Draws the control while its question is unlocked and the plan can change. The origin is its top center. */
export function Sync({ sync: { name, question, title, emblem }, isWide }: SyncProps) {
  const { actionOn, plan } = useEnvironment();
  const subject = { type: "choice", label: name } as const;
  if (!actionOn(subject)) return null;
  const option = plan?.[question] ?? 0;
  const half = isWide ? 70 : 52;
  const area = { x: -half, y: 0, width: 2 * half, height: 52 };
  return (
    <>
      <Panel {...area} />
      <Clickable subject={subject} {...area}>
        <Text y={13} text={`Sync ${title}`} size={isWide ? 16 : 13} />
        <Emblem name={emblem} x={-33} y={36} size={22} />
        <Text
          x={14}
          y={37}
          text={timeOf(question, option)}
          size={17}
          hue={option > 0 ? "blue" : "gray"}
        />
      </Clickable>
    </>
  );
}

export const describeSyncs = (plan: readonly number[]): string =>
  SYNCS.map(({ title, question }) => `Sync ${title}: ${timeOf(question, plan[question])}.`).join(
    " ",
  );

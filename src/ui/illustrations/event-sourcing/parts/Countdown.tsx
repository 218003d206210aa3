import { Explained, shareLeft, Timer, useEnvironment } from "../../kit/index.ts";

const LEGENDS = {
  work: {
    as: "Working: how much longer the projection needs for this event",
    forChild: "Timer: Grandpa is still reading this note",
  },
  resend: {
    as: "Timeout: how much longer the relay waits for an ack",
    forChild: "Timer: how long until the note is mailed again",
  },
} as const;

interface CountdownProps {
  readonly id: string;
  readonly label: keyof typeof LEGENDS;
  readonly time: number;
  readonly x: number;
  readonly y: number;
  readonly size: number;
}

/** Draws one of a node's timers while it's running. */
export function Countdown({ id, label, time, ...place }: CountdownProps) {
  const timer = useEnvironment()
    .nodeOf(id)
    ?.timers.find((one) => one.label === label && one.due > time);
  if (!timer) return null;
  return (
    <Explained {...LEGENDS[label]}>
      <Timer {...place} left={shareLeft(timer, time)} hue={label === "work" ? "blue" : "orange"} />
    </Explained>
  );
}

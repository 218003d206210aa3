/** A chef's face and hat, without a name tag. */
import { Head, hueOf, useEnvironment, type Mood } from "../../kit/index.ts";
import { Hat, lookOf } from "./Props.tsx";

interface PortraitProps {
  /** The server's number, starting at 1. */
  readonly server: number;
  readonly size: number;
  readonly mood: Mood;
}

export function Portrait({ server, size, mood }: PortraitProps) {
  const { isForChild } = useEnvironment();
  return (
    <>
      <Head id={`s${server}`} look={lookOf(server)} size={size} mood={mood} />
      {!isForChild && <Hat hue={hueOf(server)} size={size} />}
    </>
  );
}

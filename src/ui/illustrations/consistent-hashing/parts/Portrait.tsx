/** A chef's face and hat, without a name tag. */
import { Head, hueOf, useEnvironment, type Mood } from "../../kit/index.ts";
import { Hat, lookOf } from "./Props.tsx";

interface PortraitProps {
  /** The server's number, starting at 1. */
  readonly server: number;
  readonly size: number;
  readonly mood: Mood;
  /** Whether the hat has the server's letter on it. */
  readonly isLettered?: boolean;
}

export function Portrait({ server, size, mood, isLettered = false }: PortraitProps) {
  const { isForChild } = useEnvironment();
  return (
    <>
      <Head id={`s${server}`} look={lookOf(server)} size={size} mood={mood} />
      {!isForChild && (
        <Hat hue={hueOf(server)} size={size} letter={isLettered ? `s${server}` : undefined} />
      )}
    </>
  );
}

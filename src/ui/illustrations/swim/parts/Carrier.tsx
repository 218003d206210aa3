/** A message in flight draws its arrow behind it. */
import { along, Arrow, Envelope, type Hue } from "../../kit/index.ts";
import type { Path } from "./Messages.tsx";

interface CarrierProps {
  readonly path: Path;
  readonly progress: number;
  readonly hue: Hue;
}

export function Carrier({ path, progress, hue }: CarrierProps) {
  const [x, y] = along(path.from, path.to, progress, path.bend);
  return (
    <>
      <Arrow {...path} hue={hue} width={3} progress={progress} />
      <Envelope x={x} y={y} hue={hue} />
    </>
  );
}

import { At, Chip, Emblem, Head } from "../../kit/index.ts";
import { Van } from "./Props.tsx";

/** Draws the van with everyone who thinks that it's free. With two drivers, it crashes. */
export function Drivers({ drivers }: { readonly drivers: readonly string[] }) {
  const isCrash = drivers.length > 1;
  return (
    <>
      <At rotate={isCrash ? -7 : 0}>
        <Van>
          {drivers.map((id, seat) => (
            <Head
              key={id}
              id={id}
              mood={isCrash ? "sad" : "happy"}
              x={14 - 43 * seat}
              y={-12}
              size={23}
            />
          ))}
        </Van>
      </At>
      {isCrash && <Emblem name="collision" x={50} y={8} size={42} />}
      {drivers.length > 0 && (
        <Chip
          y={-44}
          text={isCrash ? "Two drivers!" : `Driver: ${drivers[0]}`}
          hue={isCrash ? "bad" : "good"}
          look="solid"
          size={13}
        />
      )}
    </>
  );
}

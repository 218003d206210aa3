import { Chip, Emblem, Panel, Text } from "../../kit/index.ts";
import { hueOfWord } from "./Goods.tsx";

/** Shows what a crash left of the coordinator. `record` is the last one in its log, and the origin is the top center. */
export function Remains({ record }: { readonly record: string }) {
  return (
    <>
      <Panel x={-84} y={0} width={168} height={34} hue="gray" isDashed />
      <Text y={17} text="Its memory: erased" hue="gray" size={15} />
      <Panel x={-84} y={42} width={168} height={76} />
      <Emblem name="floppy-disk" x={-64} y={61} size={22} />
      <Text x={12} y={61} text="Its log ends with" size={15} />
      <Chip y={95} text={record} hue={hueOfWord(record)} look="solid" size={18} />
    </>
  );
}

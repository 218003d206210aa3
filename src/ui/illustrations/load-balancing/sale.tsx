/** The store in the final challenge, with a sign that goes up during the sale. */
import type { Store } from "../../../protocols/load-balancing/pictures.ts";
import { Chip, type Drawing, type PictureProps } from "../kit/index.ts";
import store from "./store.tsx";

function Picture(props: PictureProps<Store>) {
  const [x, size] = props.width > 500 ? [77, 26] : [47, 18];
  return (
    <store.Picture {...props}>
      {props.facts.load > 0.8 && (
        <Chip x={x} y={props.height - 26} text="Sale!" hue="purple" look="solid" size={size} />
      )}
    </store.Picture>
  );
}

export default { ...store, Picture } satisfies Drawing<Store>;

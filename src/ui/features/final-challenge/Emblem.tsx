import { siteUrl } from "../../components/address.ts";

/** Shows a picture from `public/emblems/`. It's decoration, so it disappears if its download fails. */
export function Emblem({ name }: { readonly name: string | null }) {
  if (name === null) return null;
  return (
    <img
      key={name}
      src={siteUrl(`emblems/${name}.svg`)}
      alt=""
      draggable={false}
      onError={({ currentTarget }) => void (currentTarget.style.visibility = "hidden")}
    />
  );
}

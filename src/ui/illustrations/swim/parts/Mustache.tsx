import { At, EDGE, Explained, useEnvironment } from "../../kit/index.ts";

/** Draws the disguise of a player who rejoined with a new identity. The child's story has no identities. */
export function Mustache(place: { readonly y: number; readonly scale: number }) {
  if (useEnvironment().isForChild) return null;
  return (
    <Explained as="Fake mustache: this player had to rejoin with a new identity">
      <At {...place}>
        <path
          d="M0 -1 C7 -8 13 5 22 -5 C22 9 7 10 0 3 C-7 10 -22 9 -22 -5 C-13 5 -7 -8 0 -1 Z"
          style={{ fill: EDGE }}
        />
      </At>
    </Explained>
  );
}

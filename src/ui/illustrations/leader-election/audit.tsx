/** The towers in the final challenge's last round, in which an auditor watches one of them. */
import type { Audit } from "../../../protocols/leader-election/pictures.ts";
import { At, Chip, Emblem, SURFACE, type Drawing, type PictureProps } from "../kit/index.ts";
import towers from "./towers.tsx";

function Picture(props: PictureProps<Audit>) {
  const { members, audited, shortfall } = props.facts;
  const isWide = props.width > 500;
  const index = members.findIndex(({ id }) => id === audited);
  const radius = isWide ? 31 : 19;
  return (
    <>
      <towers.Picture {...props} />
      {index >= 0 && (
        <g pointerEvents="none">
          <At x={((index + 0.5) * props.width) / members.length} y={isWide ? 171 : 119}>
            <circle r={radius} style={{ fill: SURFACE }} />
            <Emblem name="magnifying-glass-tilted-left" size={1.5 * radius} />
            <Chip
              y={radius + (isWide ? 17 : 12)}
              text={isWide ? (shortfall ? "Caught!" : "Audited") : "Audit"}
              hue={shortfall ? "bad" : "warning"}
              look="solid"
              size={isWide ? 16 : 13}
            />
          </At>
        </g>
      )}
    </>
  );
}

export default {
  sizes: towers.sizes,
  describe: (props) => `An auditor watches ${props.facts.audited}. ${towers.describe(props)}`,
  Picture,
} satisfies Drawing<Audit>;

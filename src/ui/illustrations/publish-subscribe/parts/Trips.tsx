import { Arrow, At, Envelope, Panel, Text } from "../../kit/index.ts";

const EVENTS = 5;

interface TripsProps {
  readonly batch: number;
  readonly width: number;
  readonly height: number;
}

/** Draws what five events cost in trips to the broker, from its top left corner. Each batch gets a fetch and a commit. */
export function Trips({ batch, width, height }: TripsProps) {
  const isWide = width > 150;
  const hue = batch > 1 ? "good" : "warning";
  const batches = Math.ceil(EVENTS / batch);
  const pitch = (width - 10) / EVENTS;
  const [top, bottom] = [0.48 * height, 0.7 * height];
  return (
    <>
      <Panel x={0} y={0} width={width} height={height} hue={hue} />
      <Text
        x={width / 2}
        y={0.22 * height}
        text={`${EVENTS} events take\n${2 * batches} trips`}
        size={isWide ? 19 : 13}
        weight={800}
      />
      {Array.from({ length: batches }, (_, i) => {
        const count = Math.min(batch, EVENTS - i * batch);
        return (
          <At key={i} x={5 + pitch * (i * batch + count / 2)}>
            {[-0.22 * pitch, 0.22 * pitch].map((x) => (
              <Arrow key={x} from={[x, bottom]} to={[x, top]} hue={hue} width={isWide ? 3 : 1.5} />
            ))}
          </At>
        );
      })}
      {Array.from({ length: EVENTS }, (_, i) => (
        <Envelope
          key={i}
          x={width / 2 + (batch > 1 ? 0.82 : 1) * pitch * (i - (EVENTS - 1) / 2)}
          y={0.84 * height}
          size={0.8 * pitch}
          hue="blue"
        />
      ))}
    </>
  );
}

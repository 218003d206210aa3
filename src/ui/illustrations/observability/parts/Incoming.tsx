import { At, Chip, Emblem, Envelope, hueOf, type Traveler } from "../../kit/index.ts";
import type { SheetProps } from "./Paper.tsx";

interface Props extends SheetProps<"pieces"> {
  readonly messages: readonly Traveler[];
}

/** Draws each service's report on its way to an empty board, with the trace ID that it carries. */
export function Incoming({ evidence: { incoming }, services, messages, width, height }: Props) {
  return services.map(({ id, emblem }, i) => {
    const span = incoming.find(({ service }) => service === id);
    const report = messages.find(
      ({ from, to, fate }) => from === id && to === "ops" && fate === "flying",
    );
    return (
      <At key={id} x={(width * (i + 0.5)) / services.length}>
        <Emblem name={emblem} y={height - 14} size={26} />
        {span && report && (
          <At y={18 + (1 - report.progress) * Math.max(0, height - 84)}>
            <Envelope y={24} size={32} hue={hueOf(span.ink)} />
            <Chip text={span.id} hue={hueOf(span.ink)} size={13} />
          </At>
        )}
      </At>
    );
  });
}

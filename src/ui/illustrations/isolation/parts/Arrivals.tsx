/** The new patients, who stand beside the beds until their doctors commit. */
import type { Ward } from "../../../../protocols/isolation/ward.ts";
import { At, Chip, useEnvironment } from "../../kit/index.ts";
import { bedWidthIn } from "./Beds.tsx";
import { Patient, patientIn } from "./Patient.tsx";
import { HUES } from "./Schedule.tsx";

export function Arrivals({ facts, width }: { readonly facts: Ward; readonly width: number }) {
  const { admitting, admitted, doctors, rows } = facts;
  const { isForChild } = useEnvironment();
  const isNarrow = width < 500;
  const margin = isNarrow ? 34 : 80;
  const beds = bedWidthIn(width) * Math.max(admitted, Number(rows["patients"]));
  if (isForChild || facts.showsAll || facts.table !== "count" || beds + 2 * margin > width)
    return null;
  return admitting.map((id, i) => {
    const side = doctors.findIndex((doctor) => doctor.id === id);
    const direction = side === 0 ? -1 : 1;
    const number = patientIn(admitted + (facts.firstToAdmit === null ? side : i), facts);
    return (
      <At key={id} x={(direction * (width - margin - 4)) / 2}>
        <At y={isNarrow ? 0 : -8} scale={isNarrow ? 0.46 : 0.7}>
          <Patient number={number} mood="neutral" isStanding />
        </At>
        {!isNarrow && <Chip y={26} text="waiting" hue={HUES[side]} size={13} />}
      </At>
    );
  });
}

/** The new patients, who stand beside the beds until their doctors commit. */
import type { Ward } from "../../../../protocols/isolation/ward.ts";
import { At, Chip, Explained, Person, useEnvironment } from "../../kit/index.ts";
import { bedWidthIn, lookOfPatient } from "./Beds.tsx";
import { useIsRuling } from "./Request.tsx";
import { HUES } from "./Schedule.tsx";

export function Arrivals({ facts, width }: { readonly facts: Ward; readonly width: number }) {
  const { admitting, admitted, doctors, rows } = facts;
  const { isForChild } = useEnvironment();
  const isRuling = useIsRuling();
  const isNarrow = width < 500;
  const margin = isNarrow ? 34 : 80;
  const beds = bedWidthIn(width) * Math.max(admitted, Number(rows["patients"]));
  if (isForChild || facts.showsAll || facts.table !== "count" || beds + 2 * margin > width)
    return null;
  return admitting.map((id, i) => {
    const side = doctors.findIndex((doctor) => doctor.id === id);
    // The wastebasket takes the right corner during a ruling.
    const direction = side === 0 || isRuling ? -1 : 1;
    return (
      <At key={id} x={(direction * (width - margin - 4)) / 2}>
        <Explained as="New patient: gets a bed when the doctor commits">
          <Person
            look={lookOfPatient(admitted + i)}
            shirt="gray"
            y={isNarrow ? 0 : -10}
            size={isNarrow ? 38 : 58}
          />
        </Explained>
        {!isNarrow && <Chip y={26} text="waiting" hue={HUES[side]} size={13} />}
      </At>
    );
  });
}

/** What the texts on a hiker's phone add up to. */
import type { Hiker } from "../../../../protocols/consensus-impossibility/mountain.ts";
import { Chip, useEnvironment } from "../../kit/index.ts";
import { hueFor, nameOf } from "./Places.tsx";

/** Explains a hiker's new vote or “Unsure,” or names a text that missed the previous count. */
function noteOf(
  { step, value, proposal, reason, straggler }: Hiker,
  isForChild: boolean,
): string | null {
  if (step === "proposing" && proposal === null && straggler === null) return "Saw a tie";
  if (step !== "voting" || reason === null)
    return straggler && `${straggler}’s ${step === "voting" ? "proposal" : "vote"}\ncame too late`;
  if (reason === "proposal")
    return isForChild ? `Heard that\n${nameOf(value)} won` : "Follows the\nproposal";
  return isForChild ? "Uses\nthe sign" : `Falls back\nto ${nameOf(value)}`;
}

/**
 * Draws the count once the phone has at least two texts, and a note until then. The origin is the middle of a one-line
 * label, and more lines extend down if `grows` is 1, or up if it's -1.
 */
export function Count({ hiker, grows }: { readonly hiker: Hiker; readonly grows: 1 | -1 }) {
  const { isForChild } = useEnvironment();
  const { step, heard } = hiker;
  const values = Object.values(heard);
  const note = values.length < 2 && noteOf(hiker, isForChild);
  if (note)
    return (
      <Chip
        y={grows * 7 * (note.split("\n").length - 1)}
        text={note}
        hue={step === "voting" && hiker.reason !== null ? hueFor(hiker.value) : "orange"}
        size={13}
      />
    );
  if (values.length < 2 || (step !== "voting" && step !== "proposing")) return null;
  const cabins = values.filter((value) => value === 1).length;
  const bridges = values.filter((value) => value === 0).length;
  const [most, fewest] = [Math.max(cabins, bridges), Math.min(cabins, bridges)];
  // Proposals can name both places only if a hiker proposes without a majority.
  if (step === "proposing" && fewest > 0)
    return <Chip text="Conflict!" hue="bad" look="solid" size={16} />;
  const leader = cabins === bridges ? null : cabins > bridges ? 1 : 0;
  // Until the third text arrives, the second line’s place says who is missing.
  if (step === "proposing" && most === 1 && values.length > 2)
    return (
      <Chip y={grows * 7} text={`1 for ${nameOf(leader)},\nbut needs 2`} hue={hueFor(leader)} />
    );
  const text =
    step === "voting"
      ? `${leader === null ? "Tie" : nameOf(leader)} ${most}–${fewest}`
      : leader === null
        ? "All unsure"
        : `${most} for ${nameOf(leader)}`;
  return <Chip text={text} hue={hueFor(leader)} size={16} />;
}

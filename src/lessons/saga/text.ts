/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "no-cars": {
    label: "No cars left",
    key: "N",
    help: "From now on every trip fails at its third step, and two bookings must be cancelled.",
  },
  "last-seat": {
    label: "Race for the last seat",
    key: "L",
    help: "A new run: c1 holds the last seat for a trip that will fail, and c2 wants it, too.",
  },
  "five-steps": {
    label: "Five steps at 99%",
    key: "V",
    help: "A new run with five services. Each refuses one booking in a hundred.",
  },
};

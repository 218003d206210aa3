/** The text of this lesson's presets, by ID. */
export const presetTexts = {
  "no-cars": {
    label: "No cars left",
    key: "N",
    help: "Makes every trip fail at its third step, so two bookings have to be canceled.",
  },
  "last-seat": {
    label: "Race for the last seat",
    key: "L",
    help: "Starts a run in which Alice takes the last seat for a trip that will fail, just before Bob asks for it.",
  },
  "five-steps": {
    label: "Five steps at 99%",
    key: "V",
    help: "Starts a run with five services that each refuse 1% of bookings.",
  },
};

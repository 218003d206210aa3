/** What each promise is called, and what is said when it is broken. */

export const invariantInfo = {
  strongClockCondition: {
    id: "clock-condition",
    title: "Strong clock condition: VC(e) < VC(f) ⇔ e → f",
    eli5: "The numbers say that one thing came before another exactly if it did.",
    source: "Fidge 1988; Mattern 1989; Schwarz & Mattern 1994",
  },
};

export const verdicts = {
  wrongOrder: (led: boolean, e: string, f: string, u: string, v: string) => ({
    eli5: led
      ? `${e} came before ${f}, but the numbers ${u} and ${v} do not show it.`
      : `The numbers ${u} of ${e} and ${v} of ${f} tell of an order that there never was.`,
    expert: led
      ? `${e} → ${f}, and not (${u}) < (${v}).`
      : `${e} has (${u}), ${f} has (${v}): the clocks order them, happened-before does not.`,
  }),
};

/** The labels and help text of the presets. */
export const presetTexts = {
  admit: {
    label: "Both admit a patient",
    help: "Two transactions write the same row at the same time.",
  },
  "sign-off": {
    label: "Both sign off",
    help: "Two transactions read the same rows and write different ones.",
  },
  phantom: {
    label: "Insert during a query",
    help: "Traffic stops. Then Ann admits Lee to the ICU while Bob lists its patients twice.",
  },
};

export const presetTexts = {
  admit: { label: "Both admit a patient", help: "Two transactions write the same row at once." },
  "sign-off": {
    label: "Both sign off",
    help: "Two transactions read the same rows and write different ones.",
  },
};

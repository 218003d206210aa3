export const presetTexts = {
  stampede: {
    label: "Cache stampede",
    help: "A hundred web servers read a key that expires every second, without single flight.",
  },
  race: {
    label: "Write during a miss",
    help: "Web 2 writes while Web 1 is loading the old value.",
  },
};

import { useState } from "react";

/** Returns a dial that picks one of these names by its index. It changes only the picture. */
export function usePick(label: string, names: readonly string[]) {
  const [value, setValue] = useState(0);
  return {
    label,
    value,
    stops: [...names.keys()],
    isLive: true,
    format: (index: number) => names[index]!,
    set: async (index: number) => setValue(index),
  };
}

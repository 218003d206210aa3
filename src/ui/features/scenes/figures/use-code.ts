import { useEffect, useState } from "react";
import { keepTrying } from "../../../../loading/download.ts";

/** Returns a module once it has been needed and has loaded, and null until then. `load` must be a stable function. */
export function useCode<Module extends object>(
  load: () => Promise<Module>,
  isNeeded: boolean,
): Module | null {
  const [code, setCode] = useState<Module | null>(null);
  useEffect(() => {
    if (isNeeded) void keepTrying(load).then(setCode);
  }, [load, isNeeded]);
  return code;
}

/** What only recordings need is fetched when it is wanted. */
import { lazy } from "react";

export const About = lazy(() => import("./About.tsx").then((file) => ({ default: file.About })));
export const RecordingBar = lazy(() =>
  import("./RecordingBar.tsx").then((file) => ({ default: file.RecordingBar })),
);
export const OnRealSystem = lazy(() =>
  import("./OnRealSystem.tsx").then((file) => ({ default: file.OnRealSystem })),
);
